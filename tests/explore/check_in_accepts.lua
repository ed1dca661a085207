-- A module in C goes on after a failed assertion, so its `accepts` can still refuse the message.
-- explore | 1 | failed in accepts of node 0: !is_late
return scenario { nodes = 2, run = application.check_in_accepts {}, duration = "1s" }
