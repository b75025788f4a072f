model Example
process Node as n[1..3] { durable x: 0..1 = 0 action flip { x := 1 - x } }
type Term    = 0..5                                  // integers, both ends included
type Role    = Follower | Candidate | Leader         // a variant: one of these cases
type Reply   = Granted(term: Term) | Refused         // cases may carry values
type Entry   = { term: Term, value: Value }          // a record
type Pair    = (Term, Bool)                          // a tuple; its parts are .0 and .1
type Perhaps = Option<Value>                         // None or Some(v)
type Votes   = Set<Node>
type Log     = Seq<Entry, 3>                         // at most 3 entries, counted from 1
type Stock   = Bag<Value, 4>                         // at most 4 in all
type Clock   = Map<Node, Term>                       // total: every node has a term
type Value   = symmetric v[1..2]                     // v1, v2: interchangeable
type Colour  = symmetric { red, green }
type Level   = level[0..2] ordered                   // level0 < level1 < level2
