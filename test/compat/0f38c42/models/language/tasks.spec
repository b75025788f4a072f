model Tasks
process Worker as w[1..2] {
  volatile items: 0..2 = 0
  task work {
    step fetch when items = 0 { items := 2 }
    step process { items -= 1; if items > 0 { goto process } }
    step report { }                      // and then the task is done
  }
}
invariant Fetched: ∀ w ∈ Worker: w at process → w.items > 0
terminal when ∀ w ∈ Worker: w at done
