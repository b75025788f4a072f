/**
 * The stand-in for `node:child_process` in detect-libc, with which native add-ons select their binary. Its two commands
 * only print a constant of the machine, so each runs once, outside the search.
 */
import { spawnSync } from "node:child_process";
import { cached } from "../../base/support/index.ts";
import { outsideActivity } from "../runtime/index.ts";

const probes = new Set(["getconf GNU_LIBC_VERSION", "ldd --version"]);
const results = new Map<string, object>();

function probe(command: string, args: readonly string[]): object {
  const { status, stdout, stderr } = outsideActivity(() => spawnSync(command, args, { encoding: "utf8" }));
  return { status, stdout, stderr };
}

export function withLibcProbes(real: object): object {
  return {
    ...real,
    spawnSync(command: string, args: readonly string[], options?: object): object {
      const line = [command, args].flat().join(" ");
      if (!probes.has(line)) return spawnSync(command, args, options);
      return { ...cached(results, line, () => probe(command, args)) };
    },
  };
}
