-- Two components have a message ACK, and a rule of a scenario counts both.
-- explore --faults "loss 1" | 1 | app:ACK from node 1 to node 0 is lost
local link = algorithm {
  name = "link", provides = "plink", requests = { TX = {} }, indications = { RX = {} },
  messages = { DATA = {}, ACK = {} },
  on_request = { TX = function(me) me:send(1, "DATA") end },
  on_message = { DATA = function(me) me:send(0, "ACK") me:indicate("RX") end,
    ACK = function() end },
}
local app = algorithm {
  name = "app", provides = "bank", uses = { "plink" }, requests = { PAY = {} },
  messages = { ACK = {} }, state = { paid = false, acked = false },
  on_request = { PAY = function(me) me:request("plink", "TX") end },
  on_indication = { RX = function(me) me.paid = true me:send(0, "ACK") end },
  on_message = { ACK = function(me) me.acked = true end },
}
property("told", "the payer learns of a payment", function(run)
  if run.nodes[1].paid and not run.nodes[0].acked then return "node 0 does not know" end
end)
return scenario {
  nodes = 2, run = app { plink = link {} }, duration = "100ms",
  faults = { at("1ms", request(0, "PAY")) },
}
