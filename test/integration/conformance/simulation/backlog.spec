/// A worker that works off a backlog.
model Backlog

param Items = 3

process Worker as worker {
  volatile done: 0..Items = 0

  action next when done < Items { done += 1 }
}

terminal when worker.done = Items
