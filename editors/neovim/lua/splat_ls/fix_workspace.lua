-- `:LspSplatLsFixWorkspace`
--
-- Neovim only checks the version of an edit's first file, and a file that the server has read from disk has none.
-- So the command blocks typing, and edits are refused if a buffer may differ from the server's text.

local send_text = require("splat_ls.send_text")
local wait = require("splat_ls.wait")

local TIMEOUT_MS = 10 * 60 * 1000

local M = {}

-- Brings the server up to date with all buffers.
local function send_buffers(client)
  for _, buffer in ipairs(vim.api.nvim_list_bufs()) do
    if client.attached_buffers[buffer] then
      send_text(client, buffer)
    else
      -- Report an unattached buffer as closed, because the server may still have unsaved text under that name.
      -- For example, after `:file new.tf`, Neovim only closes the old name at the next save.
      client:notify("textDocument/didClose", { textDocument = { uri = vim.uri_from_bufnr(buffer) } })
    end
  end
end

-- Applies the safe fixes of all files, and only returns once the buffers have changed.
-- Otherwise, a key that's typed in the meantime would move the code, and an edit would land in the wrong place.
function M.run(client)
  vim.api.nvim_echo({ { "Fixing all files. Press Ctrl-C to cancel." } }, false, {})
  vim.cmd.redraw()
  send_buffers(client)
  local params = { command = "splat-ls.fixAllInWorkspace" }
  local _, failure = wait.for_request(client, "workspace/executeCommand", params, TIMEOUT_MS)
  if failure then
    vim.notify("splat-ls didn't fix the workspace: " .. failure, vim.log.levels.WARN)
  end
end

-- Returns whether the server is still running a command that the user has canceled.
local function is_canceled(client)
  return vim.iter(pairs(client.requests)):any(function(_, request)
    return request.method == "workspace/executeCommand" and request.type == "cancel"
  end)
end

-- Returns whether the server has read a buffer's file from disk, although the buffer has another text.
-- For example, a buffer in a nested repository is attached to another server.
local function has_unseen_text(buffer, client)
  if not vim.api.nvim_buf_is_loaded(buffer) or client.attached_buffers[buffer] then
    return false
  end
  local lines = vim.tbl_map(function(line) return (line:gsub("\r$", "")) end, vim.fn.getbufline(buffer, 1, "$"))
  return not vim.deep_equal(lines, vim.fn.readfile(vim.api.nvim_buf_get_name(buffer)))
end

-- Handles `workspace/applyEdit`.
function M.apply_edit(err, params, context)
  local client = vim.lsp.get_client_by_id(context.client_id)
  -- Refuse a late edit, because the user may have typed since the command was canceled.
  if is_canceled(client) then
    return { applied = false, failureReason = "The command was canceled." }
  end
  local uris = vim.tbl_keys(params.edit.changes or {})
  for _, change in ipairs(params.edit.documentChanges or {}) do
    table.insert(uris, change.textDocument.uri)
  end
  for _, uri in ipairs(uris) do
    local buffer = vim.uri_to_bufnr(uri)
    if has_unseen_text(buffer, client) then
      return { applied = false, failureReason = ("Save or reload %s first."):format(vim.fn.bufname(buffer)) }
    end
  end
  return vim.lsp.handlers["workspace/applyEdit"](err, params, context)
end

return M
