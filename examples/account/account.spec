/// An account that locks after several wrong passwords in a row.
model Account

param Limit = 3

state misses: 0..Limit = 0
state locked: Bool = False

// The answer to a login. While the action is disabled, the system must answer with the initial value.
ghost answer: Locked | Welcome | Denied = Locked

action login(correct in Bool) when not locked {
  misses := if correct then 0 else misses + 1
  locked := misses = Limit
  answer := if correct then Welcome else Denied
}
action unlock when locked { misses := 0; locked := False }

invariant LocksAtLimit: locked = (misses = Limit)
invariant WelcomeResets: answer = Welcome => misses = 0
// Must hold for every step. `old` reads the state before it.
step invariant NoOtherReset: misses < old(misses) => answer = Welcome or old(locked)
reachable LockedOut: locked

check default { } expect holds
