-- Both fix commands with a server that's starting, dead, or withholds its fixes: nvim -c 'luafile neovim_fix_all.lua'
--
-- Neovim only reads the server's messages while something waits. So a server is still starting after `open`.

local LEGACY = "locals { a = var.hosts.*.id }"
local FIXED = "locals { a = var.hosts[*].id }"

vim.cmd("autocmd BufWritePre * LspSplatLsFixAll")

local warnings = {}
vim.notify = function(message)
  table.insert(warnings, message:match("^splat%-ls didn't fix (.*)")) -- Leaves out Neovim's report of a dead server.
end

-- Opens a file in a new repository, which gets a server of its own. Returns the server's process ID.
local function open(name, text)
  local folder = vim.fn.tempname()
  vim.fn.mkdir(folder .. "/.git", "p")
  vim.fn.writefile({ text }, vim.fs.joinpath(folder, name))
  local earlier = vim.api.nvim_get_proc_children(vim.fn.getpid())
  vim.cmd.edit(vim.fs.joinpath(folder, name))
  local children = vim.api.nvim_get_proc_children(vim.fn.getpid())
  return vim.iter(children):find(function(child) return not vim.list_contains(earlier, child) end)
end

-- Kills the server once it has been sent a request, and before it can answer.
local function kill_at_next_request(server)
  vim.uv.kill(server, "sigstop")
  vim.api.nvim_create_autocmd("LspRequest", { once = true, callback = function() vim.uv.kill(server, "sigkill") end })
end

-- Runs a command, and returns the time limit of each of its waits.
-- The test sets the real limit and the clock, so that a slow machine can't cause a timeout. Each wait takes 2 seconds.
local function run(command, timeout_ms)
  local wait = vim.wait
  local hrtime = vim.uv.hrtime
  local limits = {}
  vim.uv.hrtime = function() return #limits * 2e9 end
  vim.wait = function(limit, ...)
    table.insert(limits, limit)
    local has_ended, code = wait(timeout_ms or 60000, ...)
    if not has_ended and not timeout_ms then
      table.insert(warnings, "unexpected timeout")
    end
    return has_ended, code
  end
  vim.cmd(command)
  vim.wait = wait
  vim.uv.hrtime = hrtime
  return limits
end

local function passes_equal(name, actual, expected)
  if not vim.deep_equal(actual, expected) then
    io.write(("FAILED - %s\n%s\n"):format(name, vim.inspect(actual)))
    vim.cmd("cquit")
  end
  io.write(("ok - %s\n"):format(name))
end

-- Checks the buffer's text at once, and the warnings since the last check.
local function passes_with(name, text, expected_warnings)
  local actual_text = vim.fn.getline(1)
  -- Scheduled functions run in order, so all warnings have been shown once this function has run.
  local is_shown = false
  vim.schedule(function() is_shown = true end)
  assert(vim.wait(60000, function() return is_shown end))
  passes_equal(name, { actual_text, warnings }, { text, expected_warnings })
  warnings = {}
end

open("main.tf", LEGACY)
local limits = run("LspSplatLsFixAll")
passes_with("the command waits for a server that's starting", FIXED, {})
passes_equal("the start and the answer share one time limit", limits, { 5000, 3000 })

open("main.tftest.hcl", "variables { a = var.hosts.*.id }")
run("write")
passes_equal("a save waits too", vim.fn.readfile(vim.fn.bufname()), { "variables { a = var.hosts[*].id }" })

open("main.tf", FIXED)
run("write")
passes_with("a save with nothing to fix is silent", FIXED, {})

for _, name in ipairs({ "terragrunt.hcl", "notes.txt" }) do
  open(name, LEGACY)
  passes_equal("saving " .. name .. " doesn't wait", run("write"), {})
  passes_with("saving " .. name .. " is silent", LEGACY, {})
end

local TOO_LONG = "main.tf: the server took too long"
local server = open("main.tf", LEGACY)
vim.uv.kill(server, "sigstop")
run("write", 0)
local second_save_limits = run("write", 0)
run("LspSplatLsFixAll", 0)
vim.cmd.checkhealth("splat_ls")
local health = table.concat(vim.fn.getline(1, "$"), "\n")
vim.cmd.bwipeout()
vim.uv.kill(server, "sigcont")
passes_equal("the health check sees a server that's starting", health:match("WARNING (.-)\n"), "The server is still starting")
passes_equal("a start that takes too long only delays one save", second_save_limits, {})
passes_with("each try says why it failed", LEGACY, { TOO_LONG, "main.tf: the server is still starting", TOO_LONG })
run("LspSplatLsFixAll")
passes_with("the command works once that server has started", FIXED, {})
vim.fn.setline(1, LEGACY)
run("write")
passes_with("a save works too", FIXED, {})

vim.fn.setline(1, LEGACY)
vim.bo.modifiable = false
run("write")
run("LspSplatLsFixAll")
vim.bo.modifiable = true
passes_with("only the command warns about 'nomodifiable'", LEGACY, { "main.tf: the buffer isn't modifiable" })

vim.fn.setline(2, "# a\rb")
run("write")
passes_with("a save leaves the warning about withheld fixes to the server", LEGACY, {})
local STRAY = "main.tf: line 2 has a stray carriage return (^M). Remove it, and save the file"
run("LspSplatLsFixAll")
run("LspSplatLsFixAll")
passes_with("the command gives the reason each time", LEGACY, { STRAY, STRAY })
vim.fn.setline(2, "")

kill_at_next_request(server)
run("write")
passes_with("a warning if the server dies during the request", LEGACY, { "main.tf: the server has stopped" })
run("write")
passes_with("the next save is silent", LEGACY, {})
run("LspSplatLsFixAll")
passes_with("the command says that there's no server", LEGACY, {
  "main.tf: no server is attached. See :checkhealth splat_ls",
})

vim.uv.kill(open("main.tf", LEGACY), "sigkill")
run("write")
passes_with("a warning if the server dies while it starts", LEGACY, { "main.tf: the server has stopped" })

server = open("main.tf", LEGACY)
vim.uv.kill(server, "sigstop")
run("write", 0)
vim.uv.kill(server, "sigkill")
assert(vim.wait(60000, function() return #vim.lsp.get_clients({ bufnr = 0, _uninitialized = true }) == 0 end))
vim.cmd("edit")
run("write")
passes_with("a save waits for the server that replaces a stuck one", FIXED, { TOO_LONG })

server = open("main.tf", FIXED)
run("write") -- Waits for the start, which defines the workspace command.
vim.fn.setline(1, LEGACY)
kill_at_next_request(server)
run("LspSplatLsFixWorkspace")
passes_with("the workspace command returns if the server dies", LEGACY, { "the workspace: the server has stopped" })
vim.cmd("edit!")
run("write")
vim.fn.setline(1, LEGACY)
run("LspSplatLsFixWorkspace")
passes_with("the workspace command works after a restart", FIXED, {})

vim.lsp.config("splat_ls", { settings = { ["splat-ls"] = { rules = { ["legacy-splat"] = "off" } } } })
open("main.tf", LEGACY)
run("write")
passes_with("the user's settings already apply to the first save", LEGACY, {})
vim.cmd("qall!")
