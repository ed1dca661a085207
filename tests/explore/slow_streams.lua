-- No search of so many clients ends in the given time. The result names their Internet streams.
-- explore --time 50ms | 3 | Internet streams \(line 7\) make the search slow
local processes = {}
for i = 1, 12 do
  processes[i] = process(0, function(p)
    -- The ports depend on the order of the processes.
    local s = p:socket("internet", "stream")
    p:listen(s)
    p:close(s)
  end)
end
return scenario { nodes = 1, run = channel.socket { buffer = "2KiB" }, processes = processes }
