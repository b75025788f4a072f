/**
 * A protocol with a mutant or a planted mistake in its code: its folder, evaluated anew in memory. It shares the library with everybody
 * else. Its loops are counted, so that one which never ends is found on a busy machine as on a quiet one.
 */
import { readFileSync } from "node:fs";
import path from "node:path";
import { runInThisContext } from "node:vm";
import { transformSync } from "esbuild";
import type { Processes, Protocol } from "lockstep";
import * as lockstep from "lockstep";
import type { Edit } from "../../unit/protocols/subject.ts";
import { countLoops, type Meter } from "./endless.ts";
import { type Mutant, mutated, protocolsFolder } from "./mutants.ts";

type Loaded = (module: { exports: unknown }, require: (name: string) => unknown, meter: Meter) => void;
type Process = Processes[string];

/** Without a mutant, as it is. */
export async function load(root: string, name: string, mutant?: Mutant): Promise<Protocol> {
  const changed = new Map<string, string>();
  if (mutant) {
    const file = path.join(root, protocolsFolder, mutant.file);
    changed.set(file, mutated(mutant, readFileSync(file, "utf8")));
  }
  return evaluated(root, name, changed);
}

export async function loadEdited(root: string, name: string, edits: readonly Edit[]): Promise<Protocol> {
  const changed = new Map<string, string>();
  for (const [relative, text, by] of edits) {
    const file = path.join(root, protocolsFolder, name, relative);
    const around = (changed.get(file) ?? readFileSync(file, "utf8")).split(text);
    if (around.length !== 2) throw new Error(`${relative} does not contain exactly once: ${text}`);
    changed.set(file, around.join(by));
  }
  return evaluated(root, name, changed);
}

/** By the text: all files but one are the same from mutant to mutant, and V8 has optimised them already. */
const compiled = new Map<string, Loaded>();

function compile(text: string, filename: string): Loaded {
  if (!compiled.has(text)) {
    const { code } = transformSync(countLoops(text), { loader: "ts", format: "cjs", target: "node20" });
    compiled.set(text, runInThisContext(`((module, require, meter) => { "use strict"; ${code}\n})`, { filename }));
  }
  return compiled.get(text)!;
}

function evaluated(root: string, name: string, changed: ReadonlyMap<string, string>): Protocol {
  const meter: Meter = { turns: 0 };
  const modules = new Map<string, object>();
  const exportsOf = (file: string): object => {
    if (modules.has(file)) return modules.get(file)!;
    const exports = { __esModule: true };
    modules.set(file, exports);
    const module = { exports };
    const require = (other: string) => (other === "lockstep" ? lockstep : exportsOf(path.resolve(file, "..", other)));
    compile(changed.get(file) ?? readFileSync(file, "utf8"), file)(module, require, meter);
    // Values in the place of getters.
    return Object.assign(exports, module.exports);
  };
  const { default: protocol } = exportsOf(path.join(root, protocolsFolder, name, "index.ts")) as { default: Protocol };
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
