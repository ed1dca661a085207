-- What does a whole run cost if its handlers do almost nothing?
return scenario {
  nodes = 100,
  run = application.phold {},
  links = { latency = exponential("1ms") },
  duration = "50s",
}
