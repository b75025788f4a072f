/** The upgrade steps that stored logs and programs need: the declarations that an earlier release guessed or did without. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";

const grow = (...names: readonly string[]): string => names.map((name) => `--grow ${name}`).join(" ");
const raft = grow("MaxTerm", "MaxLog", "Values", "MaxElections", "InFlight");
const models = "../node_modules/lockstep/models";

interface Upgrade {
  /** The flags with which the command gives the recorded result. */
  readonly flags?: string;
  /** The text of a mapping that replaces the recorded one, which it knows as `stored`. */
  readonly map?: string;
  /** Today's exit code, if no flags restore the recorded one. */
  readonly exit?: number;
  /** The recorded JSON fields that this result lacks today, together with all that is in them. */
  readonly absent?: string | readonly string[];
}

/** The rules of the last release that no longer exist. A program declares `grow` instead of accepting this one. */
export const removedRules: readonly string[] = ["widened-type"];

/** By fixture and recorded line. */
export const upgrades: Readonly<Record<string, Upgrade>> = {
  [`0f38c42/logs: conform ${models}/raft.spec raft.jsonl`]: { flags: raft },
  [`7ab3765/logs: conform ${models}/raft.spec raft-duplication.jsonl`]: {
    flags: `${raft} --fault duplication.total=1`,
  },
  [`9312cc89/logs: conform ${models}/raft.spec raft.jsonl --strict`]: { flags: raft },
  [`9312cc89/logs: conform ${models}/multi-paxos-service.spec multi-paxos.jsonl --strict`]: {
    flags: grow("Slots", "Rounds", "Commands", "News"),
  },
  "9312cc89/logs: conform tickets.spec tickets.jsonl --strict": { flags: grow("MaxIssued") },
  "9312cc89/logs: conform counter.spec counter.jsonl --map bounds.map.mjs --strict": { flags: grow("Max") },
  "9312cc89/logs: conform accounts.spec accounts.jsonl --map map.mjs --strict": { flags: grow("Accounts", "Max") },
  "9312cc89/logs: conform counter.spec counter.jsonl --map map.mjs --strict": { flags: grow("Max") },
  "9312cc89/logs: conform counter.spec keys.jsonl --map map.mjs --strict": { flags: grow("Max") },
  "39a60717/logs: conform order.spec a.jsonl b.jsonl --map order.map.ts": { flags: grow("MaxCents") },
  // The fixture also checks these logs against the models in `declared`, whose ranges have parameters.
  "9312cc89/logs: conform epochs.spec epochs.jsonl --map map.mjs --strict": { exit: 3 },
  "9312cc89/logs: conform inline-keys.spec inline-keys.jsonl --map map.mjs --strict": { exit: 3 },
  "9312cc89/logs: conform sparse-keys.spec sparse-keys.jsonl --map map.mjs --strict": { exit: 3 },
  "9312cc89/logs: conform listed-keys.spec listed-keys.jsonl --map map.mjs": { exit: 3 },
  // `logs.test.ts` checks this log with `loggedFaults: false`.
  "fca27e01/logs: conform session.spec session.jsonl --map session.map.mjs": { exit: 12 },
  "e171ace1c/commands: conform session.spec session.jsonl --map session.map.mjs --strict": { exit: 12 },
  "e171ace1c/commands: conform session.spec session.jsonl --map session.map.mjs --json": {
    map: "export const mapping = { ...stored, loggedFaults: false };",
    absent: ".results[].warnings",
  },
  // The use of a declared `lag` is no warning. It is in `reordered`.
  "e171ace1c/commands: conform order.spec a.jsonl b.jsonl --map order.map.ts --json": {
    flags: grow("MaxCents"),
    absent: [".results[].warnings", ".results[].guessedGrow"],
  },
  "e171ace1c/commands: conform order.spec a.jsonl --map finish.map.ts --json": { flags: grow("MaxCents") },
  // The code exceeds the literal range `0..2`, which needs a parameter.
  "e171ace1c/definitions: compare warm.mjs --workers 1 --json": { exit: 3 },
  "e171ace1c/definitions: simulate warm.mjs --seeds 2 --validate all --workers 1 --json": { exit: 3 },
  // The invariants are evaluated, so nothing is left to list.
  "e171ace1c/commands: simulate ./right --seeds 3 --workers 1 --json": { absent: ".notChecked" },
  "e171ace1c/definitions: simulate lock.mjs --seeds 1 --workers 1 --json": { absent: ".notChecked" },
  // A surviving edit is advice, which a strict check must follow.
  "e171ace1c/commands: parcel.spec --mutate --strict --workers 1 --json": { exit: 15 },
};

/** Writes a mapping with the `grow` and `sequences` of a bundled protocol, and returns the flag that names it. */
export async function declarationsOf(protocol: string, folder: string): Promise<readonly string[]> {
  const { grow, sequences } = (await import(`../../src/protocols/${protocol}/index.ts`)).default;
  const file = join(folder, `${protocol}.map.mjs`);
  writeFileSync(file, `export const mapping = ${JSON.stringify({ grow, sequences })};`);
  return ["--map", file];
}
