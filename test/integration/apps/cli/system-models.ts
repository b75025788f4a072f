/** A model for the tests of the code that `types` and `new` generate for a `system`. */

/** It has members, a name that two processes share, an urgent action, a timer, and faults with and without a budget. */
export const pool = `model Pool
type Job = symmetric j[1..2]
state done: Set<Job> = {}
state tries: Map<Job, 0..1> = { j: 0 for j in Job }
process Worker as w[1..2] {
  volatile held: Option<Job> = None
  action take(job in Job) when held = None { held := Some(job) }
  action reset { held := None }
}
process Boss as boss {
  durable open: Bool = False
  durable timer lease: 0..2
  action reset(class in Bool) { open := class }
  urgent action close when open { open := False }
}
fault crash { of: Worker, total: 1 }
fault pause { total: 0 }
`;
