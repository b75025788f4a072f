/** Checks PySyncObj, through adapter.py, against the permissive Raft model with low acknowledgements. */
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { program } from "lockstep";

const adapters = join(dirname(fileURLToPath(import.meta.resolve("lockstep/package.json"))), "adapters/python");
// Debian's package is installed for Debian's Python. The library iterates over sets, so their order is fixed.
const adapter = program(`env "PYTHONPATH=${adapters}" PYTHONHASHSEED=0 /usr/bin/python3 -B adapter.py`);

/** The model's v1 is the empty entry that a new leader appends. Clients send the other values. */
const command = (n) => (n === 1 ? "" : `put ${n}`);

const inputs = ({ parameters: { Values, Heartbeats } }) =>
  [
    { type: "timeout" },
    ...Array.from({ length: Values - 1 }, (_, at) => ({ type: "clientRequest", value: command(at + 2) })),
    ...(Heartbeats ? [{ type: "heartbeat" }] : []),
  ].map((input) => ({ ...input, from: "client" }));

/** Bounds a search to these candidates: the first in term 1, the second in term 2, and so on. */
const candidates =
  (...names) =>
  (states) =>
    [...states].every(([name, { role, currentTerm }]) => role === "Follower" || name === names[currentTerm - 1]);

export default {
  model: "tcp.spec",
  // The library counts its votes, and does not record who gave them.
  processes: { Server: { ...adapter, inputs, uncompared: ["votesGranted"] } },
  grow: ["MaxTerm", "MaxLog", "Values", "MaxElections", "InFlight"],
  sequences: [
    // A new leader appends an empty entry, which no client has requested.
    ["RequestVoteResponse:", "clientRequest", "appendEntries+"],
    // The library sends to all peers at once, and the model to one at a time.
    ["timeout:", "timeout", "requestVote+"],
    ["heartbeat:", "appendEntries+"],
  ],
  partialDesign: true,
  values: { Value: command },
  set: { InFlight: 2, Heartbeats: false, MaxElections: 1, "restart.total": 0 },
  searches: {
    small: { set: { "restart.total": 1 }, within: candidates("s1") },
    // The network has room for several requests to one follower.
    batches: {
      set: { Servers: 2, InFlight: 4, MaxLog: 3, Values: 2, Heartbeats: true, "loss.total": 1 },
      within: candidates("s1"),
    },
  },
  runs: { Values: 2, Heartbeats: true, "restart.total": 1 },
};
