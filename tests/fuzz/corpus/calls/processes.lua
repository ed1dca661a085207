-- Does dasim survive random system calls, also with the descriptors of other processes?
local methods = {
  "pipe", "mkfifo", "open", "read", "write", "close", "dup", "nonblock", "available",
  "select", "send", "receive", "fork", "wait", "signal", "socket", "socketpair", "bind", "listen",
  "accept", "connect", "send_to", "receive_from", "shutdown", "address", "reuse_address", "error",
  "unlink", "attach", "test_and_set", "compare_and_swap", "fetch_and_add", "detach", "semaphore",
  "try_wait", "post", "mutex", "lock", "try_lock", "unlock", "consistent", "monitor", "enter",
  "leave", "broadcast", "flock", "kill", "note" }
local constants = { 0, 1, 64, 80, -1, 1 << 40, true, "a", "b", "", "rw", "r", "stream", "datagram",
  "unix", "internet", "both", "shared", ("x"):rep(70000), {}, { timeout = "1ms" }, { timeout = 0 },
  { atomic = true }, function() end }
local of_all = { 0 }
local function pick(values) return values[math.random(#values)] end

local function caller(p)
  local own = { p:socket("unix", "stream"), p:socket("internet", "datagram"),
    p:socket("internet", "stream"), p:attach("m", "rw", { atomic = true }), p:mutex("u"),
    p:monitor("o"), p:pipe() }
  for _ = 1, 100 do
    local first = pick(pick { own, own, own, constants, of_all, { { pick(own) } } })
    local arguments = { first, pick(constants), pick(constants), pick(constants) }
    local _, result = pcall(p[pick(methods)], p, table.unpack(arguments, 1, math.random(0, 4)))
    if type(result) == "userdata" then
      table.insert(own, result)
      table.insert(of_all, result)
    end
  end
end

return scenario {
  nodes = 2, duration = "1s", faults = { at("3ms", crash(1)) },
  run = { channel.pipe {}, channel.mailbox {}, channel.shared_memory {},
    channel.socket { transport = transport.sliding_window {} } },
  processes = { process(0, caller), process(0, caller), process(0, caller), process(1, caller) },
}
