/**
 * All subcommands, in the order that `--help` lists them. They are loaded lazily, because loading all of them takes
 * longer than checking a small model.
 */
import type { Subcommand } from "../invocation/subcommand.ts";

type Load = () => Promise<Subcommand>;

export const subcommands: ReadonlyMap<string, Load> = new Map<string, Load>([
  ["view", async () => (await import("./view.ts")).view],
  ["fmt", async () => (await import("./fmt.ts")).fmt],
  ["show", async () => (await import("./show.ts")).show],
  ["explain", async () => (await import("./explain.ts")).explainCommand],
  ["new", async () => (await import("./new.ts")).newModel],
  ["explore", async () => (await import("./explore.ts")).exploreCommand],
  ["conform", async () => (await import("./conform.ts")).conformCommand],
  ["types", async () => (await import("./types.ts")).types],
  ["compare", async () => (await import("./compare.ts")).lockstep],
  ["simulate", async () => (await import("./simulate.ts")).simulateCommand],
  ["code", async () => (await import("./code.ts")).code],
  ["node", async () => (await import("../cluster/node.ts")).node],
  ["cluster", async () => (await import("../cluster/cluster.ts")).cluster],
  ["merge", async () => (await import("../cluster/merge.ts")).merge],
  ["history", async () => (await import("./history.ts")).history],
  ["worker", async () => (await import("./worker.ts")).worker],
  ["lsp", async () => (await import("./lsp.ts")).lsp],
  ["mcp", async () => (await import("./mcp.ts")).mcp],
]);

/** The second name of a subcommand, by its key in `subcommands`. Help lists both names; hints use the key. */
export const subcommandAliases: ReadonlyMap<string, string> = new Map([["compare", "lockstep"]]);
