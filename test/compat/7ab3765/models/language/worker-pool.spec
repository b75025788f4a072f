model WorkerPool
param Jobs = 3
message Job from Main to Worker
message Result from Worker to Main
network unordered capacity 0  // no buffer: received in the step that sends it
process Main as main {
  durable given: 0..Jobs = 0
  durable results: 0..Jobs = 0
  action give(worker in Worker) when given < Jobs { given += 1; send Job to worker }
  on Result when given = Jobs { results += 1 }
}
process Worker as w[1..2] {
  durable busy: Bool = False
  on Job when ¬busy { busy := True }
  action finish when busy { busy := False; send Result to main }
}
fair weak model  // somebody goes on as long as anybody can
property AllCollected: ◇ main.results = Jobs
terminal when main.results = Jobs
check default { } expect deadlocks
check enough { Jobs = 2 } expect holds
