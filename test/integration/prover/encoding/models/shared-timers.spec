/// Timers that another process starts and stops.
model SharedTimers

param N = 2

process Table as t[1..N] {
  shared timer ttl: 0..2
  action expire when expired(ttl) { stop ttl }
}

process Writer as writer {
  action touch(p in Table) { start p.ttl at 1 }
  action keep(p in Table) { stop p.ttl }
}

invariant Short: forall p in Table: p.ttl != Some(2)
