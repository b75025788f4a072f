/** Checks etcd's Raft library, through the program that build.sh builds, against the permissive Raft model. */
import { program } from "lockstep";
import { mapping } from "./run.map.mjs";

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
  model: import.meta.resolve("lockstep/models/raft-permissive.spec"),
  // The library does not expose the votes that a candidate has received.
  processes: { Server: { ...program("./etcd-node"), inputs, uncompared: ["votesGranted"] } },
  grow: mapping.grow,
  sequences: mapping.sequences,
  partialDesign: true,
  values: { Value: command },
  // A server sends to both of its peers in one step.
  set: { InFlight: 2, Heartbeats: false },
  searches: {
    small: { set: { MaxElections: 1, "restart.total": 1 }, within: candidates("s1") },
    // The model is too large to search in full here too, but `partialDesign` applies only to a narrowed search.
    elections: { unchecked: "all" },
    commands: { set: { MaxElections: 1, MaxLog: 2, Values: 2, Heartbeats: true }, within: candidates("s1") },
    "second-leader": { set: { MaxLog: 2 }, within: candidates("s1", "s2") },
    "five-servers": { set: { Servers: 5, InFlight: 4, MaxElections: 1 }, within: candidates("s1") },
    // With room for only one broadcast, a follower never has two requests in flight, so they are never reordered.
    reordering: {
      set: { Servers: 2, InFlight: 3, MaxElections: 1, MaxLog: 2, Values: 2, Heartbeats: true, "loss.total": 0 },
      within: candidates("s1"),
    },
  },
  // For `simulate`. The sizes in `grow` take care of themselves, but inputs and faults must be switched on.
  runs: { Values: 2, Heartbeats: true, "restart.total": 1 },
};
