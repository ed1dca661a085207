-- A writer waits in the middle of its write. Another one can take the room that the reader makes.
-- explore | 1 | the record was torn
-- explore --set size=60000 | 0 | every_process_ends +holds in all runs
local size = param("size", 70000)

local function big(p)
  p:mkfifo("log")
  p:write(p:open("log", "w"), ("a"):rep(size))
end

local function small(p)
  p:mkfifo("log")
  local w = p:open("log", "w")
  p:sleep(exponential("20us"))
  p:write(w, "c")
end

local function reader(p)
  p:mkfifo("log")
  local r, text = p:open("log", "rw"), ""
  while #text < size + 1 do text = text .. p:read(r, 65536) end
  assert(not text:find("aca", 1, true), "the record was torn")
end

return scenario {
  nodes = 1, run = channel.pipe {},
  processes = { process(0, { name = "big" }, big), process(0, { name = "small" }, small),
                process(0, { name = "reader" }, reader) },
}
