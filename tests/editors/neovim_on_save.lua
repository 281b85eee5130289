-- Checks the manual's line for fixing on save, which must be in init.lua: nvim -c 'luafile neovim_on_save.lua'

local passes, has, attach = unpack(dofile("neovim_support.lua"))

local LEGACY = 'locals { a = ["größe 🙂", var.hosts.*.id] }'
local FIXED = 'locals { a = ["größe 🙂", var.hosts[*].id] }'

local folder = vim.fn.tempname()
vim.fn.mkdir(folder .. "/.git", "p")
vim.cmd.cd(folder)

-- The test decides how long a save waits for the server, so that a slow machine can't cause a timeout.
local function save(command, timeout_ms)
  local wait = vim.wait
  vim.wait = function(_, ...) return wait(timeout_ms or 60000, ...) end
  vim.cmd(command)
  vim.wait = wait
end

-- Reads the file at once, because a fix that arrives after the write is the mistake to catch.
local function passes_on_disk(name, file, expected)
  local is_saved = table.concat(vim.fn.readfile(file), "\n") == expected and vim.fn.getbufvar(file, "&modified") == 0
  passes(name, function() return is_saved end)
end

local function wait_for_server()
  vim.fn.setline(1, "locals { old = var.hosts.0 }")
  passes(vim.fn.bufname() .. " is checked", function() return has("legacy-index") end)
end

local warnings = {}
vim.notify = function(message) table.insert(warnings, message) end

vim.cmd("noautocmd edit main.tf")
vim.fn.setline(1, LEGACY)
save("write")
passes_on_disk("saving without a server", "main.tf", LEGACY)

attach("tflint")
vim.cmd.setfiletype("terraform")
wait_for_server()
vim.fn.setline(1, LEGACY)
save("write")
passes_on_disk("fix on save, after non-ASCII text and next to another server", "main.tf", FIXED)
save("write")
passes_on_disk("saving with nothing to fix", "main.tf", FIXED)

vim.cmd.edit("other.tofu")
wait_for_server()
vim.fn.setbufline("main.tf", 1, LEGACY)
vim.fn.setline(1, "locals { b = var.hosts.*.name }")
save("wall")
passes_on_disk(":wall fixes a hidden buffer", "main.tf", FIXED)
passes_on_disk(":wall fixes a .tofu file", "other.tofu", "locals { b = var.hosts[*].name }")

vim.cmd.buffer("main.tf")
vim.fn.setline(1, LEGACY)
vim.bo.modifiable = false
save("write")
passes_on_disk("saving a buffer that can't be modified", "main.tf", LEGACY)
vim.bo.modifiable = true

-- A terminal passes a long paste on in chunks of bytes, which can end inside a letter.
local comments = ("# これは設定の説明です。変更しないでください。\n"):rep(180)
vim.cmd.edit("pasted.tf")
wait_for_server()
vim.fn.setline(1, { "", LEGACY })
vim.api.nvim_paste(comments:sub(1, 4090), false, 1)
vim.api.nvim_paste(comments:sub(4091, 8185), false, 2)
vim.api.nvim_paste(comments:sub(8186), false, 3)
assert(vim.str_utf_start(comments, 4091) < 0 and vim.str_utf_start(comments, 8186) < 0, "no letter was split")
-- Check the server's own text first, because a save sends the whole text again.
passes("the server follows a paste that splits letters", function()
  return has("legacy-splat") and #vim.diagnostic.get(0, { lnum = 181 }) > 0
end)
save("write")
passes_on_disk("fix on save, after a paste that splits letters", "pasted.tf", comments .. "\n" .. FIXED)

vim.cmd.buffer("main.tf")
local client = vim.lsp.get_clients({ name = "splat_ls" })[1]
local server = vim.api.nvim_get_proc_children(vim.fn.getpid())[1]
vim.uv.kill(server, "sigstop")
save("write", 0)
vim.uv.kill(server, "sigcont")
passes("a warning if the server hangs", function()
  return vim.deep_equal(warnings, { "splat-ls didn't fix main.tf: the server took too long" })
end)
passes("the server catches up", function() return vim.tbl_isempty(client.requests) end)
passes_on_disk("its late answer changes nothing", "main.tf", LEGACY)

-- Drop the cancellation, as if it had reached the server too late.
local notify = client.rpc.notify
client.rpc.notify = function(method, ...) return method == "$/cancelRequest" or notify(method, ...) end
vim.uv.kill(server, "sigstop")
save("LspSplatLsFixWorkspace", 0)
vim.uv.kill(server, "sigcont")
passes("the server finishes a canceled workspace command", function() return vim.tbl_isempty(client.requests) end)
passes_on_disk("its late edit is refused", "main.tf", LEGACY)

vim.fn.writefile({ LEGACY }, "detached.tf")
vim.cmd("noautocmd edit detached.tf")
vim.fn.append(0, "# Unsaved")
vim.cmd.buffer("main.tf")
vim.cmd.LspSplatLsFixWorkspace()
passes("the workspace command leaves text that the server hasn't seen", function()
  return vim.deep_equal(vim.fn.getbufline("detached.tf", 1, "$"), { "# Unsaved", LEGACY })
end)

vim.cmd("noautocmd wall")
vim.cmd.LspSplatLsFixWorkspace()
vim.fn.append(0, "# Typed at once")
vim.cmd("noautocmd wall")
passes_on_disk("the workspace command ends before the next key", "main.tf", "# Typed at once\n" .. FIXED)
passes_on_disk("it fixes the other file once that's saved", "detached.tf", "# Unsaved\n" .. FIXED)

vim.fn.writefile({ LEGACY }, "old_name.tf")
vim.cmd.edit("old_name.tf")
vim.fn.append(0, "# Unsaved")
passes("the server has the unsaved text", function() return #vim.diagnostic.get(0, { lnum = 1 }) > 0 end)
vim.cmd.file("new_name.tf")
vim.cmd.LspSplatLsFixWorkspace()
vim.cmd("noautocmd wall")
passes_on_disk("the workspace command, after a buffer was renamed", "old_name.tf", FIXED)

-- Neovim stops reporting a buffer's changes for good if the buffer changes while it has no server.
vim.cmd.edit("unreported.tf")
wait_for_server()
vim.lsp.buf_detach_client(0, client.id)
vim.fn.setline(1, LEGACY)
vim.lsp.buf_attach_client(0, client.id)
vim.fn.append(0, "# Unreported")
save("write")
passes_on_disk("fix on save, after a change that Neovim didn't report", "unreported.tf", "# Unreported\n" .. FIXED)
vim.fn.setline(1, { LEGACY, "# Unreported" })
vim.cmd.LspSplatLsFixWorkspace()
vim.cmd("noautocmd write")
passes_on_disk("the workspace command, after such a change", "unreported.tf", FIXED .. "\n# Unreported")
vim.cmd("qall!")
