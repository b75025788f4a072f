/**
 * The client workload. It starts each saga, occasionally cancels one, waits for it to end, and asks every service for
 * its seat. It throws if the responses are inconsistent: an outcome that a service contradicts, or a seat that is sold
 * twice.
 */
import type { Workload } from "lockstep";

const within = 100;
/** The number of status queries after which the client gives up. */
const maxTries = 200;

export const workload: Workload = function* (_trip, { nodes: { Coordinator: sagas = [], Service = [] }, random }) {
  const first = Math.floor(random() * sagas.length);
  const sold = new Set<string>();
  const ends = new Map<string, string>();
  for (const saga of [...sagas.slice(first), ...sagas.slice(0, first)]) {
    for (let tries = 0; !ends.has(saga); tries++) {
      if (tries === maxTries) return undefined;
      yield { to: saga, request: { type: random() < 0.05 ? "abortSaga" : "beginSaga" }, within: within / 2 };
      const answer = yield { to: saga, request: { type: "status" }, within };
      if (["Committed", "Aborted"].includes(answer?.status)) ends.set(answer.from, answer.status);
    }
    const request = { type: "seat", saga };
    for (const to of Service) {
      const answer = yield { to, request, within };
      if (answer?.from !== to || answer.saga !== saga) continue;
      const seat = `seat ${answer.seat} of ${to}`;
      if ((answer.seat === null) !== (ends.get(saga) === "Aborted"))
        throw new Error(`${saga} is ${ends.get(saga)} with ${seat}`);
      if (sold.has(seat)) throw new Error(`${seat} is sold twice`);
      if (answer.seat !== null) sold.add(seat);
    }
  }
  return sagas.map((saga) => `${saga} ${ends.get(saga)}`).join(", ");
};
