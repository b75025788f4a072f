# A name that two things could have is an error or a warning. Nothing is chosen silently.

# Without a synchronous network, `round` is the model's own action, and that is what is fair.

-- ends.spec --
model Ends
state x: 0..2 = 0
action round when x < 2 { x += 1 }
fair weak round
property Ends: ◇ x = 2
terminal when x = 2
--

$ check ends.spec
| ✓ Ends holds  3 states · 3 transitions · depth 3 · 0.0 s · P(missed) < 1e-9
exit 0

-- clocks.spec --
model Clocks
state x: 0..2 = 0
process P as p { volatile timer t: 0..3 }
action tick when x < 2 { x += 1 }
fair weak tick
terminal when True
--

$ check clocks.spec
! clocks.spec:4:1 error[duplicate-name] `tick` is a step of the environment already: the model has timers
!   4 │ action tick when x < 2 { x += 1 }
!     │ ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
!   hint     give the action another name, so that `fair`, `taken` and the cards
!            can tell them apart
exit 150

-- crashes.spec --
model Crashes
process Server as s[1..2] { durable x: 0..2 = 0  action restart when x < 2 { x += 1 } }
fault crash { total: 0 }
fair weak restart
terminal when True
--

$ check crashes.spec
! crashes.spec:2:50 error[duplicate-name] `restart` is a step of the environment already: the model has `fault crash`
!   2 │ … as s[1..2] { durable x: 0..2 = 0  action restart when x < 2 { x += 1 } }
!     │                                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
!   hint     give the action another name, so that `fair`, `taken` and the cards
!            can tell them apart
exit 150

-- twice.spec --
model Twice
process Work as w[1..2] { durable x: 0..2 = 0  action go when x < 2 { x += 1 } }
state y: 0..1 = 0
action Work when y = 0 { y := 1 }
fair weak Work
invariant deadlock: y < 2
terminal when True
--

$ check twice.spec
| ✓ Twice holds  18 states · 34 transitions · depth 6 · 0.0 s · P(missed) < 1e-9
| twice.spec:4:8 warning[deprecated] `fair` means the process `Work`, and an action has its name, which is deprecated
|   4 │ action Work when y = 0 { y := 1 }
|     │        ^^^^
|   hint     choose another name. `fmt --write` rewrites it
| twice.spec:6:11 warning[deprecated] a property is called `deadlock`, like the absence of deadlocks in `--only` and `checks`, which is deprecated
|   6 │ invariant deadlock: y < 2
|     │           ^^^^^^^^
|   hint     choose another name. `fmt --write` rewrites it
exit 0
