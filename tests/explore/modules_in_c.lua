-- A search cannot see what a handler in C does with times. Its requests have 136 bytes.
-- explore | 0 | ^  assumed: the C code of modules_in_c does nothing else at times and ages
-- explore --set when=1 | 2 | if its clock shows 377 ns, it does something else than long after
-- explore --set when=2 | 2 | if a stored time of 0 means never, test that first
-- explore --set when=3 | 2 | if its clock shows 40.0 ms, it does something else
-- explore --set when=4 | 1 | node 0 receives PROPOSAL value=8
-- explore --set when=5 | 2 | depends on the time since the start of the run
-- explore --set when=6 | 2 | depends on the time since the start of the run
-- explore --set when=7 | 2 | start of the run: a handler in C fails with the late clock of a search
return scenario {
  nodes = 3, run = consensus.modules_in_c { when = param("when", 0) }, duration = "1s",
  links = { latency = uniform("1ms", "50ms") },
  faults = {
    at("1ms", request(1, "PROPOSE", { value = 7 }), request(2, "PROPOSE", { value = 8 })),
  },
  expect = { agreement = "holds", validity = "holds", termination = "any" },
}
