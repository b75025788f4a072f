/** What a cluster limits: the snapshot, with all settings and the audit log. */
import type { Capacity } from "lockstep";
import { finalStore } from "../raft-compaction/capacity.ts";
import { applyChange, type Machine } from "./machine.ts";
import type { Entry } from "./types.ts";

export const capacity: Capacity = {
  data(state, { names, parameters }) {
    const apply = (machine: Machine, { command }: Entry) =>
      command && command.type !== "read" ? applyChange(machine, command, parameters.Retain) : machine;
    return names.Server ? { "the snapshot": finalStore(state, apply) } : undefined;
  },
  // Deleting a setting or revoking a right adds an audit event.
  mayUseReserve: ({ value, allowed }) => value === null || allowed === false,
  timeouts: ["election"],
  remedy: "delete settings",
};
