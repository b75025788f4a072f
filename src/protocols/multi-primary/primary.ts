/**
 * A primary. It accepts writes without coordination (Terry et al., §5) and pulls writes from the other primaries
 * (Petersen et al., §2).
 */
import { type Process, rules, type Turn } from "lockstep";
import { idOf, type Request } from "./database.ts";
import type { Primary } from "./model.ts";
import { beyond, emptyLog, extended, type Vector, type Write, type WriteLog, writesOf } from "./write-log.ts";

export interface State {
  readonly log: WriteLog;
  readonly vector: Vector;
}

export interface News {
  readonly writes: readonly Write[];
  readonly vector: Vector;
}

export interface Answer {
  readonly type: "tentative" | "stable";
  readonly sequence: number;
  readonly result: unknown;
}

type Message = { readonly type: "Pull"; readonly vector: Vector } | (News & { readonly type: "News" });

/** Overrides the model's inputs and messages, because writes carry requests here but not in the model. */
type Names = Omit<Primary, "inputs" | "sends"> & { readonly inputs: never; readonly sends: never };

interface Own {
  readonly state: State;
  /** The writes are stored in arrival order. */
  readonly disk: News;
  readonly inputs:
    | Message
    | (Omit<Request, "client"> & { readonly type: "request" })
    | { readonly type: "pull"; readonly peer: string };
  readonly sends: (Message | Answer) & { readonly to: string };
}

type Turning = Turn<Names, Own>;

export const primary: Process<Names, Own> = {
  recover(disk, { nodes }) {
    const { writes = [], vector = Object.fromEntries(nodes.Primary.map((name) => [name, 0])) } = disk;
    return { log: extended(emptyLog, writes, vector), vector };
  },

  step: rules<Names, Own>({
    /** A read that needs a stable result is ordered in the log, like a write. */
    request(turn, { type: _, from: client, ...fields }) {
      const { log, vector } = turn.state;
      const { name: origin, nodes, parameters } = turn.me;
      // A request without a sequence number is no retry. It gets one that no client and no other primary uses.
      const sequence = fields.sequence ?? -1 - vector[origin]! * nodes.Primary.length - nodes.Primary.indexOf(origin);
      const request = { client, ...fields, sequence };
      if (request.kind === "get" && !parameters.Waits) {
        const result = log.full.values.get(request.key, null);
        return turn.send({ type: "tentative", to: client, sequence: request.sequence, result });
      }
      if (!log.full.results.has(idOf(request))) {
        const time = vector[origin]! + 1;
        record(turn, [{ time, origin, request }], { ...vector, [origin]: time });
      }
      answer(turn, request);
    },

    pull(turn, { peer }) {
      turn.send({ type: "Pull", to: peer, vector: turn.state.vector });
      turn.later({ type: "pull", peer, after: "antiEntropy" });
    },

    /** An advanced clock is sent even without new writes, because it can make other writes stable. */
    Pull({ state: { log, vector }, send }, theirs) {
      if (isAhead(vector, theirs.vector))
        send({ type: "News", to: theirs.from, writes: beyond(theirs.vector, writesOf(log)), vector });
    },

    News(turn, theirs) {
      const { log, vector } = turn.state;
      if (!isAhead(theirs.vector, vector)) return;
      const joined = Object.fromEntries(
        Object.entries(vector).map(([name, time]) => [name, Math.max(time, theirs.vector[name]!)]),
      );
      // Advance this primary's clock, so that its next write is ordered after everything it has seen.
      record(turn, beyond(vector, theirs.writes), { ...joined, [turn.me.name]: Math.max(...Object.values(joined)) });
      for (const { origin, request } of turn.state.log.stable.slice(log.stable.length))
        if (origin === turn.me.name) answer(turn, request);
    },

    start: begin,
    restart: begin,
  }),
};

const isAhead = (vector: Vector, other: Vector): boolean =>
  Object.entries(vector).some(([name, time]) => time > other[name]!);

/** Persists the writes and the vector atomically, because peers never resend a write that the vector covers. */
function record(turn: Turning, writes: readonly Write[], vector: Vector): void {
  turn.update({ log: extended(turn.state.log, writes, vector), vector });
  turn.store({ vector });
  turn.append({ writes });
}

/** Replies to a client and says whether the result may still change (Terry et al., §6). */
function answer({ state: { log }, me, send }: Turning, request: Request): void {
  const id = idOf(request);
  const type = log.committed.results.has(id) ? "stable" : "tentative";
  if (type === "stable" || !me.parameters.Waits)
    send({ type, to: request.client, sequence: request.sequence, result: log.full.results.get(id) });
}

function begin(turn: Turning): void {
  for (const peer of turn.me.peers) turn.later({ type: "pull", peer, after: 0 });
}
