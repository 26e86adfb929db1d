-- Makes wrk write to 1,000 keys, and print the result in the format of `raft-tui bench --json`.
--
-- usage: wrk -s writes.lua URL -- VALUE-SIZE
local requests, last = {}, 0

function init(arguments)
  local value = string.rep("v", tonumber(arguments[1]))
  for number = 1, 1000 do
    local key = string.format("k%015d", number)
    requests[number] = wrk.format("PUT", "/kv/" .. key, nil, value)
  end
end

function request()
  last = last % #requests + 1
  return requests[last]
end

function done(summary, latency)
  local errors = summary.errors
  print(string.format(
    '[{"ops_per_second":%.1f,"latency_us":{"p50":%d,"p99":%d},"failures":%d}]',
    (summary.requests - errors.status) / summary.duration * 1e6, latency:percentile(50), latency:percentile(99),
    errors.connect + errors.read + errors.write + errors.status + errors.timeout))
end
