/** What the shell command `status` prints for each node. */
import type { NodeContext } from "lockstep";
import type { Master } from "./model.ts";
import type { State } from "./server.ts";

export function serverStatus({ phase, chain, epoch, hist, acked }: State, { name }: NodeContext) {
  const ends = [chain[0] === name && "head", chain.at(-1) === name && "tail"].filter(Boolean);
  const role = phase === "Serving" ? ends.join("-") || "middle" : phase.toLowerCase();
  return { role, epoch, chain, updates: hist.length, acked };
}

export const masterStatus = ({ epoch, chain, extending }: Master["state"]) => ({
  role: "master",
  epoch,
  chain,
  extending,
});
