local LINE_ENDINGS = { unix = "\n", dos = "\r\n", mac = "\r" }

-- Sends the whole text of a buffer to the server. Call this before asking for edits that nobody reviews.
--
-- Neovim can fail to report changes. The server can't notice that, so its edits would land in the wrong place.
-- For example, if you type while the server is stopped, Neovim 0.11 never reports that buffer's changes again.
return function(client, buffer)
  -- Send the pending changes first, or the server would apply them to a text that already has them.
  -- The changes of other buffers are needed too, because a fix can depend on a declaration in another file.
  -- Neovim sends all pending changes before any notification except `didChange`.
  -- `$/flush` is a made-up notification, which the server ignores.
  client:notify("$/flush", vim.empty_dict())

  local lines = vim.api.nvim_buf_get_lines(buffer, 0, -1, true)
  local line_ending = LINE_ENDINGS[vim.bo[buffer].fileformat]
  client:notify("textDocument/didChange", {
    textDocument = { uri = vim.uri_from_bufnr(buffer), version = vim.b[buffer].changedtick },
    contentChanges = { { text = table.concat(lines, line_ending) .. line_ending } },
  })
end
