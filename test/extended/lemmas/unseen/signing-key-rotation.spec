// An issuer publishes a new signing key, and uses it once every gateway has it.
// The old key is retired after its sessions end, so no live session is rejected.
model SigningKeyRotation
param Gateways = 2
param Users = 1
param Keys = 2
assume Gateways >= 1 and Users >= 1 and Keys >= 1
type Key = 1..Keys
type User = symmetric user[1..Users]
message Publish { key: Key } from Issuer to Gateway
message Loaded from Gateway to Issuer
message Retire { key: Key } from Issuer to Gateway
network unordered capacity 2 * Gateways overflow block

process Issuer as issuer {
  durable current: Key = 1
  durable phase: Steady | Publishing | Expiring = Steady
  durable ready: Set<Gateway, Gateways> = {}
  durable session: Map<User, Option<Key>> = { u: None for u in User }
  action login(u in User) { session[u] := Some(current) }
  action expire(u in User) when session[u] is Some { session[u] := None }
  action publish when phase = Steady and current < Keys {
    phase := Publishing
    ready := {}
    broadcast Publish { key: current + 1 }
  }
  on Loaded from g { insert g into ready }
  action activate when phase = Publishing and ready = Gateway {
    current += 1
    phase := Expiring
  }
  action retire when phase = Expiring and (forall u in User: session[u] != Some(current - 1)) {
    broadcast Retire { key: current - 1 }
    phase := Steady
  }
}

process Gateway as gateway[1..Gateways] {
  durable trusted: Set<Key, Keys> = {1}
  on Publish { insert msg.key into trusted; reply Loaded }
  on Retire { remove msg.key from trusted }
}

invariant SessionsWork: forall u in User, g in Gateway:
  issuer.session[u] is Some => issuer.session[u].value in g.trusted
