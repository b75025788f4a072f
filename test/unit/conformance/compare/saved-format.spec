model Opt
type V = 1..2
message Put { v: Option<V>, s: Set<V> } from C to S
network unordered capacity 1
process C as c { durable k: 0..2 = 0
  action go when k < 2 { k += 1; send Put { v: None, s: {1, 2} } to srv } }
process S as srv { durable n: 0..2 = 0
  on Put { n += 1 } }
terminal when True
