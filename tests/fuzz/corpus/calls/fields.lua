-- Does dasim survive random operations on fields with random types?
local function any_type(depth, is_in_list)
  local kind = math.random(depth > 2 and 5 or 10)
  if kind <= 5 then return ({ 0, nobody, false, one_of("x", "y"), ms })[kind] end
  if kind <= 7 and not is_in_list then return list(math.random(3), any_type(depth + 1, true)) end
  if kind <= 8 then return per_node(any_type(depth + 1, is_in_list)) end
  return { a = any_type(depth + 1, is_in_list), b = kind == 9 and any_type(3) or nil }
end

local function handle(me, m)
  local values = { 0, 1, 2, -1, 1 << 40, true, "x", "M", "a", "b", ms, nobody, {}, { {} }, { 1 },
    { a = 1 }, { { a = {} } }, function() return true end }
  local fields = { me, me.a, me.b, me.held, me.kept, m }
  local function pick(from) return from[me:random(#from)] end
  local function argument() return pick(pick { values, fields }) end
  local operations = {
    tostring, pairs, table.sort, table.remove, table.insert, table.concat,
    function(field, key) return field[key] end,
    function(field, key, value) field[key] = value end,
    function(field, other) return field == other, field <= other end,
    function(field, ...) return field[pick { "add", "find" }](field, ...) end,
    function(field, ...) return field[pick { "remove", "sub", "count" }](field, ...) end,
    function(...) return me[pick { "send", "note", "random" }](me, ...) end,
    function(field) me:send(1, "M", { a = field }) end,
  }
  for _ = 1, 100 do
    local arguments = { pick(fields), argument(), argument() }
    local _, result = pcall(pick(operations), table.unpack(arguments, 1, me:random(3)))
    if type(result) == "userdata" or type(result) == "table" then table.insert(fields, result) end
  end
end

local common = any_type(0)
return scenario {
  nodes = 3, duration = "1s", events = 4,
  run = algorithm {
    name = "fields", messages = { M = { a = common, b = any_type(0) } },
    state = { a = common, b = any_type(0), held = list(2, "M") }, stable = { kept = any_type(0) },
    on_boot = handle, on_message = { M = handle },
  } {},
}
