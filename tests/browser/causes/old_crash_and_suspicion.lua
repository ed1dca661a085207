-- Both nodes have restarted long before. Only the late heartbeats matter.
local function client(start, hold)
  return function(p) p:sleep(start - p:now()) p:lock(0) p:sleep(hold) p:unlock(0) end
end
return scenario {
  nodes = 2, duration = "20s",
  run = mutex.ricart_agrawala {
    failure_detector = failure_detector.heartbeat {},
    stable_clock = true, request_timeout = "50ms", rejoin_after = "300ms",
  },
  processes = {
    process(0, { on_recover = true }, client(14000 * ms, "3s")),
    process(1, { on_recover = true }, client(14500 * ms, "10ms")),
  },
  faults = {
    at("1s", crash(1, { lasts = "5ms" })), at("2s", crash(0, { lasts = "5ms" })),
    delay("HEARTBEAT", each(), "900ms", { from = 0, to = 1, since = "15s", until_ = "16s" }),
  },
}
