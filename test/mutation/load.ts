/**
 * A protocol with a mutant or a planted mistake in its code: its folder, bundled and evaluated in memory. It shares the library with everybody
 * else. Its loops are counted, so that one which never ends is found on a busy machine as on a quiet one.
 */
import { readFileSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { runInThisContext } from "node:vm";
import { build } from "esbuild";
import * as immutable from "immutable";
import type { Processes, Protocol } from "lockstep";
import * as lockstep from "lockstep";
import type { Edit } from "../protocols/subject.ts";
import { countLoops, type Meter } from "./endless.ts";
import { type Mutant, mutated, protocolsFolder } from "./mutants.ts";

type Loaded = (module: { exports: unknown }, require: (name: string) => unknown, meter: Meter) => void;
type Process = Processes[string];

/** Without a mutant, as it is. */
export function load(root: string, name: string, mutant?: Mutant): Promise<Protocol> {
  const changed = new Map<string, string>();
  if (mutant) {
    const file = path.join(root, protocolsFolder, mutant.file);
    changed.set(file, mutated(mutant, readFileSync(file, "utf8")));
  }
  return bundled(root, name, changed);
}

export function loadEdited(root: string, name: string, edits: readonly Edit[]): Promise<Protocol> {
  const changed = new Map<string, string>();
  for (const [relative, text, by] of edits) {
    const file = path.join(root, protocolsFolder, name, relative);
    const around = (changed.get(file) ?? readFileSync(file, "utf8")).split(text);
    if (around.length !== 2) throw new Error(`${relative} does not contain exactly once: ${text}`);
    changed.set(file, around.join(by));
  }
  return bundled(root, name, changed);
}

/** By the text: all files but one are the same from mutant to mutant. */
const metered = new Map<string, string>();

async function bundled(root: string, name: string, changed: ReadonlyMap<string, string>): Promise<Protocol> {
  const entry = path.join(root, protocolsFolder, name, "index.ts");
  const built = await build({
    entryPoints: [entry],
    bundle: true,
    write: false,
    format: "cjs",
    platform: "node",
    target: "node20",
    external: ["immutable", "lockstep"],
    // The project's own `paths` would bundle the library, too.
    tsconfigRaw: {},
    define: { "import.meta.url": JSON.stringify(pathToFileURL(entry).href) },
    logLevel: "silent",
    plugins: [
      {
        name: "mutate",
        setup: ({ onLoad }) =>
          onLoad({ filter: /\.ts$/ }, ({ path: loaded }) => {
            const text = changed.get(loaded) ?? readFileSync(loaded, "utf8");
            if (!metered.has(text)) metered.set(text, countLoops(text));
            return { contents: metered.get(text), loader: "ts" };
          }),
      },
    ],
  });
  const module = { exports: {} };
  const run = runInThisContext(`((module, require, meter) => { ${built.outputFiles[0]?.text}\n})`) as Loaded;
  const meter: Meter = { turns: 0 };
  const libraries: { readonly [name: string]: unknown } = { immutable, lockstep };
  run(module, (library) => libraries[library], meter);
  const { default: protocol } = module.exports as { readonly default: Protocol };
  const counted = (process: Process): Process => ({
    ...process,
    recover(...given) {
      meter.turns = 0;
      return process.recover(...given);
    },
    step(...given) {
      meter.turns = 0;
      return process.step(...given);
    },
  });
  const processes = Object.entries(protocol.processes).map(([kind, process]) => [kind, counted(process)]);
  // Lock-step remembers steps, and may ask for the goal any number of times between two calls.
  const goal: Protocol["goal"] = protocol.goal && {
    ...protocol.goal,
    missing(...given) {
      meter.turns = 0;
      return protocol.goal?.missing(...given);
    },
  };
  return { ...protocol, goal, processes: Object.fromEntries(processes) };
}
