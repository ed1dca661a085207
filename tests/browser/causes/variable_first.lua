-- The reason of a property begins with the name of a variable.
property("same", "both are equal", function() return "n is 3 but N is 4" end)
return scenario { nodes = 2, run = mutex.coordinator {}, workload = lock_clients { entries = 1 } }
