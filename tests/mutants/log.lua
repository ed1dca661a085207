-- Is a planted bug in a replicated log found? The clients of a memory above it judge its answers.
--
-- Nodes crash and pause, and the network is partitioned, again and again. With faults = false,
-- `--chaos` can choose the faults.
local verdicts = { linearizable = "any", every_access_completed = "any" }
local checked = param("property", "linearizable")
verdicts[checked] = param("verdict", "violated")
-- Two leaders in a term need two candidates at nearly the same time.
local spread = checked == "one_leader_per_term" and "8ms" or "30ms"
local faults = param("faults", true)

return scenario {
  nodes = 3,
  run = memory.replicated {
    log = log[param("algorithm", "raft")] {
      timeout = "30ms", spread = spread, heartbeat = "10ms", repeat_every = "50ms",
      capacity = faults and 10000 or 1000, -- a sync copies the whole log if a crash can undo writes
    },
  },
  links = { latency = exponential("1ms") },
  workload = memory_clients {
    think = exponential("5ms"), accesses = faults and 1000 or 100,
    writes = param("writes", "40%"),
  },
  faults = faults and {
    chaos {
      crash = { every = exponential("50ms"), down = "5ms" },
      partition = { every = exponential("200ms"), lasts = "70ms" },
      pause = { every = exponential("100ms"), down = "50ms" },
    },
  } or {},
  expect = verdicts,
  settle = "2s",
}
