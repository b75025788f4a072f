/** The paper's commit invariant (§2.1, §2.4) and the liveness goal, stated over the states of all nodes. */
import type { State } from "./replica.ts";
import type { Request } from "./service.ts";

/** The manager's state has only `config`. */
type States = ReadonlyMap<string, State>;

export function properties() {
  /** The requests that any replica has ever committed. */
  const committed: Request[] = [];
  return {
    CommitInvariant(states: States) {
      const config = states.get("manager")?.config;
      const members: readonly string[] = config ? [config.primary, ...config.backups] : [];
      for (const [name, { prepared, committed: own }] of states) {
        if (name === "manager") continue;
        committed.push(...prepared.slice(committed.length, own));
        const due = members.includes(name) ? committed : committed.slice(0, own);
        const lost = due.findIndex(
          ({ client, sequence }, at) => prepared[at]?.client !== client || prepared[at].sequence !== sequence,
        );
        if (lost >= 0) return `${name} is missing committed request ${lost + 1}`;
      }
      return undefined;
    },
  };
}

export function missing(states: States): string | undefined {
  if (!states.has("manager")) return "the manager is down";
  const { version, primary, backups } = states.get("manager")!.config;
  if (!states.has(primary)) return "the primary is down";
  const members: readonly string[] = [primary, ...backups];
  for (const [name, { config, committed }] of states) {
    if (name === "manager") continue;
    if (!members.includes(name) || config.version < version) return `${name} is not in the configuration`;
    if (committed < states.get(primary)!.prepared.length) return `${name} has not committed everything`;
  }
  return undefined;
}
