-- What the tests in Neovim share.

local function passes(name, condition)
  if not vim.wait(60000, condition, 20) then
    io.write(("FAILED - %s\n%s\n"):format(name, vim.inspect(vim.diagnostic.get(0))))
    vim.cmd("cquit")
  end
  io.write(("ok - %s\n"):format(name))
end

local function has(code)
  return vim.iter(vim.diagnostic.get(0)):any(function(finding) return finding.code == code end)
end

return { passes, has }
