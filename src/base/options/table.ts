/** The options of every command and library function. The function `lockstep` has those of `compare`. */
import { cluster, node } from "./cluster-options.ts";
import { asyncProcess, code, compare, simulate } from "./code-options.ts";
import { explore, postgres, server } from "./explore-options.ts";
import { conform, history, merge } from "./log-options.ts";
import { check, evaluate, fmt, load, prove, view } from "./model-options.ts";
import type { OptionSpecs } from "./option.ts";
import { lsp, types, worker } from "./tool-options.ts";

export const optionTable = {
  check,
  prove,
  load,
  view,
  fmt,
  eval: evaluate,
  explore,
  server,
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
  types,
  worker,
  lsp,
} satisfies Record<string, OptionSpecs>;

export type CommandName = keyof typeof optionTable;
export type OptionName<Command extends CommandName> = keyof (typeof optionTable)[Command] & string;
export type OptionValues<Command extends CommandName> = { readonly [Name in OptionName<Command>]?: unknown };

export const optionsOf = (command: string): OptionSpecs => optionTable[command as CommandName] ?? {};
