/** The sending end of a link (XEP-0198, §4 and §5). It is responsible for progress: if acknowledgements stop, it calls again. */
import { type Item, isAuthentic, isSameSession, type Report, type Signed, signed } from "./packets.ts";
import { drawNonce, keepLink, type NodeTurn, updateConnection } from "./state.ts";

/** The number of frames that may be sent but not acknowledged. */
const windowSize = 8;

export type ReceivedReport = Signed<Report> & { readonly from: string };

export function enqueue(turn: NodeTurn, peer: string, item: Item): void {
  keepLink(turn, peer, { queue: [...turn.state.links[peer]!.queue, item] });
}

/** Sends what the window allows, or opens a session for it. */
export function flush(turn: NodeTurn, peer: string): void {
  const { acked, queue } = turn.state.links[peer]!;
  const { calling, outgoing: session, written } = turn.state.connections[peer]!;
  if (queue.length === 0 || calling !== null) return;
  if (!session) {
    connect(turn, peer);
    return;
  }
  const unsent = queue.slice(written - acked, windowSize);
  if (written === acked) startTimer(turn, peer);
  updateConnection(turn, peer, { written: written + unsent.length });
  for (const [at, item] of unsent.entries())
    turn.send({ type: "Data", to: peer, ...signed({ session, sequence: written + at + 1, item }) });
}

/** Abandons any session, and calls the peer. */
export function connect(turn: NodeTurn, peer: string): void {
  const nonce = drawNonce(turn);
  updateConnection(turn, peer, { calling: nonce, outgoing: null, written: 0 });
  turn.send({ type: "Hello", to: peer, nonce });
  startTimer(turn, peer);
}

/** The answer to a call proves that the peer is there now, and says where to resume. */
export function onResume(turn: NodeTurn, report: ReceivedReport): void {
  const { from, session, frames } = report;
  const isAnswer = session.first === turn.state.connections[from]?.calling;
  if (!isAnswer || session.caller !== turn.me.name || session.called !== from || !isAuthentic(report)) return;
  release(turn, from, frames);
  updateConnection(turn, from, { calling: null, outgoing: session, written: turn.state.links[from]!.acked });
  flush(turn, from);
}

export function onAck(turn: NodeTurn, report: ReceivedReport): void {
  const { from, session, frames } = report;
  if (!isSameSession(turn.state.connections[from]?.outgoing, session) || !isAuthentic(report)) return;
  release(turn, from, frames);
  flush(turn, from);
}

/** Discards the frames that the peer has stored. */
function release(turn: NodeTurn, peer: string, frames: number): void {
  const { acked, queue } = turn.state.links[peer]!;
  if (frames <= acked) return;
  const left = queue.slice(frames - acked);
  keepLink(turn, peer, { acked: frames, queue: left });
  turn.later({ type: "retry", peer, after: left.length > 0 ? "retry" : null });
}

function startTimer({ later }: NodeTurn, peer: string): void {
  later({ type: "retry", peer, after: "retry" });
}
