model Liar
message Order { attack: Bool } from General to General
network fifo
process General as g[1..2] {
  durable order: Option<Bool> = None
  on Order when order = None { order := Some(msg.attack) }
}
fault byzantine { atOnce: 1 }
terminal when True
run lie {
  forge Order { attack: True } from g1 to g2
  expect byzantine(g1) ∧ g2.order = Some(True)
}
