-- Neovim takes an empty `.tf` file for TinyFugue, and doesn't know `.tofu`.
vim.filetype.add({ extension = { tf = "terraform", tofu = "opentofu" } })

-- The rest needs Neovim 0.11, as `:checkhealth splat_ls` says.
if not vim.lsp.enable then
  return
end

local group = vim.api.nvim_create_augroup("splat_ls", {})

-- Set `vim.g.splat_ls_enable = false` to start the server yourself.
if vim.g.splat_ls_enable ~= false then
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

-- Define the command for all buffers, because an autocommand also runs the command in buffers without a server.
vim.api.nvim_create_user_command("LspSplatLsFixAll", function() require("splat_ls.fix_all")() end, {
  bar = true,
  desc = "Update legacy and malformed splats in this buffer",
})

-- Use an autocommand instead of `on_attach`, because a server only has one `on_attach`, which belongs to the user.
-- Ours would replace the user's `on_attach` for "*", and the user's for "splat_ls" would replace ours.
vim.api.nvim_create_autocmd("LspAttach", {
  group = group,
  callback = function(event)
    local client = vim.lsp.get_client_by_id(event.data.client_id)
    if client and client.name == "splat_ls" then
      vim.api.nvim_buf_create_user_command(event.buf, "LspSplatLsFixWorkspace", function()
        require("splat_ls.fix_workspace").run(client)
      end, { desc = "Update legacy and malformed splats in all files" })
    end
  end,
})

-- After `git checkout`, Neovim only reloads the buffers in windows. The server would keep the old text of the others.
vim.api.nvim_create_autocmd({ "FocusGained", "ShellCmdPost", "TermLeave" }, {
  group = group,
  callback = vim.schedule_wrap(function()
    -- Do nothing in the command-line window, which `q:` opens, because `:checktime` raises E11 there.
    if vim.fn.getcmdwintype() ~= "" then
      return
    end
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

-- terraform-ls or tofu-ls may attach after splat-ls, or stop. During `LspDetach`, the client is still attached.
vim.api.nvim_create_autocmd({ "LspAttach", "LspDetach" }, {
  group = group,
  callback = vim.schedule_wrap(function() require("splat_ls.settings").refresh() end),
})

-- Request inlay hints again when a hidden buffer is shown, because Neovim only refreshes the buffers in windows.
-- For example, an edit of a tfvars file changes the hints of a hidden `main.tf`.
vim.api.nvim_create_autocmd("BufWinEnter", {
  group = group,
  pattern = { "*.tf", "*.tofu", "*.hcl" },
  callback = function(event)
    local buffer = { bufnr = event.buf }
    if vim.lsp.get_clients({ name = "splat_ls", bufnr = event.buf })[1] and vim.lsp.inlay_hint.is_enabled(buffer) then
      vim.lsp.inlay_hint.enable(true, buffer)
    end
  end,
})

-- When Insert mode ends, draw the findings that have arrived in it, because Neovim only does so in the edited buffer.
vim.api.nvim_create_autocmd("DiagnosticChanged", {
  group = group,
  callback = function(event) require("splat_ls.draw").record(event) end,
})
vim.api.nvim_create_autocmd("InsertLeave", {
  group = group,
  callback = function(event) require("splat_ls.draw").forget(event) end,
})
-- Draw on `ModeChanged` instead of `InsertLeave`, because `InsertLeave` doesn't fire after Ctrl-C.
vim.api.nvim_create_autocmd("ModeChanged", {
  group = group,
  pattern = "i*:[^i]*", -- From any kind of Insert mode to any other mode.
  callback = vim.schedule_wrap(function() require("splat_ls.draw").flush() end),
})

-- Settings that the user sends to a running server replace the plugin's, so have the server ask for both again.
vim.api.nvim_create_autocmd("LspNotify", {
  group = group,
  callback = function(event)
    local sent = event.data
    local client = vim.lsp.get_clients({ name = "splat_ls", id = sent.client_id })[1]
    if client and sent.method == "workspace/didChangeConfiguration" and vim.tbl_get(sent, "params", "settings", "splat-ls") then
      client:notify(sent.method, { settings = vim.NIL })
    end
  end,
})
