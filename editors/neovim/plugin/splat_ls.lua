-- Neovim takes an empty `.tf` file for TinyFugue, and doesn't know `.tofu`.
vim.filetype.add({ extension = { tf = "terraform", tofu = "opentofu" } })

local group = vim.api.nvim_create_augroup("splat_ls", {})

-- Set `vim.g.splat_ls_enable = false` to start the server yourself.
if vim.lsp.enable and vim.g.splat_ls_enable ~= false then
  vim.lsp.enable("splat_ls")

  -- Neovim only logs that a server is missing.
  vim.api.nvim_create_autocmd("FileType", {
    group = group,
    pattern = { "terraform", "opentofu" },
    callback = vim.schedule_wrap(function()
      local command = vim.lsp.config.splat_ls.cmd
      if type(command) == "table" and vim.fn.executable(command[1]) == 0 then
        vim.notify_once(("`%s` isn't on your PATH. See :checkhealth splat_ls"):format(command[1]), vim.log.levels.WARN)
      end
    end),
  })
end

-- After `git checkout`, Neovim only reloads the buffers in windows. The server would keep the old text of the others.
vim.api.nvim_create_autocmd({ "FocusGained", "ShellCmdPost", "TermLeave" }, {
  group = group,
  callback = vim.schedule_wrap(function()
    for _, client in ipairs(vim.lsp.get_clients({ name = "splat_ls" })) do
      for _, buffer in ipairs(vim.tbl_keys(client.attached_buffers)) do
        local exists = vim.fn.filereadable(vim.api.nvim_buf_get_name(buffer)) == 1
        if vim.o.autoread and exists and not vim.bo[buffer].modified then
          vim.cmd("checktime " .. buffer)
        end
      end
    end
  end),
})
