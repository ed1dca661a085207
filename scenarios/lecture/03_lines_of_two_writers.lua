-- Two processes write lines to the same pipe. Do the lines stay whole?
--
-- Yes, if a line has at most PIPE_BUF bytes (4096 here): such a write enters the pipe as a whole,
-- or it waits. A longer write (--set size=10000) fills the free space and waits for more. Meanwhile
-- the other process can write, so the reader finds letters `b` in the middle of a line of `a`. The
-- POSIX standard guarantees only 512 bytes; with that limit (--set posix=true) lines of 4096 bytes
-- are torn, too.

local size = param("size", 4096, "bytes in a line")
local posix = param("posix", false, "PIPE_BUF is 512, the minimum of the standard")
local lines = 20

return scenario {
  nodes = 1,
  run = channel.pipe { posix = posix },
  processes = {
    process(0, { name = "reader" }, function(p)
      local r, w = p:pipe()
      for _, letter in ipairs { "a", "b" } do
        p:fork({ name = "writer " .. letter }, function(c)
          local line = string.rep(letter, size)
          for _ = 1, lines do c:write(w, line) end
        end)
      end
      p:close(w)
      local letter, bytes, torn = "a", { a = 0, b = 0 }, 0 -- `bytes`: read so far, of each writer
      repeat
        local text, start = p:read(r, 4096), 1
        while start <= #text do
          local current = text:sub(start, start)
          local stop = text:find(current == "a" and "b" or "a", start, true) or #text + 1
          if current ~= letter and bytes[letter] % size ~= 0 then
            torn = torn + 1 -- the other writer is in the middle of a line
          end
          bytes[current] = bytes[current] + stop - start
          letter, start = current, stop
        end
        p:sleep("1ms")
      until text == ""
      p:note(2 * lines .. " lines of " .. size .. " bytes: " ..
        (torn == 0 and "all whole" or "torn in " .. torn .. " places"))
    end),
  },
  preempt   = false,
}
