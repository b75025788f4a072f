/// Benchmark: one ledger of Apache BookKeeper, with symmetric bookies and clients on a lossy FIFO network. One client
/// writes the ledger, and the other may recover it. `ReadsFence` and `FloorAtFragment` each fix a defect of recovery.
model Ledger
  cites "Vanlightly, BookKeeper replication protocol", "2021"

param Bookies = 3
/// The number of bookies that receive an entry, and the number that must acknowledge it.
param WriteQuorum = 3
param AckQuorum = 2
param Entries = 1
/// The number of times that a bookie can be replaced.
param Changes = 1
param InFlight = 9
/// Whether a read during recovery also fences the bookie.
param ReadsFence = True
/// Whether recovery starts no earlier than the last fragment.
param FloorAtFragment = True
assume AckQuorum ≤ WriteQuorum ∧ WriteQuorum ≤ Bookies

type Id = 1..Entries
type Position = 0..Entries
/// The bookies that store the entries from `first` up to the next fragment.
type Fragment = { first: 1..Entries+1, ensemble: Set<Bookie> }
type Status = Absent | Open | Recovering | Closed
type Phase = Idle | Writing | Fencing | Reading | WritingBack | Done

message Add { id: Id, confirmed: Position, recovery: Bool } from Client to Bookie
message Added { id: Id, ok: Bool } from Bookie to Client
message Fence from Client to Bookie
message Fenced { confirmed: Position } from Bookie to Client
message Read { id: 1..Entries+1 } from Client to Bookie
message ReadResult { id: 1..Entries+1, found: Bool } from Bookie to Client
network fifo capacity InFlight overflow bound

// The metadata store is linearizable, so each compare-and-set is one step.
state status: Status = Absent
state version: 0..Changes+4 = 0
state fragments: Seq<Fragment, Changes + 1> = []
state lastEntry: Position = 0
state changes: 0..Changes = 0

define fragmentOf(chain: Seq<Fragment, Changes + 1>, id: Int) = last([f for f ∈ chain where f.first ≤ id])

process Bookie as b[1..Bookies] {
  durable stored: Set<Id> = {}
  durable fenced: Bool = False
  durable confirmed: Position = 0

  on Add {
    if fenced ∧ ¬msg.recovery {
      reply Added { id: msg.id, ok: False }
    } else {
      insert msg.id into stored
      confirmed := max(confirmed, msg.confirmed)
      reply Added { id: msg.id, ok: True }
    }
  }
  on Fence {
    fenced := True
    reply Fenced { confirmed }
  }
  on Read {
    if ReadsFence { fenced := True }
    reply ReadResult { id: msg.id, found: msg.id ∈ stored }
  }
}

process Client as c[1..2] {
  durable phase: Phase = Idle
  durable seen: 0..Changes+4 = 0
  durable chain: Seq<Fragment, Changes + 1> = []
  durable pushed: Position = 0
  durable confirmed: Position = 0
  durable acks: Map<Id, Set<Bookie>> = { i: {} for i ∈ Id }
  durable answered: Set<Bookie> = {}
  durable missing: Set<Bookie> = {}
  ghost promised: Position = 0

  define ensemble = last(chain).ensemble
  define recovering = phase ∈ {Fencing, Reading, WritingBack}
  /// Whether the group includes a bookie of every ack quorum.
  define covers(group: Set<Bookie>) = len(group) > WriteQuorum - AckQuorum

  // Writing
  action create(chosen ∈ subsets(Bookie)) when status = Absent ∧ len(chosen) = WriteQuorum {
    chain := [{ first: 1, ensemble: chosen }]
    fragments := chain
    status := Open
    version += 1
    seen := version
    phase := Writing
  }
  action write when phase = Writing ∧ pushed < Entries {
    pushed += 1
    send Add { id: pushed, confirmed, recovery: False } to ensemble
  }
  on Added from bookie {
    if phase ∈ {Writing, Reading, WritingBack} ∧ bookie ∈ ensemble {
      if ¬msg.ok {
        phase := Done
      } else if msg.id > confirmed {
        insert bookie into acks[msg.id]
        for i ∈ confirmed+1..pushed {
          if i = confirmed + 1 ∧ len(acks[i]) ≥ AckQuorum { confirmed := i; acks[i] := {} }
        }
        if phase = Writing { promised := confirmed }
      }
    }
  }

  /// A write has timed out. The bookie is replaced, starting at the first entry that is not confirmed.
  action replaceBookie(slow ∈ Bookie, spare ∈ Bookie)
      when phase ∈ {Writing, WritingBack}
        ∧ slow ∈ ensemble
        ∧ spare ∉ ensemble
        ∧ (∃ i ∈ confirmed+1..pushed: slow ∉ acks[i])
      bound changes < Changes {
    changes += 1
    let next = { first: confirmed + 1, ensemble: ensemble ∖ {slow} ∪ {spare} }
    assert last(chain).first ≤ next.first, "fragments are in order"
    chain := if last(chain).first = next.first then chain[..len(chain)-1] + [next] else chain + [next]
    if phase = Writing {
      if seen ≠ version { phase := Done; return }
      fragments := chain
      version += 1
      seen := version
    }
    for i ∈ confirmed+1..pushed {
      remove slow from acks[i]
      send Add { id: i, confirmed, recovery: recovering } to spare
    }
  }
  action close when phase = Writing {
    if seen = version { seal() }
    phase := Done
  }
  procedure seal() {
    status := Closed
    lastEntry := confirmed
    fragments := chain
    version += 1
  }

  // Recovery
  action recover when phase = Idle ∧ status ∈ {Open, Recovering} {
    status := Recovering
    version += 1
    seen := version
    chain := fragments
    phase := Fencing
    confirmed := if FloorAtFragment then last(chain).first - 1 else 0
    send Fence to ensemble
  }
  on Fenced from bookie {
    if phase = Fencing {
      insert bookie into answered
      confirmed := max(confirmed, msg.confirmed)
      if covers(answered) {
        answered := {}
        pushed := confirmed
        phase := Reading
        readNext()
      }
    }
  }
  procedure readNext() {
    missing := {}
    send Read { id: pushed + 1 } to fragmentOf(chain, pushed + 1).ensemble
  }
  on ReadResult from bookie {
    if phase = Reading ∧ msg.id = pushed + 1 {
      if msg.found {
        pushed += 1
        send Add { id: pushed, confirmed, recovery: True } to ensemble
        readNext()
      } else {
        insert bookie into missing
        if covers(missing) { missing := {}; phase := WritingBack }
      }
    }
  }
  action finishRecovery when phase = WritingBack ∧ confirmed = pushed {
    if seen = version { seal() }
    phase := Done
  }
}

fault loss

/// What a writer has acknowledged is inside the closed ledger.
invariant NothingAcknowledgedIsCut: status = Closed → ∀ c ∈ Client: c.promised ≤ lastEntry
/// Every entry of a closed ledger is on an ack quorum of the bookies that the metadata names.
invariant ClosedIsReplicated:
  status = Closed → ∀ i ∈ 1..lastEntry: count(b ∈ fragmentOf(fragments, i).ensemble where i ∈ b.stored) ≥ AckQuorum
step invariant ClosedIsFinal: old(status) = Closed → status = Closed ∧ lastEntry = old(lastEntry)
reachable RecoveredAll: status = Closed ∧ lastEntry = Entries ∧ ∀ c ∈ Client: c.promised = 0
terminal when True

check default { } expect holds
check unfencedReads { ReadsFence = False } expect violates NothingAcknowledgedIsCut
check spare { Bookies = 4 } expect holds
