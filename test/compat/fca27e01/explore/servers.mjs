// Systems with PostgreSQL. Each fails with one of the ways to break a connection that format 4 added.
import { postgres } from "lockstep";

const db = await postgres();
const failsWith = (fault, error) => ({
  stores: { db },
  env: { DATABASE_URL: db.url },
  nodes: { a: ({ load }) => load("./queries.mjs").attempt() },
  faults: { [fault]: 1 },
  atEnd: ({ a }) => !error.test(a),
});

export const closedHandshake = failsWith("fail", /handshake.*terminated unexpectedly/);
export const resetHandshake = failsWith("fail", /handshake.*ECONNRESET/);
export const closedRequest = failsWith("fail", /request.*terminated unexpectedly/);
export const closedAnswer = failsWith("fail", /answer.*terminated unexpectedly/);
export const stoppingServer = failsWith("outage", /shutting down/);
