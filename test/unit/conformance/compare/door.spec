/// A lock that opens for the answer to its current challenge. The attacker's own nonce is n0.
model Door
param Nonces = 2
type Key = key[1..1] ordered
type Nonce = n[0..Nonces] ordered
type Tag = Mac(key: Key, nonce: Nonce)
message Challenge { nonce: Nonce } from Lock to Owner
message Response { tag: Tag } from Owner to Lock
network unordered capacity 2 overflow bound
fault attacker { secrets: {Key, Nonce}, hashes: {Tag}, knows: {n0} }

process Lock as lock {
  durable pending: Option<Nonce> = None
  action challenge when pending = None {
    pick nonce in fresh(Nonce)
    pending := Some(nonce)
    send Challenge { nonce } to owner
  }
  on Response { if pending ≠ None ∧ msg.tag = Mac(key1, pending.value) { pending := None } }
}
process Owner as owner { on Challenge { reply Response { tag: Mac(key1, msg.nonce) } } }
terminal when True
