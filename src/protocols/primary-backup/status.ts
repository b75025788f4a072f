/** What the shell command `status` prints for each node. */
import type { NodeContext } from "lockstep";
import type { Configuration } from "./manager.ts";
import type { State } from "./replica.ts";

export const replicaStatus = ({ config, prepared, committed }: State, { name }: NodeContext) => ({
  role: config.primary === name ? "primary" : config.backups.includes(name) ? "backup" : "candidate",
  ...config,
  prepared: prepared.length,
  committed,
});

export const managerStatus = ({ config }: { readonly config: Configuration }) => ({ role: "manager", ...config });
