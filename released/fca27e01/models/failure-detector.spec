use "../spec/failure-detection.spec"
use "../spec/timing.spec"

/// A heartbeat failure detector with adaptive timeouts. A node suspects a peer that has been silent for too many of its own
/// beats, and increases that peer's timeout after each false suspicion. Epochs distinguish a restarted peer from a slow one.
///
/// This model is fully asynchronous, so the detector is complete but satisfies none of the accuracy properties.
/// `failure-detector-timed.spec` adds the timing assumptions that accuracy needs.
model FailureDetector
  cites "06-软件架构理论体系-分布式系统理论", "§3.1"
  cites "Day 49: 高级分布式系统语义分析", "故障检测安全"
  cites "Chandra & Toueg, Unreliable Failure Detectors for Reliable Distributed Systems, JACM 1996", "§9.1", "figure 10"
  cites "Aguilera, Chen & Toueg, Failure Detection and Consensus in the Crash-Recovery Model, 2000", "§3"

param Nodes = 2
/// The initial and the maximum timeout, in beats. The paper has no
/// maximum, so it places no bound on how long a crash can go undetected.
param Timeout = 1
param Longest = 2
param Crashes = 1
param Recovers = True
/// Fair-lossy links: a heartbeat that is sent infinitely often is eventually delivered.
param FairLinks = True
/// The maximum number of heartbeats in flight on each link.
param InFlight = 1
assume Timeout ≤ Longest

type Epoch = 0..Crashes
/// A link, as (sender, receiver).
type Link = (Node, Node)

message Heartbeat { epoch: Epoch } from Node to Node

network unordered capacity InFlight each overflow drop

process Node as n[1..Nodes] {
  /// The number of times this node has restarted.
  durable epoch: Epoch = 0
  /// Output_p in the paper.
  volatile suspects: Set<Node> = {}
  /// Δ_p in the paper.
  volatile timeout: Map<Node, Timeout..Longest> = { q: Timeout for q in Node }
  volatile silence: Map<Node, 0..Longest> = { q: 0 for q in Node }
  volatile epochs: Map<Node, Epoch> = { q: 0 for q in Node }

  action beat { pulse() }
  on Heartbeat from peer { hear(peer, msg.epoch) }
  on restart { epoch += 1 }

  /// Tasks 1 and 2 of the paper, run on each local clock tick: send heartbeats and check the timeouts.
  procedure pulse() {
    broadcast Heartbeat { epoch }
    for q in Node where q ≠ self {
      if silence[q] < timeout[q] { silence[q] += 1 } else { insert q into suspects }
      insert (self, q) into unheard
    }
  }

  /// Task 3: on a heartbeat, clear the suspicion, and increase the timeout if the suspicion was false.
  procedure hear(q: Node, theirs: Epoch) {
    remove (q, self) from unheard
    if theirs < epochs[q] { return }
    if q ∈ suspects ∧ theirs = epochs[q] { timeout[q] := min(timeout[q] + 1, Longest) }
    remove q from suspects
    silence[q] := 0
    epochs[q] := theirs
  }
}

fault crash { total: Crashes, restart: Recovers }
fault loss
fault duplication { total: 0 }
fault partition { total: 0 }

/// The links on which nothing has arrived since the last heartbeat was sent.
ghost unheard: Set<Link> = {}

satisfies FailureDetection with {
  Process = Node,
  crashed = Node ∖ up(Node),
  suspects = { p: p.suspects for p in Node }
} except StrongAccuracy because "a slow node is indistinguishable from a crashed one"

satisfies Asynchrony with {
  Link = Link,
  busy = unheard,
  unreliable = { (p, q) for p in Node, q in Node where ¬up(p) ∨ ¬up(q) }
}

/// Only a false suspicion increases the timeout. A peer that really crashed keeps its timeout after it restarts.
step invariant OnlyMistakesCount: ∀ p, q ∈ Node:
  p.timeout[q] > old(p.timeout[q]) → q ∈ old(p.suspects) ∧ p.epochs[q] = old(p.epochs[q])
step invariant EpochsGrow: ∀ p ∈ up(Node), q ∈ Node: p.epochs[q] ≥ old(p.epochs[q])

fair weak Node.beat, heal
fair strong deliver Heartbeat when FairLinks for each from, to

reachable Adapted: ∃ p, q ∈ Node: p.timeout[q] = Longest
reachable SeenBack: Recovers → ∃ p, q ∈ Node: p.epochs[q] > 0

check default { InFlight = 2 }
  checks StrongCompleteness, ArrivesAtLast, OnlyMistakesCount, Adapted, SeenBack, deadlock
  expect holds
/// A heartbeat sent before a crash arrives after one sent later.
check overtaken { InFlight = 2, Longest = 1, duplication.total = 1 } checks EpochsGrow expect holds
check inaccurate { Crashes = 0 } checks EventualWeakAccuracy expect violates EventualWeakAccuracy
check unfair { Crashes = 0, FairLinks = False } checks ArrivesAtLast expect violates ArrivesAtLast
/// Like `default`, but with one message in flight per link, for a quick search.
check small { } checks StrongCompleteness, ArrivesAtLast, OnlyMistakesCount, Adapted, SeenBack, deadlock expect holds
