-- A link that lets no message pass does so in a search, too.
-- explore --set kind=corrupt | 1 | every_request_granted +violated
-- explore --set kind=burst | 1 | every_request_granted +violated
-- explore --set kind=later | 0 | left out from the links: `burst`
local kinds = {
  corrupt = { corrupt = "100%" },
  burst = { burst = { enter = "100%", leave = "0%", loss = "100%" } },
  later = { burst = { enter = "50%", leave = "0%", loss = "100%" } },
}

return scenario {
  nodes = 2, run = mutex.coordinator {}, workload = lock_clients { hold = "1ms", entries = 1 },
  links = { link(0, 1, kinds[param("kind", "corrupt")]) },
}
