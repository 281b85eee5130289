-- Checks a module in Neovim: nvim -u INIT.lua -c 'luafile neovim.lua' main.tf

local passes, has = unpack(dofile("neovim_support.lua"))

local function shows(text)
  return vim.fn.search(text, "nw") > 0
end

passes("findings", function() return has("map-splat") and has("legacy-splat") end)

vim.fn.search("terraform_data.web\\[")
if vim.diagnostic.config().virtual_lines then
  vim.api.nvim_exec_autocmds("CursorMoved", {})
  passes("advice on a line of its own", function()
    local marks = vim.api.nvim_buf_get_extmarks(0, -1, 0, -1, { details = true, type = "virt_lines" })
    return vim.inspect(marks):find('"Use `values(terraform_data.web)[*].id`"', 1, true) ~= nil
  end)
end
vim.lsp.buf.hover()
passes("hover", function()
  return vim.iter(vim.api.nvim_list_wins()):any(function(window)
    local lines = vim.api.nvim_buf_get_lines(vim.api.nvim_win_get_buf(window), 0, -1, false)
    return vim.tbl_contains(lines, "[for o in terraform_data.web : o.id]")
  end)
end)

vim.lsp.buf.code_action({ apply = true, filter = function(action) return action.isPreferred end })
passes("quick fix", function() return shows("values(terraform_data.web)\\[\\*\\].id") and not has("map-splat") end)

vim.lsp.buf.code_action({ apply = true, context = { only = { "source.fixAll.splat-ls" }, diagnostics = {} } })
passes("fix all", function() return shows("var.disks\\[\\*\\].size") and not has("legacy-splat") end)

vim.fn.search("var.disks\\[\\*\\].\\zssize")
vim.lsp.buf.definition()
passes("definition", function() return vim.fn.getline("."):sub(vim.fn.col(".")) == "size = number }))" end)

vim.fn.search("var.\\zsdisks")
vim.lsp.buf.definition()
passes("definition of a plain reference", function() return vim.fn.getline(".") == 'variable "disks" {' end)

for _, name in ipairs({ "new.tf", "new.tofu" }) do
  vim.cmd.edit({ name, bang = true })
  vim.api.nvim_buf_set_lines(0, 0, -1, false, { "locals {", "  ids = var.hosts.*.id", "}" })
  passes(name, function() return has("legacy-splat") end)
end

local IDIOMS = {
  'variable "on" { type = bool }',
  'resource "aws_vpc" "main" { count = var.on ? 1 : 0 }',
  'output "id" { value = join("", aws_vpc.main[*].id) }',
  'output "arn" { value = element(concat(aws_vpc.main.*.arn, [""]), 0) }',
}
local CONVERTED = {
  IDIOMS[1],
  IDIOMS[2],
  'output "id" { value = try(aws_vpc.main[0].id, "") }',
  'output "arn" { value = try(aws_vpc.main[0].arn, "") }',
}
local titles
local show_menu = vim.ui.select
vim.ui.select = function(items, options, on_choice)
  titles = vim.tbl_map(options.format_item, items)
  vim.api.nvim_feedkeys("3\r", "t", false) -- Neovim's own menu blocks this script, so type the answer ahead.
  show_menu(items, options, on_choice)
end
local legacy = vim.fn.tempname()
vim.fn.mkdir(legacy)
vim.fn.writefile(IDIOMS, legacy .. "/main.tf")
vim.cmd.edit({ legacy .. "/main.tf", bang = true })
passes("a file with old idioms", function() return has("legacy-splat") end)
vim.api.nvim_feedkeys("3Gfjgra", "tx", false)
passes("the menu on an old idiom", function()
  return titles ~= nil
    and vim.startswith(titles[1], 'Convert to `try(aws_vpc.main[0].id, "")`')
    and vim.startswith(titles[2], "Convert to `one(aws_vpc.main[*].id)`")
    and titles[3] == "Convert old idioms in this file (a `count` that reads the result may fail)"
end)
passes("convert the old idioms", function() return vim.deep_equal(vim.fn.getline(1, "$"), CONVERTED) end)
vim.api.nvim_feedkeys("u", "tx", false)
passes("one Undo restores all old idioms", function() return vim.deep_equal(vim.fn.getline(1, "$"), IDIOMS) end)
vim.cmd.buffer("new.tofu")

-- The buffer changes while the menu is open, as it does when an auto-save fixes the splat.
local choose
vim.ui.select = function(actions, _, on_choice)
  choose = function() on_choice(actions[1]) end
end
vim.fn.setline(2, "  arns = var.hosts.*.arn")
vim.fn.search("hosts")
vim.lsp.buf.code_action()
passes("the menu opens", function() return choose ~= nil end)
vim.fn.setline(2, "  arns = var.hosts[*].arn")
choose()
passes("the server sees the change", function() return not has("legacy-splat") end)
passes("an outdated quick fix is refused", function() return vim.fn.getline(2) == "  arns = var.hosts[*].arn" end)

local module = vim.fn.tempname()
vim.fn.mkdir(module)
vim.fn.writefile({ 'resource "terraform_data" "a" { for_each = toset(["a"]) }' }, module .. "/main.tf")
vim.fn.writefile({ "locals {", "  a = terraform_data.a[*].id", "  b = terraform_data.a[*].id", "}" }, module .. "/closed.tf")
vim.cmd.edit({ module .. "/main.tf", bang = true })
passes("findings in a closed file", function() return #vim.diagnostic.get(vim.fn.bufadd(module .. "/closed.tf")) > 0 end)
vim.lsp.buf.code_action({ apply = true })
passes("an edit of a closed file", function()
  return vim.fn.getbufoneline(module .. "/closed.tf", 2) == "  a = values(terraform_data.a)[*].id"
end)

local folder = vim.fn.tempname()
local function git(...)
  local identity = { "git", "-c", "user.name=Test", "-c", "user.email=test@example.com" }
  assert(vim.system(vim.list_extend(identity, { ... }), { cwd = folder }):wait().code == 0)
end
vim.fn.mkdir(folder)
git("init")
vim.fn.writefile({ "locals { ids = var.hosts[*].id }" }, folder .. "/main.tf")
for _, kind in ipairs({ "list", "map" }) do
  vim.fn.writefile({ ('variable "hosts" { type = %s(any) }'):format(kind) }, folder .. "/variables.tf")
  git("add", ".")
  git("commit", "--message", kind)
end
vim.cmd.edit({ folder .. "/main.tf", bang = true })
passes("before git checkout", function() return has("map-splat") end)
git("checkout", "HEAD~")
passes("after git checkout", function() return not has("map-splat") end)

local other = vim.fn.tempname()
vim.fn.mkdir(other .. "/envs", "p")
vim.fn.writefile({ 'variable "web" { type = object({ replicas = optional(number) }) }' }, other .. "/main.tf")
vim.fn.writefile({ "web = { replica = 3 }" }, other .. "/envs/prod.tfvars")
vim.cmd.edit({ other .. "/envs/prod.tfvars", bang = true })
passes("a typo in tfvars", function() return has("ignored-attribute") end)
vim.fn.search("replica")
vim.lsp.buf.code_action({ apply = true, filter = function(action) return action.title == "Use `replicas`" end })
passes("its correction", function() return shows("replicas = 3") and not has("ignored-attribute") end)

local function has_hint(label)
  return vim.iter(vim.lsp.inlay_hint.get({ bufnr = 0 })):any(function(hint) return hint.inlay_hint.label == label end)
end
vim.fn.writefile({ "web = { replicas = 1 }" }, other .. "/envs/dev.tfvars")
vim.fn.writefile({ "locals { cores = var.web.replicas * 2 }" }, other .. "/cores.tf")
vim.cmd.edit(other .. "/cores.tf")
passes("inlay hints, with unsaved tfvars", function() return has_hint("= 2 | 6") end)
vim.fn.setbufline(other .. "/envs/prod.tfvars", 1, "web = { replicas = 4 }")
passes("inlay hints after an edit of tfvars", function() return has_hint("= 2 | 8") end)

if #vim.api.nvim_get_runtime_file("lua/splat_ls/health.lua", false) > 0 then
  vim.cmd.buffer(other .. "/envs/prod.tfvars")
  local is_refreshed = false
  local refresh = vim.lsp.handlers["workspace/inlayHint/refresh"]
  vim.lsp.handlers["workspace/inlayHint/refresh"] = function(...)
    is_refreshed = true
    return refresh(...)
  end
  vim.fn.setline(1, "web = { replicas = 5 }")
  passes("inlay hints change while their buffer is hidden", function() return is_refreshed end)
  vim.cmd.buffer(other .. "/cores.tf")
  passes("inlay hints after returning to it", function() return has_hint("= 2 | 10") end)

  vim.cmd.edit({ folder .. "/variables.tf", bang = true })
  passes("a second buffer", function() return #vim.lsp.get_clients({ bufnr = 0 }) > 0 end)
  vim.cmd.edit(folder .. "/main.tf")
  git("checkout", "-")
  vim.api.nvim_exec_autocmds("FocusGained", {})
  passes("git checkout of a hidden buffer", function() return has("map-splat") end)

  local function is_healthy()
    return shows("OK .*splat-ls \\d") and shows("OK Running") and not shows("WARNING\\|ERROR")
  end
  vim.cmd.checkhealth("splat_ls")
  passes("health", is_healthy)
  vim.cmd.bwipeout()
  vim.lsp.is_enabled = nil
  vim.cmd.checkhealth("splat_ls")
  passes("health with the API of Neovim 0.11.0", is_healthy)
end
vim.cmd("qall!")
