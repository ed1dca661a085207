-- explore | 1 | single_writer_or_readers +violated
-- explore --own-first | 3 | a token or a page only between its messages to itself
-- Node 1 rarely may write the page of node 0, but only between two messages to itself.
return scenario {
  nodes = 2, run = memory.brief_page {},
  workload = programs { [0] = { read(0) }, [1] = { wait("1ms"), read(0) } },
}
