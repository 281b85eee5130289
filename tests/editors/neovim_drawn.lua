-- Types real keys, and reads the underlines that are drawn: nvim -c 'luafile neovim_drawn.lua'
--
-- `vim.diagnostic.get` can't show a lost underline, because Neovim stores findings without drawing them.

local folder = vim.fn.tempname()
vim.fn.mkdir(folder .. "/.git", "p")
vim.cmd.cd(folder)
vim.fn.writefile({ 'resource "terraform_data" "web" {', "count = 2", "}" }, "main.tf")
vim.fn.writefile({ "locals {", "ids = terraform_data.web[*].id", "}" }, "closed.tf")
vim.fn.writefile({
  "locals {",
  "names = var.hosts.*.name",
  "inputs = terraform_data.web[*].input",
  "}",
  'variable "hosts" { type = list(object({ name = string, ip = string })) }',
}, "outputs.tf")

-- Returns the underlined pieces of code in a file.
local function underlined(file)
  local buffer = vim.fn.bufnr(file)
  local pieces = {}
  for _, mark in ipairs(vim.api.nvim_buf_get_extmarks(buffer, -1, 0, -1, { details = true })) do
    local _, row, column, details = unpack(mark)
    if vim.startswith(details.hl_group or "", "DiagnosticUnderline") then
      vim.list_extend(pieces, vim.api.nvim_buf_get_text(buffer, row, column, details.end_row, details.end_col, {}))
    end
  end
  return pieces
end

-- Yields to Neovim until a condition holds. `vim.wait` wouldn't do, because Neovim reads no keys during that call.
local function wait_until(name, condition)
  local deadline = vim.uv.now() + 60000
  while not condition() do
    assert(vim.uv.now() < deadline, "timeout: " .. name)
    coroutine.yield()
  end
end

local function wait_for_findings(file, count)
  wait_until(("%s gets %d findings"):format(file, count), function()
    return vim.fn.bufexists(file) == 1 and #vim.diagnostic.get(vim.fn.bufnr(file)) == count
  end)
end

local function start_typing(keys)
  vim.api.nvim_input(keys)
  wait_until("Insert mode starts", function() return vim.fn.mode() == "i" end)
end

local function stop_typing(key)
  vim.api.nvim_input(key)
  wait_until("Insert mode ends", function() return vim.fn.mode() == "n" end)
  coroutine.yield() -- Let Neovim run the callbacks that the key has scheduled.
end

local function expect(name, actual, expected)
  assert(vim.deep_equal(actual, expected), ("%s: %s"):format(name, vim.inspect(actual)))
  io.write(("ok - %s\n"):format(name))
end

-- Types keys that leave Insert mode, and returns the underlines from before the server has seen the edit.
local function underlined_at_once(keys, file)
  -- Drop the findings that arrive meanwhile, because Neovim would draw them.
  local method = "textDocument/publishDiagnostics"
  local handler = vim.lsp.handlers[method]
  vim.lsp.handlers[method] = function() end
  local pieces
  -- Schedule the reading, because the plugin schedules its drawing.
  local read = vim.schedule_wrap(function() pieces = underlined(file) end)
  vim.api.nvim_create_autocmd("ModeChanged", { pattern = "i:n", once = true, callback = read })
  -- Don't use `nvim_input`, because its Ctrl-C would discard the keys before it.
  vim.api.nvim_feedkeys(vim.keycode(keys), "nt", false)
  wait_until("Insert mode ends", function() return pieces end)
  vim.lsp.handlers[method] = handler
  return pieces
end

-- Checks that the plugin doesn't draw again what Neovim has drawn in Insert mode, because the positions may be outdated.
local function check_with_update_in_insert(description, setting)
  vim.diagnostic.config({ update_in_insert = setting })
  start_typing("3Gofirst = var.hosts.0")
  wait_for_findings("outputs.tf", 4)
  local drawn = underlined("outputs.tf")
  assert(#drawn == 4, "`update_in_insert` draws in Insert mode")
  local name = ("a new line moves the underlines if `update_in_insert` is %s"):format(description)
  expect(name, underlined_at_once("<C-Home><CR><C-c>", "outputs.tf"), drawn)

  vim.cmd("5delete | 1delete")
  wait_for_findings("outputs.tf", 3)
end

local function run()
  vim.cmd.edit("outputs.tf")
  wait_for_findings("outputs.tf", 1)
  expect("hidden findings stay hidden", underlined_at_once("<Cmd>lua vim.diagnostic.hide()<CR>i<C-c>", "outputs.tf"), {})
  vim.diagnostic.show()

  vim.api.nvim_input("q:")
  wait_until("the command-line window opens", function() return vim.fn.getcmdwintype() == ":" end)
  vim.api.nvim_exec_autocmds("FocusGained", {})
  coroutine.yield() -- Let Neovim run the callback that the event has scheduled.
  vim.api.nvim_input(":quit<CR>")
  wait_until("the command-line window closes", function() return vim.fn.getcmdwintype() == "" end)
  expect("regaining the focus in the command-line window raises no error", vim.v.errmsg, "")

  vim.cmd.vsplit("main.tf")
  local expected = { "var.hosts.*.name", "terraform_data.web[*].input" }

  start_typing('2Gccfor_each = toset(["a"])')
  wait_for_findings("outputs.tf", 2)
  wait_for_findings("closed.tf", 1)
  stop_typing("<Esc>")
  expect("typing in one file leaves the old and new underlines of another", underlined("outputs.tf"), expected)

  vim.cmd.split("closed.tf")
  wait_until("closed.tf is underlined", function() return underlined("closed.tf")[1] end)
  expect("a file that was closed is underlined once it's open", underlined("closed.tf"), { "terraform_data.web[*].id" })

  vim.cmd.drop("outputs.tf")
  start_typing("3Goips = var.hosts.*.ip")
  wait_for_findings("outputs.tf", 3)
  stop_typing("<C-c>")
  table.insert(expected, "var.hosts.*.ip")
  expect("Ctrl-C draws the underlines", underlined("outputs.tf"), expected)

  expect("a new line moves the underlines down", underlined_at_once("ggO# note<Esc>", "outputs.tf"), expected)

  if not vim.diagnostic.config().update_in_insert then
    -- Plugins that close brackets map Enter to keys like these, which leave Insert mode for a moment.
    start_typing("5Golast = var.hosts.*.ip")
    wait_for_findings("outputs.tf", 4)
    start_typing("<C-r>=''<CR><Cmd>normal! zz<CR><End> # x")
    wait_until("the keys are read", function() return vim.fn.getline("."):find("# x") end)
    coroutine.yield()
    expect("a mapping draws nothing in Insert mode", underlined("outputs.tf"), {})
    expect("an edit right after Esc moves the underlines", underlined_at_once("<Esc>ggdd", "outputs.tf"), {
      "var.hosts.*.name",
      "terraform_data.web[*].input",
      "var.hosts.*.ip",
      "var.hosts.*.ip",
    })
    vim.cmd("5delete")
    wait_for_findings("outputs.tf", 3)

    local notes = vim.api.nvim_create_buf(true, false)
    vim.api.nvim_buf_set_name(notes, "notes.txt")
    vim.api.nvim_buf_set_lines(notes, 0, -1, true, { "tpyo" })
    start_typing("i")
    vim.diagnostic.set(vim.api.nvim_create_namespace("spelling"), notes, { { lnum = 0, col = 0, end_col = 4, message = "typo" } })
    stop_typing("<Esc>")
    expect("another tool's findings are left to Neovim", underlined("notes.txt"), {})

    vim.diagnostic.config({ update_in_insert = function() return false end })
    start_typing("3Gofirst = var.hosts.0")
    wait_for_findings("outputs.tf", 4)
    stop_typing("<C-c>")
    expect("Ctrl-C draws if `update_in_insert` is a function that returns false", #underlined("outputs.tf"), 4)
    vim.cmd("4delete")
    wait_for_findings("outputs.tf", 3)
  end

  check_with_update_in_insert("true", true)
  check_with_update_in_insert("a function that returns true", function() return true end)
end

local test = coroutine.create(run)
vim.fn.timer_start(20, function(timer)
  local has_passed, problem = coroutine.resume(test)
  if coroutine.status(test) ~= "dead" then
    return
  end
  -- Stop `timer` first, because Neovim still runs timers while it waits for the server to exit.
  vim.fn.timer_stop(timer)
  if has_passed then
    vim.cmd("qall!")
  else
    io.write(("FAILED - %s\n"):format(problem))
    vim.cmd("cquit")
  end
end, { ["repeat"] = -1 })
