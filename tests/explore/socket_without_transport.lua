-- The remark on the call names what the scenario lacks.
-- explore | 0 | failed with ENETUNREACH.*transport = transport.sliding_window
return scenario {
  nodes = 2, run = channel.socket {},
  processes = { process(1, function(p) p:connect(p:socket("internet", "stream"), 0, 80) end) },
}
