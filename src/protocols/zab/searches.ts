/** Zab's named lock-step searches. Each adjusts `small`: two servers, one epoch, one transaction, a restart and a loss. */
import type { Protocol } from "lockstep";
import type { State } from "./types.ts";

type Constraint = (state: State, name: string) => boolean | "edge";

/**
 * Limits the leader oracle, whose arbitrary choices make up most of the state space. Each of `epochs` lists a leader
 * and then the servers that may follow it, once some server has accepted the leader of the previous epoch. Every server
 * must also satisfy `constraints`.
 */
const scenario =
  (epochs: readonly string[], ...constraints: readonly Constraint[]): Protocol["within"] =>
  (states) => {
    const servers: readonly [string, State][] = [...states];
    const latest = Math.max(0, ...servers.map(([, { currentEpoch }]) => currentEpoch));
    const allowed = epochs.slice(0, latest + 1).map((names) => names.split(" "));
    const mayFollow: Constraint = ({ leader }, name) =>
      !leader || allowed.some((names) => names[0] === leader && names.includes(name));
    const results = servers.flatMap(([name, state]) => [mayFollow, ...constraints].map((one) => one(state, name)));
    return !results.includes(false) && (results.includes("edge") ? "edge" : true);
  };

/** s1 does not give up once it has started an epoch. */
const s1Stays: Constraint = ({ leader, acceptedEpoch }, name) => name !== "s1" || acceptedEpoch === 0 || !!leader;

const noTransactions: Constraint = ({ history }) => history.length === 0;

const oneTransactionPerEpoch: Constraint = ({ history }) => history.every(({ counter }) => counter === 1) || "edge";

/** The search ends where the leader of `epoch` has selected its initial history. */
const until =
  (epoch: number): Constraint =>
  ({ currentEpoch }) =>
    currentEpoch < epoch || "edge";

/** Only s1 proposes or stores a transaction, and it does not lead the second epoch. */
const s1IsCutOff: Constraint = ({ history, phase, acceptedEpoch }, name) =>
  name === "s1" ? acceptedEpoch !== 2 : history.length === 0 && phase !== "Broadcast";

const noFaults = { "restart.total": 0, "loss.total": 0 };
/** Servers leave an epoch by restarting. That leads to the same states as giving up, and is cheaper to compare. */
const epochsOf = (MaxElections: number, restarts: number) => ({ ...noFaults, MaxElections, "restart.total": restarts });

/** The `losses` configuration of the other searches has two servers, and its only claim is about heartbeats. */
const withServers = (Servers: number, set: Protocol["set"], config = "epochs") => ({
  config,
  set: { Servers, Heartbeats: true, MaxElections: 1, ...set },
});

export const searches: Protocol["searches"] = {
  small: {},
  /** A follower loses a proposal or a commit, notices it from the next proposal or a heartbeat, and rejoins. */
  gaps: {
    set: { MaxLog: 2, InFlight: 2, MaxHeartbeats: 1, MaxGivingUp: 1, "restart.total": 0 },
    within: scenario(["s1 s2"], s1Stays),
  },
  /** A heartbeat comes from a rival leader, or from the same leader in its next epoch. */
  heartbeats: { set: { ...epochsOf(2, 1), MaxHeartbeats: 1 }, within: scenario(["s1 s2", "s2"], noTransactions) },
  /** A leader starts a second epoch while messages of its first are in flight, and its counter restarts. */
  "stale-messages": {
    set: { ...epochsOf(2, 2), MaxLog: 2, InFlight: 2 },
    within: scenario(["s1 s2"], oneTransactionPerEpoch),
  },
  /** The former follower leads the second epoch, and must prefer the longer history of the same epoch. */
  "longer-history": { set: epochsOf(2, 2), within: scenario(["s1 s2", "s2 s1"], until(2)) },
  /** A follower joins in any phase, lags behind, or is sent a commit for a proposal that it lost. */
  "three-servers": {
    ...withServers(3, { MaxLog: 2, "restart.total": 0, "loss.total": 1 }, "steady"),
    within: scenario(["s1 s2 s3"], s1Stays),
  },
  /** A server that missed the first epoch leads the second. It inherits or drops the first leader's transaction. */
  "two-epochs": { ...withServers(3, epochsOf(2, 2)), within: scenario(["s1 s2", "s3 s2"], s1Stays) },
  /** The third leader must prefer the history of the later epoch to a longer one. */
  "three-epochs": {
    ...withServers(3, epochsOf(3, 3)),
    within: scenario(["s1 s2", "s3 s2 s1", "s1 s3"], s1IsCutOff, until(3)),
  },
  /** Half of the servers are not a quorum, and the followers acknowledge different prefixes of two commands. */
  "four-servers": { ...withServers(4, { MaxLog: 2, Values: 2, ...noFaults }), within: scenario(["s1 s2 s3"], s1Stays) },
  /** Three of five are a quorum, and the second leader receives different promises and histories in either order. */
  "five-servers": {
    ...withServers(5, epochsOf(2, 1)),
    within: scenario(["s1 s2 s3", "s4 s3 s5"], s1Stays, until(2)),
  },
};
