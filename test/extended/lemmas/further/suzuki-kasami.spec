/// Suzuki and Kasami's mutual exclusion. Nodes broadcast numbered requests, and the token records the last request of
/// each node that was served. The network may duplicate the token, so each handover has a serial number.
model SuzukiKasami
  cites "markyuen/tlaplus-to-ivy", "ivy/suzuki_kasami.ivy"

param Nodes = 3
param MaxRequest = 1
param MaxSerial = 4
assume MaxSerial ≥ 1

type Counts = Map<Node, 0..MaxRequest>

message Request { number: 0..MaxRequest } from Node to Node
message Token { serial: 0..MaxSerial, served: Counts } from Node to Node
network set

state firstHolder: Node in Node

process Node as n[1..Nodes] {
  durable phase: Idle | Waiting | Critical = Idle
  durable hasToken: Bool = self = firstHolder
  durable serial: 0..MaxSerial = if self = firstHolder then 1 else 0
  durable requested: Counts = { p: 0 for p in Node }
  durable served: Counts = { p: 0 for p in Node }
  define isPending(p: Node) = requested[p] = served[p] + 1

  action ask when phase = Idle bound hasToken ∨ requested[self] < MaxRequest {
    phase := Waiting
    if ¬hasToken {
      requested[self] += 1
      broadcast Request { number: requested[self] }
    }
  }
  on Request from peer bound serial < MaxSerial {
    requested[peer] := max(requested[peer], msg.number)
    if hasToken ∧ phase = Idle ∧ isPending(peer) { handOver(peer) }
  }
  on Token when msg.serial > serial {
    hasToken := True
    serial := msg.serial
    served := msg.served
  }
  action enter when phase = Waiting ∧ hasToken { phase := Critical }
  action leave when phase = Critical bound serial < MaxSerial {
    phase := Idle
    served[self] := requested[self]
    if ∃ p ∈ Node: isPending(p) {
      pick next in Node where isPending(next)
      handOver(next)
    }
  }
  procedure handOver(next: Node) {
    hasToken := False
    send Token { serial: serial + 1, served } to next
  }
}

invariant Exclusive: ∀ p, q ∈ Node: p.phase = Critical ∧ q.phase = Critical → p = q

check default { } checks Exclusive expect holds
