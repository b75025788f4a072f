/** Decides which imports get a stand-in: those that the option `standIns` names, and those of `companions.ts`. */
import { isBuiltin } from "node:module";
import path from "node:path";
import { cached } from "../../base/support/index.ts";
import { attempt, currentActivity } from "../runtime/index.ts";
import { companions } from "./companions.ts";
import type { ModuleRecord } from "./module-record.ts";
import { noopChildProcess } from "./noop-child-process.ts";
import { noop } from "./noop-module.ts";

/** `"noop"`, `"real"`, the specifier of a module, the exports, or a function that returns them. */
export type StandIn = string | object;

const isPath = (specifier: string): boolean => specifier.startsWith(".") || path.isAbsolute(specifier);
const withoutScheme = (specifier: string): string =>
  isBuiltin(specifier) ? specifier.replace(/^node:/, "") : specifier;

/** An object with a `default` stands for an ES module. */
const asModule = (exports: unknown): unknown =>
  typeof exports === "object" && exports !== null && "default" in exports ? { ...exports, __esModule: true } : exports;

/** Must be called in a step. A function gets the arguments of the node's own function. */
function exportsOf(key: string, standIn: StandIn): unknown {
  if (standIn === "noop") return withoutScheme(key) === "child_process" ? noopChildProcess : noop;
  if (typeof standIn !== "function") return asModule(standIn);
  const activity = currentActivity()!;
  const exports: unknown = standIn(...activity.node!.process.mainArguments);
  if (exports !== undefined && typeof Object(exports).then !== "function") return asModule(exports);
  const advice = "The function must return the module's exports at once, as in `() => ({ send() {} })`.";
  throw activity.refuse("usage", `gets ${exports ? "a promise" : "nothing"} from a function in \`standIns\``, advice);
}

export class StandIns {
  /** The keys of the option that an import has matched. */
  readonly used = new Set<string>();
  /** What the verdict says about the stand-ins in use. */
  readonly assumptions = new Set<string>();
  readonly #given: ReadonlyMap<string, StandIn>;
  readonly #find: (specifier: string) => ModuleRecord;
  readonly #records = new Map<string, ModuleRecord>();

  /** `find` resolves a specifier from the file that gives the options, and throws if there is no such module. */
  constructor(given: ReadonlyMap<string, StandIn>, find: (specifier: string) => ModuleRecord) {
    this.#given = given;
    this.#find = find;
  }

  /** Returns the module that an import gets. A module that the option replaces by name need not be installed. */
  resolve(from: ModuleRecord, specifier: string, findReal: () => ModuleRecord): ModuleRecord {
    const key = this.#keyOf(specifier, findReal);
    if (key === undefined) return this.#companionOf(from, specifier, findReal());
    const standIn = this.#given.get(key)!;
    this.used.add(key);
    if (standIn === "real") return findReal();
    this.assumptions.add(`${key} is replaced by a stand-in${standIn === "noop" ? " that does nothing" : ""}`);
    if (typeof standIn !== "string" || standIn === "noop") return this.#recordOf(key, () => exportsOf(key, standIn));
    const replacement = this.#find(standIn);
    // A stand-in may wrap the module that it replaces.
    return replacement === from ? findReal() : replacement;
  }

  #keyOf(specifier: string, findReal: () => ModuleRecord): string | undefined {
    const keys = [...this.#given.keys()];
    const matches = (key: string): boolean => {
      if (!isPath(key)) return withoutScheme(key) === withoutScheme(specifier);
      const [replaced, real] = [this.#find(key), attempt(findReal)];
      return real.ok && real.value === replaced;
    };
    const isParent = (key: string) => !isPath(key) && withoutScheme(specifier).startsWith(`${withoutScheme(key)}/`);
    return keys.find(matches) ?? keys.find((key) => this.#given.get(key) === "noop" && isParent(key));
  }

  #companionOf(from: ModuleRecord, specifier: string, real: ModuleRecord): ModuleRecord {
    const companion = companions.find(
      (one) => one.specifier.test(specifier) && (one.importer ?? from.package) === from.package,
    );
    if (!companion || (from.package === real.package && !isBuiltin(specifier))) return real;
    if (companion.assumption) this.assumptions.add(companion.assumption);
    return this.#recordOf(real.file, (load) => companion.create(() => Object(load(real))), real.package);
  }

  /** Without a package, it counts as the user's code, so the packages that import it are never shared between nodes. */
  #recordOf(name: string, create: ModuleRecord["create"], owner?: string): ModuleRecord {
    const file = `${name} (stand-in)`;
    return cached(this.#records, file, () => ({
      file,
      folder: "",
      package: owner,
      kind: "stand-in",
      resolved: new Map(),
      create,
    }));
  }
}
