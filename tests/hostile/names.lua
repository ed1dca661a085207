-- Which sentences of dasim quote a name that the scenario has chosen?
local text = param("text", "none")
local all = param("all", true, "also the parts that dasim explore refuses")
local name = text:match("\27.*\n[^#]") or text
local case = text:match("<img.*%(b%)") or text:match("%a+")

if all then
  property("own", name, function() return text end)
  measure("size", name, function() return 1 end)
end

local function locks(first, second)
  return function(p)
    local a, b = p:mutex(first .. name), p:mutex(second .. name)
    p:lock(a)
    p:sleep("1ms")
    p:lock(b)
  end
end

return scenario {
  nodes = 1, run = channel.shared_memory {}, duration = "1s",
  processes = {
    process(0, { name = "a" .. name }, locks("a", "b")),
    process(0, { name = "b" .. name }, locks("b", "a")),
    process(0, { name = "c" .. name }, function(p) p:write(p:attach(name, "rw"), 0, 1) end),
    process(0, { name = "d" .. name }, function(p)
      p:write(p:attach(name, "rw"), 0, 2)
      local monitor = p:monitor("m" .. name)
      p:enter(monitor)
      p:wait(monitor, name)
    end),
  },
  faults = all and { at("500ms", kill("c" .. name)) } or nil,
  reach = all and { [case] = function() return true end } or nil,
}
