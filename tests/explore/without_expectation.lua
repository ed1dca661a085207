-- Does a search say what it leaves out of the summary of a run? This memory reads only zeros.
-- explore | 0 | no expectation +coherent, linearizable, sequentially_consistent$
-- explore | 0 | not checked, because no algorithm promises them; .* expect = \{ NAME = "holds" \}
-- explore --set coherent=any | 0 | no expectation +linearizable, sequentially_consistent$
-- explore --set coherent=holds | 1 | coherent +violated
-- explore --set answer=WRITE_UNCERTAIN | 0 | given up +in some runs, .* is WRITE_UNCERTAIN$
local answer, coherent = param("answer", "WRITE_DONE"), param("coherent", "")

local sink = algorithm {
  name = "sink", provides = "memory",
  on_request = {
    READ = function(me, m) me:indicate("READ_DONE", m) end,
    WRITE = function(me, m) me:indicate(answer, m) end,
  },
}

return scenario {
  nodes = 2, objects = 1, run = sink {},
  workload = memory_clients { think = "1ms", accesses = 2, writes = "50%" },
  expect = { coherent = coherent ~= "" and coherent or nil },
}
