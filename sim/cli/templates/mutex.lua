-- Does a token that moves around a ring keep two clients apart?
--< algorithm
local function pass_on(me) me:send((me.id + 1) % me.nodes, "TOKEN") end

local new_name = algorithm {
  name = "new_name", title = "a token moves around a ring", provides = "mutex",
  promises = { "every_request_granted", "mutual_exclusion" }, -- dasim checks them in every run
  assumes = { "reliable", "no_duplicates", "no_crash" },

  messages = { TOKEN = "your turn" },        -- the text is for the HTML page
  state = { wants = false, inside = false }, -- what a node remembers, with the first values

  -- Every node starts here. Node 0 creates the token.
  on_boot = function(me, recovering) if me.id == 0 and not recovering then pass_on(me) end end,

  -- The client of this node requests the resource, or releases it.
  on_request = {
    ACQUIRE = function(me) me.wants = true end,
    RELEASE = function(me) me.inside = false; pass_on(me) end,
  },

  -- The token arrives: use it, or pass it on.
  on_message = {
    TOKEN = function(me)
      me:check(not me.inside, "there is only one token")
      if me.wants then
        me.wants, me.inside = false, true
        me:indicate("GRANTED")
      else
        pass_on(me)
      end
    end,
  },
}

--> algorithm
return scenario {
  nodes = 5,
  run = new_name {},
  links = { latency = "1ms" },
  workload = lock_clients { think = exponential("20ms"), hold = "2ms", entries = 100 },
}
