/**
 * The command with which the user started Lockstep, for the commands in verdicts and hints. `npx check` is used in a clone only: elsewhere npx
 * would offer to download the registry's `check`, which is an unrelated package.
 */

import { basename, delimiter, dirname, isAbsolute, relative, resolve, sep } from "node:path";
import { shellQuote } from "../base/options/index.ts";

export interface Start {
  /** `process.argv[1]`: a link to the program, or the program itself. */
  readonly script: string;
  readonly workingFolder: string;
  readonly packageFolder: string;
  /** Whether `packageFolder` is a clone of the repository, and not an installed package. */
  readonly isClone: boolean;
  readonly environment: Readonly<Record<string, string | undefined>>;
}

/** The runner command of each package manager, keyed by the name that it puts in `npm_config_user_agent`. */
const runners: Readonly<Record<string, string>> = { pnpm: "pnpm exec", yarn: "yarn" };

export function commandAsStarted({ script, workingFolder, packageFolder, isClone, environment }: Start): string {
  const name = basename(script);
  const isLink = name === "check" || name === "lockstep";
  const manager = environment.npm_config_user_agent?.split("/")[0];
  const runner = runners[manager ?? ""] ?? "npx";
  const [project, ...below] = script.split(`${sep}node_modules${sep}`);
  // In a clone, npx starts a link in its own cache. pnpm and Windows start the program through a script instead of a link.
  if (isClone && isLink && below.length > 0 && isWithin(workingFolder, packageFolder)) return `npx ${name}`;
  if (below.length > 0 && (isLink || manager) && isWithin(workingFolder, project ?? "")) return `${runner} lockstep`;
  // Under Plug'n'Play, only Yarn can start the program.
  if (/\.zip$|\.yarn[\\/]unplugged/.test(project ?? "")) return "yarn lockstep";
  const searched = (environment.PATH ?? "").split(delimiter).map((folder) => resolve(folder));
  if (isLink && below.length === 0 && searched.includes(dirname(script))) return name;
  const path = isWithin(script, workingFolder) ? relative(workingFolder, script) : script;
  return isLink ? shellQuote(isAbsolute(path) ? path : `.${sep}${path}`) : `node ${shellQuote(path)}`;
}

function isWithin(path: string, folder: string): boolean {
  const below = relative(folder, path);
  return below.split(sep)[0] !== ".." && !isAbsolute(below);
}

const subcommands =
  "cluster|code|compare|conform|explain|fmt|history|lockstep|lsp|mcp|merge|new|node|show|simulate|types|view";

/**
 * Messages call the program `check`, in backticks or at the start of an indented example. Replaces that name with
 * `command`. References to the manual say `lockstep explain`, because the library prints them unchanged.
 */
export const withCommand = (text: string, command: string): string =>
  text.replace(
    new RegExp(
      `(?<=\`|^ {4})check(?= (?:(?:${subcommands})\\b(?! *\\{)|FILE|--|models\\b))|(?<=\`)lockstep(?= explain )`,
      "gm",
    ),
    () => command,
  );
