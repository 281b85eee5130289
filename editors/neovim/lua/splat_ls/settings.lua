-- Chooses the settings that depend on terraform-ls or tofu-ls, so that nothing is missing or appears twice.

local M = {}

-- The suffixes of the files that each server can read, by a pattern for its name.
local OTHER_SERVERS = {
  ["terraform[-_]?ls"] = { ".tf", ".tfvars" },
  ["tofu[-_]?ls"] = { ".tf", ".tfvars", ".tofu" },
}

-- The defaults that each server got last, by client ID.
local sent = {}

-- Checks both the name and the program, because users can choose any name, or start a server through a wrapper.
local function readable_suffixes(client)
  local command = client.config.cmd
  local program = type(command) == "table" and vim.fs.basename(command[1]) or ""
  local names = client.name .. " " .. program
  for pattern, suffixes in pairs(OTHER_SERVERS) do
    if names:find(pattern) then
      return suffixes
    end
  end
  return {}
end

-- A server only gets the file types in its configuration. For example, nvim-lspconfig omits `terraform-vars` for tofu-ls.
local function attaches_to(client, suffix)
  local filetype = vim.filetype.match({ filename = "main" .. suffix })
  return client.config.filetypes == nil or vim.list_contains(client.config.filetypes, filetype)
end

local function shares_buffer(client, other)
  return vim.iter(pairs(client.attached_buffers)):any(function(buffer) return other.attached_buffers[buffer] end)
end

local function defaults_for(client)
  local suffixes = {}
  for _, other in ipairs(vim.lsp.get_clients()) do
    for _, suffix in ipairs(readable_suffixes(other)) do
      if shares_buffer(client, other) and attaches_to(other, suffix) then
        table.insert(suffixes, suffix)
      end
    end
  end
  if #suffixes == 0 then
    return { standalone = true }
  end
  return { alongside = suffixes }
end

-- Answers the server's request for settings. The user's `settings` and `init_options` win over the defaults.
function M.answer(_, params, context)
  local client = assert(vim.lsp.get_client_by_id(context.client_id))
  local settings = vim.deepcopy(client.settings["splat-ls"] or {})
  sent[client.id] = defaults_for(client)
  local own = vim.tbl_extend("keep", settings, client.config.init_options or {})
  for key, value in pairs(sent[client.id]) do
    -- The user's `alongside` also replaces the default `standalone`, which would cover all files.
    if own[key] == nil and own.alongside == nil then
      settings[key] = value
    end
  end
  return vim.tbl_map(function() return settings end, params.items)
end

-- Has each server ask for its settings again if its defaults have changed.
function M.refresh()
  for _, client in ipairs(vim.lsp.get_clients({ name = "splat_ls" })) do
    local has_changed = sent[client.id] and not vim.deep_equal(sent[client.id], defaults_for(client))
    -- Skip a stopped server, because writing to its closed pipe kills Neovim with SIGPIPE while Neovim quits.
    -- For example, `:qall` stops both servers, and terraform-ls then detaches.
    if has_changed and not client:is_stopped() then
      client:notify("workspace/didChangeConfiguration", { settings = vim.NIL })
    end
  end
end

return M
