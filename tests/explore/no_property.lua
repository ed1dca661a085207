-- A search that checks no property names those that fit the operations.
-- explore | 0 | no property checked +.promises. or .expect. can name agreement, termination
-- explore | 0 | assertions +none fails in any run
-- explore --set promise=agreement | 1 | agreement +violated
-- explore --set promise=every_request_answered | 3 | every_request_answered +not checked
local promise = param("promise", "none")
local commit = algorithm {
  name = "commit", promises = promise ~= "none" and { promise } or nil,
  requests = { BEGIN = {} }, indications = { DECIDED = { commit = false } },
  on_request = { BEGIN = function(me) me:indicate("DECIDED", { commit = me.id == 0 }) end },
}

return scenario { nodes = 2, run = commit {}, duration = "1s",
  faults = { at("1ms", request(0, "BEGIN"), request(1, "BEGIN")) } }
