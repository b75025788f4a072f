/// A reader asks three servers, of whom one may lie, and believes what two of them say.
model Rumour

message Ask from Reader to Server
message Value { value: 0..1 } from Server to Reader
network unordered capacity 4

process Server as s[1..3] {
  durable value: 0..1 = 1
  on Ask { reply Value { value } }
}
process Reader as reader {
  durable asked: Bool = False
  durable answers: Map<Server, Option<0..1>> = { s: None for s in Server }
  durable believed: Option<0..1> = None

  action ask when ¬asked { asked := True; broadcast Ask }
  on Value from server when answers[server] = None { answers[server] := Some(msg.value) }
  on Value from server when answers[server] ≠ None { }
  action believe(v in 0..1) when believed = None ∧ count(s in Server where answers[s] = Some(v)) ≥ 2 { believed := Some(v) }
}

fault byzantine { of: Server, atOnce: 1 }
invariant NoLie: reader.believed ∈ {None, Some(1)}
reachable Believes: reader.believed ≠ None
terminal when True
