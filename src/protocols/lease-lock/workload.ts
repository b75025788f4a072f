/**
 * An application that uses the storage as a counter: it acquires the lock, reads, writes the sum and releases the lock.
 * It starts over after any failure. The counter is linearizable only if no write happens between a holder's read and
 * its write.
 */
import type { Ask, Client } from "lockstep";

interface Message {
  readonly type: string;
  readonly token?: number | undefined;
  readonly sequence?: number;
  readonly value?: number;
}

type Asking<Result> = Generator<Ask, Result | undefined, (Message & { readonly from: string }) | undefined>;

const maxTries = 200;
const within = 500;
/** In a simulation, the work occasionally takes longer than a lease term. */
const longWork = 1500;

export function* workload({ kind, value }: { kind: string; value: number }, client: Client): Asking<unknown> {
  const { operation: sequence, nodes, random } = client;
  const randomClient = () => nodes.Client![Math.floor(random() * nodes.Client!.length)]!;
  let to = randomClient();
  for (let tries = 0; tries < maxTries; tries++) {
    let answer = yield { to, request: { type: "acquire" }, within };
    const isWaiting = answer?.type === "waiting";
    while (answer && (answer.type !== "acquired" || answer.from !== to)) answer = yield { within };
    if (!answer) {
      if (!isWaiting) to = randomClient();
      continue;
    }
    const request = { type: "access", token: answer.token, sequence };
    let done = yield* call(to, request, "read");
    let fits = true;
    if (done && kind === "add") {
      if (client.isSimulated && random() < 0.1) yield { within: longWork };
      // An earlier release stored any value.
      const count = typeof done.value === "number" ? done.value : 0;
      fits = Number.isFinite(count + value);
      if (fits) done = yield* call(to, { ...request, value: count + value }, "written");
    }
    yield* call(to, { type: "release", token: answer.token }, "lost");
    if (done) return kind === "add" ? fits : done.value;
  }
  return undefined;
}

function* call(to: string, request: Message, wanted: string): Asking<Message> {
  for (let answer = yield { to, request, within }; answer; answer = yield { within }) {
    if (answer.token !== request.token) continue;
    if (answer.type === wanted && answer.sequence === request.sequence) return answer;
    if (answer.type === "lost") break;
  }
  return undefined;
}
