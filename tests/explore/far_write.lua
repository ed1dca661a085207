-- A search checks the bytes far before a state only at its end.
-- explore | 3 | a module writes far before the start of its state
return scenario { nodes = 7, run = application.writes_far_before_nodes {}, duration = "1s" }
