-- Checks the plugin without terraform-ls, and with a stand-in that comes and goes: nvim -c 'luafile neovim_alone.lua'

local passes, has, attach = unpack(dofile("neovim_support.lua"))

local function client()
  return vim.lsp.get_clients({ name = "splat_ls", bufnr = 0 })[1]
end

-- Returns how many results splat-ls has for the `zones` of `var.zones`.
local function count_results(method)
  local params = { textDocument = { uri = vim.uri_from_bufnr(0) }, position = { line = 2, character = 10 } }
  return #client():request_sync("textDocument/" .. method, params, 60000).result
end

local function is_alone()
  return has("syntax-error") and count_results("completion") == 1 and count_results("definition") == 1
end

local function is_alongside()
  return has("legacy-index") and not has("syntax-error") and count_results("completion") == 0 and count_results("definition") == 0
end

-- Opens a new repository, which gets a server of its own.
local function open_module()
  local folder = vim.fn.tempname()
  vim.fn.mkdir(folder .. "/.git", "p")
  vim.fn.writefile({
    'variable "zones" { type = list(string) }',
    "locals {",
    "  a = var.zones.0",
    "  b = [for zone in var.zones upper(zone)]",
    "}",
  }, folder .. "/main.tf")
  vim.cmd.edit(folder .. "/main.tf")
end

-- Checks another file of the module, and returns to `main.tf`.
local function passes_in(name, lines, condition)
  local file = vim.fs.joinpath(vim.fn.expand("%:p:h"), name)
  vim.fn.writefile(lines, file)
  vim.cmd.split(file)
  passes(name, condition)
  vim.cmd.close()
end

local function has_syntax_error()
  return has("syntax-error")
end

local BROKEN = { "", "locals {", "  c = var.zones.0", "  d = 1 2", "}" }

open_module()
attach("tflint")
passes("alone, next to an unrelated server", is_alone)
local terraform_ls = attach("terraformls")
passes("alongside a server that attaches later", is_alongside)
passes_in("alone.tofu", BROKEN, is_alone)
passes_in("alone.tftest.hcl", { "variables {", "  a = 1 2", "}" }, has_syntax_error)
terraform_ls:stop()
passes("alone after it stops", is_alone)

open_module()
local tofu_ls = attach("tofu_ls", { "opentofu", "opentofu-vars", "terraform" })
passes("alongside a server that attaches first", is_alongside)
passes_in("alongside.tofu", BROKEN, is_alongside)
passes_in("alone.tfvars", { "zones = [1 2]" }, has_syntax_error)
client().settings = { ["splat-ls"] = { rules = { ["legacy-index"] = "off" } } }
client():notify("workspace/didChangeConfiguration", { settings = client().settings })
passes("still alongside after other settings change", function() return #vim.diagnostic.get(0) == 0 end)

-- Stop the server before the other one leaves, as happens when Neovim quits.
local stopped = client()
local is_notified = false
stopped:stop()
stopped.notify = function(_, method) is_notified = is_notified or method == "workspace/didChangeConfiguration" end
vim.lsp.buf_detach_client(0, tofu_ls.id)
require("splat_ls.settings").refresh()
passes("a stopped server gets no settings", function() return not is_notified end)

vim.lsp.config("splat_ls", {
  init_options = { standalone = true },
  settings = { ["splat-ls"] = { rules = { ["syntax-error"] = "warning" } } },
})
open_module()
attach("terraform-ls")
passes("the user's settings win", function()
  return is_alone() and #vim.diagnostic.get(0, { severity = vim.diagnostic.severity.ERROR }) == 0
end)

-- Outside a repository, the server has no workspace folder.
local folder = vim.fn.tempname()
vim.fn.mkdir(folder .. "/below", "p")
for index, name in ipairs({ "open.tf", "closed.tf", "below/main.tf" }) do
  vim.fn.writefile({ ("locals { ids%d = var.hosts.*.id }"):format(index) }, vim.fs.joinpath(folder, name))
end
vim.cmd.edit(folder .. "/open.tf")
passes("findings outside a repository", function() return has("legacy-splat") end)
vim.cmd.LspSplatLsFixWorkspace()
vim.cmd("silent wall")
local function is_fixed(name) return vim.fn.readfile(vim.fs.joinpath(folder, name))[1]:find("[*]", 1, true) ~= nil end
passes("the workspace command fixes the open file's module, and nothing below it", function()
  return is_fixed("open.tf") and is_fixed("closed.tf") and not is_fixed("below/main.tf")
end)
passes("it says how many files it has changed", function() return vim.fn.execute("messages"):find("Fixed 2 files") ~= nil end)
vim.cmd("qall!")
