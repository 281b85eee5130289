-- Chooses the settings that depend on terraform-ls or tofu-ls, so that nothing is missing or appears twice.

local M = {}

local ALONE = { standalone = true }
local ALONGSIDE = { standalone = false, ["rules.syntax-error"] = "off" }

-- The defaults that each server got last, by client ID.
local sent = {}

-- Checks both the name and the program, because users can choose any name, or start a server through a wrapper.
local function is_other_server(client)
  local command = client.config.cmd
  local program = type(command) == "table" and vim.fs.basename(command[1]) or ""
  local names = client.name .. " " .. program
  return names:find("terraform[-_]?ls") or names:find("tofu[-_]?ls")
end

local function defaults_for(client)
  for buffer in pairs(client.attached_buffers) do
    if vim.iter(vim.lsp.get_clients({ bufnr = buffer })):any(is_other_server) then
      return ALONGSIDE
    end
  end
  return ALONE
end

-- Returns whether `settings` has a key such as `rules.syntax-error`, either dotted or nested.
local function has(settings, key)
  return settings[key] ~= nil or vim.tbl_get(settings, unpack(vim.split(key, ".", { plain = true }))) ~= nil
end

-- Answers the server's request for settings. The user's `settings` and `init_options` win over the defaults.
function M.answer(_, params, context)
  local client = assert(vim.lsp.get_client_by_id(context.client_id))
  local settings = vim.deepcopy(client.settings["splat-ls"] or {})
  sent[client.id] = defaults_for(client)
  for key, value in pairs(sent[client.id]) do
    if not has(settings, key) and not has(client.config.init_options or {}, key) then
      settings[key] = value
    end
  end
  return vim.tbl_map(function() return settings end, params.items)
end

-- Has each server ask for its settings again if its defaults have changed.
function M.refresh()
  for _, client in ipairs(vim.lsp.get_clients({ name = "splat_ls" })) do
    if sent[client.id] and sent[client.id] ~= defaults_for(client) then
      client:notify("workspace/didChangeConfiguration", { settings = vim.NIL })
    end
  end
end

return M
