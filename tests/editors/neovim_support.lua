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

-- Attaches a server that runs inside Neovim and has no features.
local function attach(name, filetypes)
  local function connect(dispatchers)
    local function exit() dispatchers.on_exit(0, 0) end
    return {
      request = function(_, _, reply)
        vim.schedule(function() reply(nil, { capabilities = {} }) end)
        return true, 1
      end,
      notify = function(method) return method ~= "exit" or exit() end,
      is_closing = function() return false end,
      terminate = exit,
    }
  end
  local other = vim.lsp.get_client_by_id(vim.lsp.start({ name = name, cmd = connect, filetypes = filetypes }))
  passes(name .. " attaches", function() return other.initialized end)
  return other
end

return { passes, has, attach }
