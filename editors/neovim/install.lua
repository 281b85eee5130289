-- Links this plugin into Neovim's `pack` folder: `nvim -l editors/neovim/install.lua`.

local function fail(message)
  io.stderr:write(message, "\n")
  os.exit(1)
end

if vim.fn.has("nvim-0.11") == 0 then
  fail("splat-ls needs Neovim 0.11 or newer. Get it from https://neovim.io.")
end

local plugin = vim.fs.dirname(vim.uv.fs_realpath(arg[0]))
local link = vim.fs.joinpath(vim.fn.stdpath("data"), "site/pack/splat-ls/start/splat-ls")
vim.fn.mkdir(vim.fs.dirname(link), "p")
-- Replace an earlier link, which may lead to another clone. Never replace a file or folder.
if vim.uv.fs_readlink(link) then
  vim.uv.fs_unlink(link)
end
-- On Windows, a junction doesn't need administrator rights.
local is_linked, reason = vim.uv.fs_symlink(plugin, link, { junction = true })
if not is_linked then
  fail("Couldn't link the plugin: " .. reason)
end
io.write(("Installed the plugin. To remove it, delete the link %s\n"):format(link))
