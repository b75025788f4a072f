model State
state token: 1..2 = 1                   // one value
state light: Bool in {True, False}      // any value of a set: several initial states
state other: 1..2 in 1..2
initially other ≠ token                 // and only those where this holds
ghost passes: 0..1 = 0                  // remembered for properties only
action pass when token ≠ other {
  token := other
  passes += 1
}
terminal when token = other
invariant Once: passes = 1 → token = other
