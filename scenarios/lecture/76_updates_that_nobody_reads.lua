-- Is it cheaper to update copies or to invalidate them?
--
-- To invalidate them, if one node writes many times before another one uses the page. Here node 0
-- writes six times. Write-update sends each value to three nodes: 6 * 3 = 18 messages. With
-- write-invalidate (--set algorithm=write_invalidate) node 0 owns the page and writes without
-- messages. Only the three reads need 3 messages each, 9 in total.

return scenario {
  nodes = 4,
  run = memory[param("algorithm", "write_update")] {},
  links = { latency = "1ms" },
  workload = programs {
    [0] = { write(0, 1), write(0, 2), write(0, 3), write(0, 4), write(0, 5), write(0, 6) },
    [1] = { wait("10ms"), read(0) },
    [2] = { wait("10ms"), read(0) },
    [3] = { wait("10ms"), read(0) },
  },
}
