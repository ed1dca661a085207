-- A search cannot check the tokens of many resources, and says why.
-- explore --set resources=32 | 0 | single_token +holds in all runs
-- explore --set resources=33 | 3 | follows the tokens or pages of at most 32 resources
return scenario {
  nodes = 2, resources = param("resources", 1), run = mutex.naimi_trehel {},
  workload = lock_clients { hold = "1ms", entries = 1, pick = 0 },
}
