-- `:LspSplatLsFixAll`

local send_text = require("splat_ls.send_text")
local wait = require("splat_ls.wait")

-- The limit for the server's start and its answer together.
local TIMEOUT_MS = 5000

-- The files that can have safe fixes. The file type isn't enough, because `hcl` also covers `terragrunt.hcl`.
local SUFFIXES = { ".tf", ".tofu", ".tftest.hcl", ".tofutest.hcl" }

-- The IDs of the clients that didn't start while the command waited.
local slow_clients = {}

-- Warn instead of raising an error, because an error in `BufWritePre` would cancel the write.
-- Schedule the warning, because the message of `:write` would replace an earlier one.
local warn = vim.schedule_wrap(function(file, reason)
  vim.notify(("splat-ls didn't fix %s: %s"):format(file, reason), vim.log.levels.WARN)
end)

local function now_ms()
  return math.floor(vim.uv.hrtime() / 1e6)
end

-- Returns the client of the current buffer, even if its server is still starting.
-- Neovim has no public filter for such a client, so this uses the private `_uninitialized`.
local function find_client()
  local clients = vim.lsp.get_clients({ name = "splat_ls", bufnr = 0, _uninitialized = true })
  return vim.iter(clients):find(function(client) return not client:is_stopped() end)
end

-- Returns the action "fix all" for the current buffer, or nil if there's nothing to fix.
-- After a failure, returns nil and the reason.
local function request_action(client)
  local deadline_ms = now_ms() + TIMEOUT_MS
  local failure = wait.for_start(client, TIMEOUT_MS)
  if failure then
    slow_clients[client.id] = true
    return nil, failure
  end

  send_text(client, vim.api.nvim_get_current_buf())
  local params = vim.lsp.util.make_range_params(0, client.offset_encoding)
  params.context = { only = { "source.fixAll.splat-ls" }, diagnostics = {} }
  local remaining_ms = math.max(deadline_ms - now_ms(), 0)
  local actions, reason = wait.for_request(client, "textDocument/codeAction", params, remaining_ms)
  return actions and actions[1], reason
end

-- Applies the safe fixes of the current buffer, and only returns once the buffer has changed.
-- `vim.lsp.buf.code_action` returns at once, so in `BufWritePre` Neovim would write the unfixed text.
return function()
  local file = vim.fn.expand("%:t")
  if not vim.iter(SUFFIXES):any(function(suffix) return vim.endswith(file, suffix) end) then
    return
  end

  -- Don't report a lasting obstacle from an autocommand, because each save would repeat the warning.
  -- For example, a user without a server would be warned even about files that have nothing to fix.
  local is_in_autocommand = vim.fn.expand("<abuf>") ~= ""
  local function report_obstacle(reason)
    if not is_in_autocommand then
      warn(file, reason)
    end
  end

  if not vim.bo.modifiable then
    return report_obstacle("the buffer isn't modifiable")
  end
  local client = find_client()
  if not client then
    return report_obstacle("no server is attached. See :checkhealth splat_ls")
  end
  -- Let a server's start delay only one save, because the start may never end.
  -- Still warn, because nothing else shows that the server isn't ready.
  if is_in_autocommand and slow_clients[client.id] and not client.initialized then
    return warn(file, "the server is still starting")
  end
  local action, failure = request_action(client)
  if failure then
    warn(file, failure)
  elseif action and action.disabled then
    report_obstacle((action.disabled.reason:gsub("^%u", string.lower)))
  elseif action then
    vim.lsp.util.apply_workspace_edit(action.edit, client.offset_encoding)
  end
end
