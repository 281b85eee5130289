-- `:checkhealth splat_ls`

local health = vim.health

local function check_program(program)
  if vim.fn.executable(program) == 0 then
    health.error(("`%s` isn't installed, or isn't on your PATH"):format(program), {
      "Install it as described in the README of splat-ls.",
      "If you've installed it with uv, run `uv tool update-shell`, and start Neovim from a new terminal.",
      'Or name it: `vim.lsp.config("splat_ls", { cmd = { "/path/to/splat-ls", "serve" } })`',
    })
    return
  end
  local answer = vim.system({ program, "--version" }, { text = true, timeout = 10000 }):wait()
  local report = answer.code == 0 and health.ok or health.error
  report(("`%s`: %s"):format(vim.fn.exepath(program), vim.trim(answer.stdout .. answer.stderr)))
end

local function check_server()
  -- Neovim has no public filter for a server that's still starting, so this uses the private `_uninitialized`.
  local clients = vim.lsp.get_clients({ name = "splat_ls", _uninitialized = true })
  for _, client in ipairs(clients) do
    if client.initialized then
      health.ok(("Running. Open files: %d"):format(vim.tbl_count(client.attached_buffers)))
    else
      local advice = "If it never finishes starting, look for errors in " .. vim.lsp.log.get_filename()
      health.warn("The server is still starting", advice)
    end
  end
  -- Neovim only has `is_enabled` from 0.11.2 on.
  if vim.lsp.is_enabled and not vim.lsp.is_enabled("splat_ls") then
    health.warn("Not enabled", '`vim.lsp.enable("splat_ls")`')
  elseif #clients == 0 then
    health.info("Not running. It starts when you open a `.tf` or `.tofu` file.")
    health.info("If it doesn't start, or has stopped, look for errors in " .. vim.lsp.log.get_filename())
  end
end

return {
  check = function()
    health.start("splat-ls")
    if vim.fn.has("nvim-0.11") == 0 then
      health.error("Requires Neovim 0.11 or newer")
      return
    end
    local command = vim.lsp.config.splat_ls.cmd
    if type(command) == "table" then
      check_program(command[1])
    end
    check_server()
    local shown = vim.diagnostic.config()
    if not (shown.virtual_lines or shown.virtual_text) then
      health.info("Findings are only underlined. Press `Ctrl-W d` to read one, or set `virtual_lines` as in docs/editors.md")
    end
  end,
}
