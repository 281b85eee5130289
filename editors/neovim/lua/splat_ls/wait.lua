-- Waits for the server. Each wait ends as soon as the server stops, or the user presses Ctrl-C.

local STOPPED = "the server has stopped"

local M = {}

-- Waits until `condition` holds. Returns nil if it does, or else the reason why the wait has ended.
local function wait(client, timeout_ms, condition)
  local _, code = vim.wait(timeout_ms, function() return condition() or client:is_stopped() end, 10)
  if condition() then
    return nil
  elseif client:is_stopped() then
    return STOPPED
  end
  return code == -1 and "the server took too long" or "the request was canceled"
end

-- Returns nil once the server has started. After a failure, returns the reason.
function M.for_start(client, timeout_ms)
  return wait(client, timeout_ms, function() return client.initialized end)
end

-- Sends a request, and returns its result. After a failure, returns nil and the reason.
function M.for_request(client, method, params, timeout_ms)
  -- Avoid `request_sync`, because it keeps waiting after the server has died, and then reports a timeout.
  local response
  local is_sent, id = client:request(method, params, function(err, result)
    response = { err = err, result = result }
  end)
  if not is_sent then
    return nil, STOPPED
  end
  local failure = wait(client, timeout_ms, function() return response ~= nil end)
  if failure then
    client:cancel_request(id)
    return nil, failure
  end
  if response.err then
    return nil, response.err.message
  end
  return response.result
end

return M
