/** The inputs and the named searches of lock-step. */
import type { NodeContext, Protocol } from "lockstep";

const request = (sequence: number, user: string | null, operation: object) => ({
  from: "client",
  client: "c1",
  sequence,
  user,
  ...operation,
});
const permit = (allowed: boolean) => ({ type: "permit", subject: "u1", allowed });
const put = { type: "put", key: "k1", value: "v1" };
const cas = { type: "cas", key: "k1", expected: null, value: "v1" };

/** The model lets request n be the n-th entry of the log, and lets it be retried later. */
const requests = [
  request(1, null, permit(true)),
  request(1, null, put),
  request(2, null, permit(false)),
  request(2, "u1", permit(false)),
  request(2, "u1", cas),
  request(3, "u1", put),
  request(3, null, cas),
  ...[{ of: "setting", key: "k1" }, { of: "members" }, { of: "audit", count: 1 }].map((query) => ({
    type: "read",
    from: "client",
    sequence: 4,
    query,
  })),
];

export const serverInputs = ({ peers, parameters }: NodeContext) => [
  ...["timeout", "apply", "takeSnapshot", "sweep", "ping"].map((type) => ({ type, from: "client" })),
  ...peers.flatMap((peer) => [
    { type: "requestVote", from: "client", peer },
    { type: "appendEntries", from: "client", follower: peer },
  ]),
  ...(parameters.Requests ? requests : []),
];

export const searches: Protocol["searches"] = {
  small: {},
};
