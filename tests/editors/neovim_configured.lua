-- Checks the plugin with a user's `on_attach`, and with Neovim's own completion: nvim -c 'luafile neovim_configured.lua'

local passes, has = unpack(dofile("neovim_support.lua"))

-- Opens a new repository, which gets a server of its own.
local function open_module()
  local folder = vim.fn.tempname()
  vim.fn.mkdir(folder .. "/.git", "p")
  vim.fn.writefile({
    "locals {",
    "",
    "  ids = var.hosts.*.id",
    "}",
    'variable "hosts" { type = list(object({ id = string, private_ip = string })) }',
  }, folder .. "/main.tf")
  vim.cmd.edit(folder .. "/main.tf")
end

for _, name in ipairs({ "*", "splat_ls" }) do
  local has_run = false
  vim.lsp.config(name, { on_attach = function() has_run = true end })
  vim.lsp.enable("splat_ls") -- Neovim keeps the merged configuration until it's enabled again.
  open_module()
  passes(("the user's on_attach for %q runs"):format(name), function() return has_run end)
  passes("the workspace command stays", function() return vim.fn.exists(":LspSplatLsFixWorkspace") == 2 end)
end

passes("findings", function() return has("legacy-splat") end)
-- Neovim only reads the keys once this script has ended, so a timer checks the result.
vim.api.nvim_input("2Giips = var.hosts[*].priv<C-x><C-o>")
vim.fn.timer_start(20, function()
  local line = vim.fn.getline(2)
  if vim.endswith(line, "].id") or vim.endswith(line, "].private_ip") then
    passes("completion keeps what was typed", function() return line == "ips = var.hosts[*].private_ip" end)
    vim.cmd("qall!")
  end
end, { ["repeat"] = -1 })
