-- What does the same exchange cost by pipe, socket, shared memory and distributed shared memory?
--
-- One process sends ten questions and another one answers, 8 bytes in each direction; --set by=NAME
-- selects the way. Each send and receive starts with 1 us for the system call (for shared memory:
-- of the semaphore).
--
-- Processes on the same node need no network. Between two nodes a message takes 1 ms. A datagram is
-- one message. A frame of a stream is also acknowledged, but the processes do not wait for that.
-- Distributed shared memory moves pages: each write invalidates the copy of the reader, and the
-- next read fetches the page again. The reader checks its copy every 100 us, mostly without a
-- result.

local by = param("by", "pipe", "pipe, unix, shared_memory, stream, datagram, dsm")
local rounds = param("rounds", 10, "number of questions")

local function call(p) p:sleep("1us") end -- the system call
local function encode(number) return string.format("%8d", number) end

-- The two processes. `send` and `receive` hide the way in which they communicate.
local function ask(p, send, receive)
  local start = p:now()
  for i = 1, rounds do
    call(p) send(encode(i))
    call(p) assert(receive() == encode(10 * i))
  end
  p:note(rounds .. " answers in " .. tostring(p:now() - start))
end

local function answer(p, send, receive)
  for _ = 1, rounds do
    call(p)
    local question = tonumber(receive())
    call(p) send(encode(10 * question))
  end
end

local function over(p, input, output)
  return function(text) p:write(output, text) end, function() return p:read(input, 8) end
end

local ways = {}

function ways.pipe()
  return { channel.pipe {} }, {
    process(0, function(p)
      local r1, w1 = p:pipe()
      local r2, w2 = p:pipe()
      p:fork(function(c) answer(c, over(c, r1, w2)) end)
      ask(p, over(p, r2, w1))
    end),
  }
end

function ways.unix()
  return { channel.socket { transport = transport.sliding_window {} } }, {
    process(0, function(p)
      local a, b = p:socketpair("stream")
      p:fork(function(c) answer(c, over(c, b, b)) end)
      ask(p, over(p, a, a))
    end),
  }
end

function ways.stream()
  return { channel.socket { transport = transport.sliding_window {} } }, {
    process(1, function(p)
      local s = p:socket("internet", "stream")
      p:bind(s, 7)
      p:listen(s)
      local c = p:accept(s)
      answer(p, over(p, c, c))
    end),
    process(2, function(p)
      local s = p:socket("internet", "stream")
      p:sleep("1ms")
      p:connect(s, 1, 7)
      ask(p, over(p, s, s))
    end),
  }
end

function ways.datagram()
  return { channel.socket { transport = transport.sliding_window {} } }, {
    process(1, function(p)
      local s = p:socket("internet", "datagram")
      p:bind(s, 7)
      answer(p, function(text) p:send_to(s, 2, 8, text) end, function() return p:read(s) end)
    end),
    process(2, function(p)
      local s = p:socket("internet", "datagram")
      p:bind(s, 8)
      p:sleep("1ms")
      ask(p, function(text) p:send_to(s, 1, 7, text) end, function() return p:read(s) end)
    end),
  }
end

-- Word 0 contains the question, word 1 the answer. Two semaphores announce them.
function ways.shared_memory()
  local function endpoint(p, own, other)
    local m = p:attach("line", "rw")
    local sent, received = p:semaphore("line " .. own, 0), p:semaphore("line " .. other, 0)
    return function(text) p:write(m, own, tonumber(text)) p:post(sent) end,
           function() p:wait(received) return encode(p:read(m, other)) end
  end
  return { channel.shared_memory {} }, {
    process(0, function(p) ask(p, endpoint(p, 0, 1)) end),
    process(0, function(p) answer(p, endpoint(p, 1, 0)) end),
  }
end

-- The same two words in distributed shared memory. Each node checks for a new value every 100 us.
function ways.dsm()
  local function endpoint(p, own, other)
    local last = 0
    return function(text) p:write(own, tonumber(text)) end, function()
      local value
      repeat
        p:sleep("100us")
        value = p:read(other)
      until value ~= last
      last = value
      return encode(value)
    end
  end
  return { memory.write_invalidate {} }, {
    process(1, function(p) answer(p, endpoint(p, 1, 0)) end),
    process(2, function(p) ask(p, endpoint(p, 0, 1)) end),
  }
end

assert(ways[by], "by must be pipe, unix, shared_memory, stream, datagram or dsm")
local run, processes = ways[by]()

return scenario {
  nodes = 3, objects = 2, children = 1,
  run = run,
  processes = processes,
  preempt   = false,
}
