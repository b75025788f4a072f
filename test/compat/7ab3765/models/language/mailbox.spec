use "lockstep/objects/queue"
model Mailbox
history ops: Queue by User with { Value = Bool, Capacity = 1, queue = [True] }
state box: Option<Bool> = Some(True)
process User as u[1..2] {
  action put(letter in Bool) when box = None { invoke ops.enqueue(letter); box := Some(letter); respond ops }
  action take { invoke ops.dequeue(); respond ops with box; box := None }
}
invariant OneQueue: linearizable(ops)
