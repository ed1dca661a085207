-- The worker can receive "stop" before it is killed. In a run, it needs one more step to fail.
-- explore | 1 | assertions +violated
return scenario {
  nodes = 1, run = channel.socket {}, processes = {
    process(0, { name = "boss" }, function(p)
      local s = p:socket("internet", "datagram")
      p:bind(s, 80)
      p:send_to(s, 0, 81, "stop")
      p:kill("worker")
    end),
    process(0, { name = "worker" }, function(p)
      local s = p:socket("internet", "datagram")
      p:bind(s, 81)
      assert(p:receive_from(s) ~= "stop")
    end),
  },
}
