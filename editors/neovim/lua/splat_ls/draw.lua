-- Draws the findings that arrive in Insert mode, as soon as that mode ends.
--
-- When findings arrive in Insert mode, Neovim erases a buffer's old underlines.
-- It only draws the new ones when `InsertLeave` fires in that same buffer.
-- That event doesn't fire in the other buffers, and doesn't fire at all after Ctrl-C.
-- For example, a comment that's typed in `main.tf` would erase the underlines of `outputs.tf`.
local M = {}

-- `undrawn[buffer][namespace]` is true if Neovim has put off drawing the findings of that server in that buffer.
-- Only these buffers are drawn, because Neovim draws a finding at the position that the server last sent.
-- In any other buffer, that would move an underline back to its old line after `O`, or undo `vim.diagnostic.hide()`.
local undrawn = {}

local function is_ours(namespace)
  return vim.iter(vim.lsp.get_clients({ name = "splat_ls" })):any(function(client)
    return vim.lsp.diagnostic.get_namespace(client.id) == namespace
  end)
end

-- Returns whether `update_in_insert` makes Neovim draw a buffer's findings in Insert mode.
-- The user may have set that option to a function, which decides for each namespace and buffer.
local function is_drawn_at_once(namespace, buffer)
  local option = vim.diagnostic.config().update_in_insert
  if type(option) == "function" then
    return option(namespace, buffer)
  end
  return option
end

-- Handles `DiagnosticChanged`. Records the event's buffer if Neovim has put off drawing our findings.
function M.record(event)
  if vim.fn.mode() ~= "i" then
    return
  end
  local namespace = vim.tbl_get(event, "data", "diagnostics", 1, "namespace")
  if is_ours(namespace) and not is_drawn_at_once(namespace, event.buf) then
    undrawn[event.buf] = undrawn[event.buf] or {}
    undrawn[event.buf][namespace] = true
  end
end

-- Handles `InsertLeave`. Forgets the event's buffer, because Neovim draws that buffer's findings itself.
-- Drawing them again in `flush` could put them on the wrong lines, as after a mapping that runs `<Esc>dd`.
function M.forget(event)
  undrawn[event.buf] = nil
end

-- Draws the findings of the recorded buffers. Schedule this call when Insert mode ends.
function M.flush()
  -- Keep waiting if Insert mode has resumed, because a mapping can leave that mode for a moment.
  -- For example, plugins that close brackets run `<C-r>=` or `:normal` on Enter.
  if vim.fn.mode() == "i" then
    return
  end
  local buffers = undrawn
  undrawn = {}
  for buffer, namespaces in pairs(buffers) do
    -- Skip a file that isn't open, because the server sends its findings again when the file is opened.
    if vim.api.nvim_buf_is_loaded(buffer) then
      for namespace in pairs(namespaces) do
        -- Pass `update_in_insert` to cancel the drawing that Neovim has put off. The user's setting doesn't change.
        -- Otherwise, the buffer's next `InsertLeave` would draw the findings again, at positions that may be outdated.
        vim.diagnostic.show(namespace, buffer, nil, { update_in_insert = true })
      end
    end
  end
end

return M
