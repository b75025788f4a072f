/**
 * Writes the scripts that stand before Node and the native clients in the `PATH` of `setup`'s programs. A shell starts its
 * commands without Node's help, so these scripts are where the guard regains control.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { databaseClients } from "./clients.ts";
import { policyVariable, type SetupPolicy, wrappersFolder } from "./policy.ts";
import { findProgram } from "./program-check.ts";

const quoted = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;

export function writeWrappers(policy: SetupPolicy): void {
  const folder = join(policy.folder, wrappersFolder);
  mkdirSync(folder);
  const write = (name: string, command: string) => {
    const script = `#!/bin/sh
      export ${policyVariable}=${quoted(JSON.stringify(policy))}
      IFS=:
      for folder in $PATH; do
        real=$folder/${name}
        if [ -x "$real" ] && ! [ "$real" -ef "$0" ]; then ${command} "$@"; fi
      done
      echo "${name}: not found" >&2
      exit 127`;
    writeFileSync(join(folder, name), script, { mode: 0o755 });
  };
  const preload = quoted(`--require ${JSON.stringify(policy.preload)}`);
  // A script such as `NODE_OPTIONS=--enable-source-maps node migrate.js` would otherwise drop the guard.
  write("node", `NODE_OPTIONS=${preload}" $NODE_OPTIONS" exec "$real"`);
  const relay = `require(${JSON.stringify(policy.preload)}).relay(...process.argv.slice(1))`;
  for (const name of databaseClients.filter((one) => findProgram(one, process.env.PATH)))
    write(name, `NODE_OPTIONS=${preload} exec ${quoted(process.execPath)} -e ${quoted(relay)} "$real"`);
}
