-- A module in C draws a large number only for a late message, or its `accepts` compares two times.
-- A few runs in a thousand fail, so neither search may be a proof.
-- explore | 3 | assertions +inconclusive
-- explore --set compares=1 | 3 | only some ages were tried
return scenario { nodes = 2, run = application.late_answer { compares = param("compares", 0) },
  links = { latency = uniform("1ms", "6ms") }, duration = "1s" }
