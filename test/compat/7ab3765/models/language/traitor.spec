model Traitor
message Order { attack: Bool } from General to General
network set
process General as g[0..2] ordered {
  durable order: Option<Bool> = None
  action command when self = g0 ∧ order = None { order := Some(True); broadcast Order { attack: True } }
  on Order from who_ when who_ = g0 ∧ order = None { order := Some(msg.attack) }
}
fault byzantine { who: {g0} }
invariant Agree: ∀ p, q ∈ correct(General): p.order ≠ None ∧ q.order ≠ None → p.order = q.order
terminal when True
check default { } expect violates Agree
