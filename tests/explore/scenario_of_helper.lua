-- The only `scenario { ... }` of the file is not the one that runs.
-- explore | 1 | The same as a scenario
local a = algorithm {
  name = "a", messages = { A = "a", B = "b" }, state = { has_b = false },
  on_boot = function(me) if me.id == 0 then me:send(1, "A") me:send(1, "B") end end,
  on_message = {
    A = function(me) me:check(not me.has_b, "order") end,
    B = function(me) me.has_b = true end,
  },
}
local function helper(t) return scenario(t) end
if param("big", false) then return scenario { nodes = 3, run = a {}, duration = "1s" } end
return helper { nodes = 2, run = a {}, duration = "1s" }
