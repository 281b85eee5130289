-- `:LspSplatLsFixWorkspace`
--
-- Neovim applies the server's edits without checking which text they were made for, so this file does.

local TIMEOUT_MS = 10 * 60 * 1000

local M = {}

-- Applies the safe fixes of all files, and only returns once the buffers have changed.
-- Otherwise, a key that's typed in the meantime would move the code, and an edit would land in the wrong place.
function M.run(client)
  vim.api.nvim_echo({ { "Fixing all files. Press Ctrl-C to cancel." } }, false, {})
  vim.cmd.redraw()
  local params = { command = "splat-ls.fixAllInWorkspace" }
  local response, failure = client:request_sync("workspace/executeCommand", params, TIMEOUT_MS)
  if not response or response.err then
    local reason = response and response.err.message or failure or "the server has stopped"
    vim.notify("splat-ls didn't fix the workspace: " .. reason, vim.log.levels.WARN)
  end
end

-- Handles `workspace/applyEdit`, but refuses to edit unsaved text that this server hasn't seen.
-- For example, a file in a nested repository has a server of its own, so this server has read that file from disk.
function M.apply_edit(err, params, context)
  local uris = vim.tbl_keys(params.edit.changes or {})
  for _, change in ipairs(params.edit.documentChanges or {}) do
    table.insert(uris, change.textDocument.uri)
  end
  for _, uri in ipairs(uris) do
    local buffer = vim.uri_to_bufnr(uri)
    if vim.bo[buffer].modified and not vim.lsp.buf_is_attached(buffer, context.client_id) then
      return { applied = false, failureReason = ("Save %s first."):format(vim.fn.bufname(buffer)) }
    end
  end
  return vim.lsp.handlers["workspace/applyEdit"](err, params, context)
end

return M
