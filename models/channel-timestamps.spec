/// Replay protection without a handshake, as in Kerberos. A request carries the client's time, a nonce and the server's
/// name under a MAC. The server accepts it if the time is close to its own and the request is not in its replay cache.
/// It evicts a request once its time is too old to be accepted anyway.
///
/// The cache is in memory. After a restart, the server therefore refuses every request that it may have accepted before.
model ChannelTimestamps
  cites "RFC 4120: The Kerberos Network Authentication Service (V5)", "§3.2.3"
  cites "Day 49: 高级分布式系统语义分析", "网络安全保护"

param Servers = 2
/// How far the client's clock may be from the servers' clock.
param Skew = 1
/// False: a restarted server accepts requests at once.
param WaitsAfterRestart = True
param MaxTime = 4
param MaxRequests = 2

type Time = 0..MaxTime+Skew
type Nonce = symmetric n[1..MaxRequests]
type Key = key[1..1] ordered
type Stamp = { time: Time, nonce: Nonce }
type Event = { server: Server, time: 0..MaxTime }
type Tag = Mac(key: Key, server: Server, stamp: Stamp)

message Request { stamp: Stamp, tag: Tag } from Client to Server
network set
fault attacker { secrets: Key, hashes: Tag }
fault restart { of: Server, total: 1 }

state now: 0..MaxTime = 0
/// When and for which server the client made each request, and when and where it was executed.
ghost made: Map<Nonce, Option<Event>> = { n: None for n in Nonce }
ghost executed: Map<Nonce, Seq<Event, 2>> = { n: [] for n in Nonce }

action wait bound now < MaxTime { now += 1 }

process Client as client {
  action request(server in Server, time in Time) when abs(time - now) ≤ Skew {
    pick nonce in fresh(Nonce)
    let stamp = { time: time, nonce: nonce }
    made[nonce] := Some({ server: server, time: now })
    send Request { stamp, tag: Mac(key1, server, stamp) } to server
  }
}

process Server as s[1..Servers] {
  volatile cache: Set<Stamp, MaxRequests> = {}
  /// The earliest timestamp that it accepts.
  volatile earliest: 0..MaxTime+Skew+1 = 0

  on Request when msg.tag = Mac(key1, self, msg.stamp) ∧ abs(msg.stamp.time - now) ≤ Skew {
    require msg.stamp.time ≥ earliest ∧ msg.stamp ∉ cache
    cache := { stamp for stamp in cache where stamp.time + Skew ≥ now } ∪ {msg.stamp}
    append { server: self, time: now } to executed[msg.stamp.nonce]
  }

  /// A request that was accepted just before the restart may be stamped as late as `now + Skew`.
  on restart { if WaitsAfterRestart { earliest := now + Skew + 1 } }
}
terminal when True

invariant AtMostOnce: ∀ n ∈ Nonce: len(executed[n]) ≤ 1
/// A server executes only requests that the client made for it, and only recent ones.
invariant Authentic: ∀ n ∈ Nonce: ∀ e ∈ executed[n]: made[n] ≠ None ∧ e.server = made[n].value.server
invariant Recent: ∀ n ∈ Nonce: ∀ e ∈ executed[n]: made[n] ≠ None → e.time ≤ made[n].value.time + 2 * Skew
reachable ServesAfterRestart: ∃ s ∈ Server: s.earliest > 0 ∧ s.cache ≠ {}

check default { } expect holds
check small { Servers = 1, MaxTime = 3 } expect holds
check forgetful { Servers = 1, WaitsAfterRestart = False } checks AtMostOnce expect violates AtMostOnce
