use "../spec/failure-detection.spec"
use "../spec/timing.spec"

/// Heartbeats with timeouts that adapt: a node suspects whoever has been silent for too many of its own beats, and waits longer
/// for a peer each time that it was wrong about it. Epochs tell a peer that has come back from one that was only slow.
///
/// Here nothing is known about the speed of nodes and messages. Then the detector is complete, and not accurate in any sense.
/// `failure-detector-timed.spec` adds what accuracy takes.
model FailureDetector
  cites "06-软件架构理论体系-分布式系统理论", "§3.1"
  cites "Day 49: 高级分布式系统语义分析", "故障检测安全"
  cites "Chandra & Toueg, Unreliable Failure Detectors for Reliable Distributed Systems, JACM 1996", "§9.1", "figure 10"
  cites "Aguilera, Chen & Toueg, Failure Detection and Consensus in the Crash-Recovery Model, 2000", "§3"

param Nodes = 2
/// Beats of silence that a peer is allowed at first, and at most. The paper has no limit, and so none on how long a crash goes
/// unnoticed.
param Timeout = 1
param Longest = 2
param Crashes = 1
param Recovers = True
/// Of heartbeats that are sent again and again, some arrive.
param FairLinks = True
/// On each link.
param InFlight = 1
assume Timeout ≤ Longest

type Epoch = 0..Crashes
/// From whom, to whom.
type Link = (Node, Node)

message Heartbeat { epoch: Epoch } from Node to Node

network unordered capacity InFlight each overflow drop

process Node as n[1..Nodes] {
  /// How often it has come back.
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

  /// Tasks 1 and 2, with each tick of its own clock.
  procedure pulse() {
    broadcast Heartbeat { epoch }
    for q in Node where q ≠ self {
      if silence[q] < timeout[q] { silence[q] += 1 } else { insert q into suspects }
      insert (self, q) into unheard
    }
  }

  /// Task 3.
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

/// Links on which nothing has arrived since the last heartbeat left.
ghost unheard: Set<Link> = {}

satisfies FailureDetection with {
  Process = Node,
  crashed = Node ∖ up(Node),
  suspects = { p: p.suspects for p in Node }
} except StrongAccuracy because "a node that is slow looks like one that has crashed"

satisfies Asynchrony with {
  Link = Link,
  busy = unheard,
  unreliable = { (p, q) for p in Node, q in Node where ¬up(p) ∨ ¬up(q) }
}

/// To suspect a node that has crashed was no mistake: its next crash is noticed as soon.
step invariant OnlyMistakesCount: ∀ p, q ∈ Node:
  p.timeout[q] > old(p.timeout[q]) → q ∈ old(p.suspects) ∧ p.epochs[q] = old(p.epochs[q])
step invariant EpochsGrow: ∀ p ∈ up(Node), q ∈ Node: p.epochs[q] ≥ old(p.epochs[q])

fair weak Node.beat, heal
fair strong deliver Heartbeat when FairLinks for each from, to

reachable Adapted: ∃ p, q ∈ Node: p.timeout[q] = Longest
reachable SeenBack: Recovers → ∃ p, q ∈ Node: p.epochs[q] > 0

check default { } checks StrongCompleteness, ArrivesAtLast, OnlyMistakesCount, Adapted, SeenBack, deadlock expect holds
/// A heartbeat from before a crash comes after a later one.
check overtaken { InFlight = 2, Longest = 1, duplication.total = 1 } checks EpochsGrow expect holds
check inaccurate { Crashes = 0 } checks EventualWeakAccuracy expect violates EventualWeakAccuracy
check unfair { Crashes = 0, FairLinks = False } checks ArrivesAtLast expect violates ArrivesAtLast
