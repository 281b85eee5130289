-- `:LspSplatLsFixAll`

local send_text = require("splat_ls.send_text")

local TIMEOUT_MS = 5000

-- Warn instead of raising an error, because an error in `BufWritePre` would cancel the write.
-- Schedule the warning, because the message of `:write` would replace an earlier one.
local warn = vim.schedule_wrap(function(file, reason)
  vim.notify(("splat-ls didn't fix %s: %s"):format(file, reason), vim.log.levels.WARN)
end)

-- Applies the safe fixes of the current buffer, and only returns once the buffer has changed.
-- `vim.lsp.buf.code_action` returns at once, so in `BufWritePre` Neovim would write the unfixed text.
return function()
  local client = vim.lsp.get_clients({ name = "splat_ls", bufnr = 0 })[1]
  if not client or not vim.bo.modifiable then
    return
  end
  send_text(client, vim.api.nvim_get_current_buf())
  local file = vim.fn.expand("%:t")
  local params = vim.lsp.util.make_range_params(0, client.offset_encoding)
  params.context = { only = { "source.fixAll.splat-ls" }, diagnostics = {} }
  local response, failure = client:request_sync("textDocument/codeAction", params, TIMEOUT_MS)
  if not response then
    return warn(file, failure == "timeout" and "the server took too long" or "the request was canceled")
  end
  if response.err then
    return warn(file, response.err.message)
  end
  local edit = vim.tbl_get(response, "result", 1, "edit")
  if edit then
    vim.lsp.util.apply_workspace_edit(edit, client.offset_encoding)
  end
end
