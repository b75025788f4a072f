/// One key of a store with three members. Each member answers as if there were only one copy.
model Register

param Values = 2
/// How often in a run a member is paused, and how often one is killed.
param Faults = 0

state value: 0..Values = 0
/// The answer to `read`.
ghost seen: 0..Values = 0
/// The answer to `swap`.
ghost swapped: Bool = False

process Member as m[1..3] {
  action read { seen := value }
  action write(next in 1..Values) { value := next }
  action swap(expected in 0..Values, next in 1..Values) when value = expected {
    value := next
    swapped := True
  }
}

fault pause { atOnce: 1, total: Faults }
fault crash { atOnce: 1, total: Faults }
