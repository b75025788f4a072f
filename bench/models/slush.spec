/// Slush, the simplest protocol of the Avalanche family: a node adopts the colour of a sample of its peers. Translated
/// from the PlusCal algorithm by Andrew Helwer (MIT licence), with its one set of message records and its program counters.
/// A node stands for both of its processes.
model Slush
  cites "Slush.tla", "tlaplus/Examples, specifications/SlushProtocol"

param Nodes = 3
param Iterations = 1
param SampleSize = 2
param FlipThreshold = 2
type Node = symmetric n[1..Nodes]
type Colour = Red | Blue
type Kind = Query | Reply | Termination
type Msg = { kind: Kind, src: Node, dst: Option<Node>, colour: Option<Colour> }
type QueryLabel = ReplyLoop | Wait | Respond | QueryDone
type LoopLabel = RequireColour | Execute | QuerySample | Tally | Terminate | LoopDone
type ClientLabel = RequestLoop | Assign | ClientDone

state picked: Map<Node, Option<Colour>> = { n: None for n in Node }
state msgs: Set<Msg, Nodes * SampleSize> = {}
state sample: Map<Node, Set<Node>> = { n: {} for n in Node }
state iteration: Map<Node, 0..Iterations> = { n: 0 for n in Node }
state queryPc: Map<Node, QueryLabel> = { n: ReplyLoop for n in Node }
state loopPc: Map<Node, LoopLabel> = { n: RequireColour for n in Node }
state clientPc: ClientLabel = RequestLoop

define queries(n: Node) = { m for m in msgs where m.kind = Query ∧ m.dst = Some(n) }
define replies(n: Node) = { m for m in msgs where m.kind = Reply ∧ m.dst = Some(n) }
define terminated = msgs = { { kind: Termination, src: n, dst: None, colour: None } for n in Node }

action replyLoop(n in Node) when queryPc[n] = ReplyLoop { queryPc[n] := if ¬terminated then Wait else QueryDone }
action waitForQuery(n in Node) when queryPc[n] = Wait ∧ (queries(n) ≠ {} ∨ terminated) {
  queryPc[n] := if terminated then ReplyLoop else Respond
}
action respond(n in Node) when queryPc[n] = Respond {
  pick m in queries(n)
  let colour = if picked[n] = None then m.colour else picked[n]
  picked[n] := colour
  msgs := (msgs ∖ {m}) ∪ {{ kind: Reply, src: n, dst: Some(m.src), colour: colour }}
  queryPc[n] := ReplyLoop
}

action requireColour(n in Node) when loopPc[n] = RequireColour ∧ picked[n] ≠ None { loopPc[n] := Execute }
action execute(n in Node) when loopPc[n] = Execute {
  loopPc[n] := if iteration[n] < Iterations then QuerySample else Terminate
}
action querySample(n in Node, peers in subsets(Node ∖ {n})) when loopPc[n] = QuerySample ∧ len(peers) = SampleSize {
  sample[n] := peers
  msgs := msgs ∪ { { kind: Query, src: n, dst: Some(p), colour: picked[n] } for p in peers }
  loopPc[n] := Tally
}
action tally(n in Node) when loopPc[n] = Tally ∧ ∀ p ∈ sample[n]: ∃ m ∈ replies(n): m.src = p {
  let red = len({ m for m in replies(n) where m.src ∈ sample[n] ∧ m.colour = Some(Red) })
  let blue = len({ m for m in replies(n) where m.src ∈ sample[n] ∧ m.colour = Some(Blue) })
  if red ≥ FlipThreshold { picked[n] := Some(Red) } else if blue ≥ FlipThreshold { picked[n] := Some(Blue) }
  msgs := msgs ∖ { m for m in msgs where m.kind = Reply ∧ m.src ∈ sample[n] ∧ m.dst = Some(n) }
  sample[n] := {}
  iteration[n] += 1
  loopPc[n] := Execute
}
action terminate(n in Node) when loopPc[n] = Terminate {
  msgs := msgs ∪ {{ kind: Termination, src: n, dst: None, colour: None }}
  loopPc[n] := LoopDone
}

action requestLoop when clientPc = RequestLoop {
  clientPc := if ∃ n ∈ Node: picked[n] = None then Assign else ClientDone
}
action assign(n in Node, colour in Colour) when clientPc = Assign {
  if picked[n] = None { picked[n] := Some(colour) }
  clientPc := RequestLoop
}
action terminating when clientPc = ClientDone ∧ ∀ n ∈ Node: queryPc[n] = QueryDone ∧ loopPc[n] = LoopDone { }

invariant TypeInvariant: ∀ m ∈ msgs:
  if m.kind = Termination then m.dst = None ∧ m.colour = None else m.dst ≠ None ∧ m.colour ≠ None

check default { } expect holds, states 274678, transitions 1621541
