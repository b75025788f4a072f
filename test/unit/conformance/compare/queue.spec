/// A worker takes one task at a time; the others wait in its queue.
model Queue

param Tasks = 2

message Task { number: 1..Tasks } from Boss to Worker
network fifo capacity Tasks

process Boss as boss {
  durable given: 0..Tasks = 0
  action give when given < Tasks { given += 1; send Task { number: given } to worker }
}

process Worker as worker {
  durable task: Option<1..Tasks> = None
  durable finished: 0..Tasks = 0
  on Task when task = None { task := Some(msg.number) }
  action finish when task ≠ None { finished := task.value; task := None }
}

fault loss { total: 0 }
terminal when True
