model Loop
process Node as n[1..2] { durable x: 0..1 = 0 action set { x := 1 } }
state last: Option<Node> = None
action visit when last = None { for p in Node { last := Some(p) } }
