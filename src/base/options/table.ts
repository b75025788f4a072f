/** The options of every command and library function. The function `lockstep` has those of `compare`. */
import { cluster, node } from "./cluster-options.ts";
import { asyncProcess, code, compare, simulate } from "./code-options.ts";
import { explore, postgres, redis } from "./explore-options.ts";
import { conform, history, merge } from "./log-options.ts";
import { check, evaluate, fmt, load, prove, view } from "./model-options.ts";
import type { OptionSpec, OptionSpecs } from "./option.ts";
import { lsp, starter, types, worker } from "./tool-options.ts";

export const optionTable = {
  check,
  prove,
  load,
  view,
  fmt,
  eval: evaluate,
  explore,
  redis,
  postgres,
  compare,
  simulate,
  asyncProcess,
  code,
  cluster,
  node,
  conform,
  history,
  merge,
  new: starter,
  types,
  worker,
  lsp,
} satisfies Record<string, OptionSpecs>;

export type CommandName = keyof typeof optionTable;
export type OptionName<Command extends CommandName> = keyof (typeof optionTable)[Command] & string;
export type OptionValues<Command extends CommandName> = { readonly [Name in OptionName<Command>]?: unknown };

/**
 * The options that `--help` lists, for each command whose whole help exceeds a screen. `--help-all` lists the others
 * too. A command without an entry has only one help text.
 */
const commonOptions: { readonly [Command in CommandName]?: readonly OptionName<Command>[] } = {
  check: ["config", "set", "all", "traceOut", "json"],
  prove: ["config", "set", "only", "all", "strict", "effort", "maxTime", "search", "save", "json"],
  explore: ["only", "case", "fault", "delays", "maxTime", "seeds", "traceOut", "replay", "html", "json", "junit"],
  compare: ["run", "search", "config", "set", "fault", "strict", "maxTime", "testOut", "json", "quiet"],
  simulate: ["run", "nodes", "set", "fault", "strict", "maxTime", "seed", "seeds", "json", "traceOut"],
  conform: ["map", "set", "fault", "strict", "maxTime", "html", "json", "junit"],
  history: ["object", "isolation", "initial", "strict", "maxTime", "html", "json"],
};

export const optionsOf = (command: string): OptionSpecs => optionTable[command as CommandName] ?? {};

/** The rows that a command's `--help` lists, or undefined if it lists all of them. */
export const commonOptionsOf = (command: string): readonly OptionSpec[] | undefined =>
  commonOptions[command as CommandName]?.map((name) => optionsOf(command)[name]!);
