model Processes
process Server as s[1..2] {             // members s1 and s2
  durable  term: 0..1 = 0               // survives a crash
  volatile role: Idle | Busy = Idle     // starts anew after one
  shared   load: 0..1 = 0               // others may read and change it
  action work(peer in Server) when role = Idle ∧ peer.load = 0 { role := Busy; peer.load := 1; term := 1 }
}
process Monitor as monitor {            // a single process: the member is called monitor
  durable alarms: 0..1 = 0
  action look(s in Server) when s.load = 1 ∧ alarms = 0 { alarms := 1 }
}
invariant Loaded: monitor.alarms = 1 → ∃ s ∈ Server: s.load = 1
terminal when monitor.alarms = 1
