-- A timer for the end of time does not make a node depend on the time since the start.
-- explore | 2 | a timer lasts for more than a century
return scenario { nodes = 1, run = application.endless_timer {}, duration = "1s" }
