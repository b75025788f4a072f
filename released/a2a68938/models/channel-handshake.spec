/// The handshake and the frames of `check cluster` (docs/internals/cluster-runtime.md), against an attacker who replays,
/// reflects and redirects. A process is one end of one connection. Both ends prove that they have the key with a MAC
/// over their role and both nonces. Each frame then has a MAC over the same, its position and its content.
///
/// All nodes share the key, so the handshake does not say which node answers. The first frame names both nodes, and
/// `Prefix` shows that the attacker cannot change it. A connection that is refused would be closed; here it stays
/// open, which only gives the attacker more attempts.
model ChannelHandshake
  cites "Dolev & Yao, On the Security of Public Key Protocols, 1983"
  cites "Lowe, A Hierarchy of Authentication Specifications, CSFW 1997", "§2.4"

param Ends = 3
param Frames = 2

type Key = key[1..1] ordered
type Random = symmetric r[1..Ends]
/// `Invented` is the attacker's own nonce.
type Nonce = Drawn(value: Random) | Invented
type Role = Caller | Called
type Proof = ProofMac(key: Key, role: Role, first: Nonce, second: Nonce)
type Tag = FrameMac(key: Key, role: Role, first: Nonce, second: Nonce, position: 0..Frames, content: Bool)

/// Messages are broadcast, because the attacker decides which ends are connected.
message Hello { nonce: Nonce } from End to End
message Challenge { nonce: Nonce, proof: Proof } from End to End
message Response { proof: Proof } from End to End
message Frame { content: Bool, tag: Tag } from End to End
network set
fault attacker { secrets: {Key, Nonce}, hashes: {Proof, Tag}, knows: {Invented} }

define opposite(role: Role) = if role = Caller then Called else Caller

process End as e[1..Ends] {
  durable phase: Unused | Waiting | Proved = Unused
  durable role: Role = Caller
  /// The nonces of the caller and of the called end.
  durable first: Nonce = Invented
  durable second: Nonce = Invented
  durable written: Seq<Bool, Frames> = []
  durable read: Seq<Bool, Frames> = []

  define proofOf(prover: Role) = ProofMac(key1, prover, first, second)
  define tagOf(writer: Role, position: Int, content: Bool) = FrameMac(key1, writer, first, second, position, content)

  action call when phase = Unused {
    pick random in fresh(Random)
    phase := Waiting
    first := Drawn(random)
    broadcast Hello { nonce: first }
  }
  on Hello when phase = Unused {
    pick random in fresh(Random)
    phase := Waiting
    role := Called
    first := msg.nonce
    second := Drawn(random)
    broadcast Challenge { nonce: second, proof: proofOf(Called) }
  }
  on Challenge when phase = Waiting ∧ role = Caller {
    second := msg.nonce
    require msg.proof = proofOf(Called)
    phase := Proved
    broadcast Response { proof: proofOf(Caller) }
  }
  on Response when phase = Waiting ∧ role = Called ∧ msg.proof = proofOf(Caller) { phase := Proved }

  action write(content in Bool) when phase = Proved ∧ len(written) < Frames {
    append content to written
    broadcast Frame { content, tag: tagOf(role, len(written), content) }
  }
  on Frame when phase = Proved ∧ len(read) < Frames ∧ msg.tag = tagOf(opposite(role), len(read) + 1, msg.content) {
    append msg.content to read
  }
}
terminal when True

define partners(e: End) = {
  p
  for p in End
  where p.phase ≠ Unused ∧ p.role ≠ e.role ∧ (p.first, p.second) = (e.first, e.second)
}
define proved = { e for e in End where e.phase = Proved }

invariant Agreement: ∀ e ∈ proved: partners(e) ≠ {}
/// Agreement is injective: one run of the other end opens one connection.
invariant NoReplay: ∀ a, b ∈ proved: partners(a) ∩ partners(b) ≠ {} → a = b
invariant Prefix: ∀ e ∈ proved: ∀ p ∈ partners(e): e.read = p.written[1..len(e.read)]
invariant KeyIsSecret: ¬known(key1)
reachable Connected: ∃ e ∈ proved: e.role = Called ∧ len(e.read) = Frames

check default { } expect holds
check small { Ends = 2, Frames = 1 } expect holds
/// An end that has the key can open a connection.
check insider { Ends = 2, Frames = 1, attacker.knows = {Invented, key1} } checks Agreement expect violates Agreement
check twoConnections { Ends = 4, Frames = 1 } expect holds
