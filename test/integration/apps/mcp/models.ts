/** Small correct models in which the tests plant bugs. */
import { readFileSync } from "node:fs";

export const lock = readFileSync("examples/lock/lock.spec", "utf8");

export const peterson = `model Peterson
state flag: Map<0..1, Bool> = { i: False for i in 0..1 }
state turn: 0..1 = 0
process Proc as p[0..1] ordered {
  define me = index(self)
  task loop {
    step raise { flag[me] := True }
    step yield { turn := 1 - me }
    step wait when not flag[1 - me] or turn = me { }
    step critical { flag[me] := False; goto raise }
  }
}
invariant Mutex: not (p0 at critical and p1 at critical)
property Enters: forall q in Proc: q at wait leadsto q at critical
fair weak Proc
`;

export const bank = `model Bank
type Account = symmetric a[1..2]
state balance: Map<Account, 0..6> = { x: 3 for x in Account }
action transfer(src in Account, dst in Account, amount in 1..2) when src != dst and balance[src] >= amount {
  balance[src] -= amount
  balance[dst] += amount
}
invariant Total: sum(balance[x] for x in Account) = 6
`;

export const dedup = `model Dedup
message Put { id: 1..2 } from Client to Server
message Ack { id: 1..2 } from Server to Client
network unordered capacity 3
process Client as client {
  durable acked: 0..2 = 0
  durable busy: Bool = False
  action put when not busy and acked < 2 { busy := True; send Put { id: acked + 1 } to server }
  on Ack { if msg.id > acked { acked := msg.id; busy := False } }
}
process Server as server {
  durable seen: 0..2 = 0
  durable applied: 0..4 = 0
  on Put {
    if msg.id > seen { seen := msg.id; applied += 1 }
    reply Ack { id: msg.id }
  }
}
fault duplication { total: 1 }
fair weak Client, Server
invariant Once: server.applied = server.seen
property Done: eventually always client.acked = 2
terminal when client.acked = 2
`;

export const forks = `model Forks
state held: Map<0..2, Bool> = { i: False for i in 0..2 }
process Phil as p[0..2] ordered {
  durable phase: Thinking | One | Eating = Thinking
  define first = min(index(self), (index(self) + 1) mod 3)
  define second = max(index(self), (index(self) + 1) mod 3)
  action takeFirst when phase = Thinking and not held[first] { held[first] := True; phase := One }
  action takeSecond when phase = One and not held[second] { held[second] := True; phase := Eating }
  action putDown when phase = Eating { held[first] := False; held[second] := False; phase := Thinking }
}
invariant Alone: count(q in Phil where q.phase = Eating) <= 1
`;
