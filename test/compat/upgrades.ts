/** The upgrade steps of recorded commands. Most are declarations for logs, which an earlier release guessed or did without. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";

const grow = (...names: readonly string[]): string => names.map((name) => `--grow ${name}`).join(" ");
const raft = grow("MaxTerm", "MaxLog", "Values", "MaxElections", "InFlight");
const models = "../node_modules/lockstep/models";

interface Upgrade {
  /** The flags with which the command gives the recorded result. */
  readonly flags?: string;
  /** Today's exit code, if no flags restore the recorded one. */
  readonly exit?: number;
  /** What the output must contain, if the exit code does not show the recorded result. */
  readonly says?: string;
}

/** By fixture and recorded line. */
export const upgrades: Readonly<Record<string, Upgrade>> = {
  "e171ace1c/definitions: compare declines.mjs --workers 1 --json": { exit: 15, says: "never-exercised release" },
  "e171ace1c/tutorials: explore timeout.mjs --workers 1": { flags: "--fault late=0" },
  "e171ace1c/tutorials: explore payout.mjs --workers 1": { exit: 15, says: "never-exercised reopen" },
  "e171ace1c/commands: --replay low.itf.json --json": { exit: 12, says: '"verdict": "confirmed"' },
  "e171ace1c/commands: --replay low.itf.json --as-run": { exit: 12, says: "run replayed" },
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
};

/** The fields of JSON reports that have become strings, or are absent if they are empty. */
export const changedFields =
  /\.trace\.#meta\.(parameters|set|fault|failed)\b|^\.(lockstep|simulated)\b.*\.warnings: array$/;

/** Writes a mapping with the `grow` and `sequences` of a bundled protocol, and returns the flag that names it. */
export async function declarationsOf(protocol: string, folder: string): Promise<readonly string[]> {
  const { grow, sequences } = (await import(`../../src/protocols/${protocol}/index.ts`)).default;
  const file = join(folder, `${protocol}.map.mjs`);
  writeFileSync(file, `export const mapping = ${JSON.stringify({ grow, sequences })};`);
  return ["--map", file];
}
