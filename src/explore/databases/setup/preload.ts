/** Installs the guard in a Node process or thread that `setup` has started. Node loads its bundle through `--require`. */
import { appendFileSync, existsSync, realpathSync, writeSync } from "node:fs";
import { join } from "node:path";
import { getEnvironmentData } from "node:worker_threads";
import { type GuardedSetup, guardChildren, guardConnections } from "./guard.ts";
import { policyVariable, refusalsFile, type SetupPolicy } from "./policy.ts";
import { relayClient } from "./relay.ts";

const policy: SetupPolicy = JSON.parse(process.env[policyVariable] ?? String(getEnvironmentData(policyVariable)));

const setup: GuardedSetup = {
  policy,
  refuse(refusal) {
    const message = `Lockstep: a program that \`setup\` has started ${refusal.what}`;
    // The folder is gone if this process has outlived `setup`.
    if (existsSync(policy.folder)) appendFileSync(join(policy.folder, refusalsFile), `${JSON.stringify(refusal)}\n`);
    else if (!refusal.isOptional) writeSync(2, `${message}\n`);
    // Some clients try again forever, and the parent may be blocked in `execSync`.
    if (!refusal.isOptional) process.exit(1);
    return new Error(message);
  },
  onConnect: (socket, error) => void (error && setImmediate(() => socket.destroy(error))),
};

// A package manager may have to download the migration tool. The scripts that it runs are guarded.
const [, main = ""] = process.argv;
const packageManager = /\/(?:npm\/bin\/np[mx]-cli\.js|bin\/(?:pnp[mx]\.[cm]js|yarn\.js)|corepack\/dist\/\w+\.js)$/;
if (!(existsSync(main) && packageManager.test(realpathSync(main)))) guardConnections(() => setup);
guardChildren(() => setup);

/** The wrapper of a database client calls this. */
export function relay(file: string, ...args: readonly string[]): void {
  setup.isRelay = true;
  relayClient(setup, file, args);
}
