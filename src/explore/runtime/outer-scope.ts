/**
 * What the user's functions can reach outside themselves: modules, and the variables around them. All instances of a node share
 * it. It may hold a clock that was read at load time (`const now = Date.now`), or state that makes a replay differ.
 */
import { types } from "node:util";
import { cached } from "../../base/support/index.ts";
import { protocolFunctions } from "../../conformance/protocol/definition/index.ts";
import {
  type Capture,
  hookPrivateFields,
  hookVariables,
  type Inspector,
  type Internals,
  isModule,
  packageOf,
  Reachable,
  type Source,
  variablesIn,
} from "../../instrumentation/interception/index.ts";
import { factsOf, sourceOf } from "../../instrumentation/javascript/index.ts";
import { NodeError } from "./errors/node-error.ts";
import { type AnyFunction, hookOf, isHook, type Patches, type Substitute } from "./globals/patches.ts";
import { unannouncedWork } from "./globals/unannounced-work.ts";
import { platformFilter } from "./platform-code.ts";
import { type Change, ScopeChanges } from "./scope-changes.ts";
import { handleNames } from "./values/encode.ts";
import { heldValues } from "./values/held-values.ts";
import { userRealm } from "./values/realm.ts";

const maxFunctions = 5000;
const maxNames = 5;
/** The traversal is breadth first, so the functions beyond this number are mostly those of large libraries. */
const nearFunctions = 200;

/** The functions that, like a clock, can only be replaced where they are kept. HTTP clients often keep `fetch`. */
const keptFunctions = (): readonly Source[] =>
  [{ name: "fetch", owner: globalThis, key: "fetch" }, ...unannouncedWork(userRealm())].map((one) => ({
    ...one,
    kind: "clock",
    substitute: () => {},
  }));

type WeakCollection = WeakMap<object, unknown> | WeakSet<object>;

/** The scopes of distant functions whose variables hold only code. Later searches need not ask the inspector again. */
const knownInternals = new WeakMap<object, Internals>();

/** Whether a variable is the one that Vitest or jiti calls in place of `import()`. */
export const isCompiledImport = ({ name }: { readonly name: string }): boolean =>
  name.endsWith("_dynamic_import__") || name === "jitiImport";

export interface ScopeOptions {
  /** Selects objects that the traversal leaves out. */
  readonly isExcluded?: (value: object) => boolean;
  /** Whether to include the global variables that no reachable function appears to use. */
  readonly hasAllGlobals?: boolean;
}

export class OuterScope {
  readonly reachable: Reachable;
  readonly changes: ScopeChanges;
  /** Compilers keep private fields in such collections. */
  readonly weakCollections = new Set<WeakCollection>();
  /** The functions that contain `import()`, or what a compiler has made of it. */
  readonly importers: readonly AnyFunction[];
  readonly #inspector: Inspector;
  readonly #hookedVariables = new Set<Capture>();

  /** Captured sources are recognized by identity, so they are only found while the real globals are in place. */
  constructor(
    inspector: Inspector,
    roots: object,
    { isExcluded = () => false, hasAllGlobals = false }: ScopeOptions = {},
  ) {
    this.#inspector = inspector;
    const isPlatform = platformFilter();
    const internals = new Map<AnyFunction, Internals>();
    const limits = {
      hasAllGlobals,
      ownFunctions: protocolFunctions,
      skips: (value: object) =>
        isPlatform(value) || heldValues.has(value) || handleNames.has(value) || isExcluded(value),
      internalsOf: (fn: AnyFunction) =>
        cached(internals, fn, () => knownInternals.get(fn) ?? inspector.internalsOf(fn)),
      maxFunctions,
      sources: keptFunctions(),
    };
    const isCovered = methodFilter();
    let reachable = new Reachable(inspector, roots, {
      ...limits,
      skips: (value) => limits.skips(value) || isCovered(value),
    });
    const importersIn = ({ variables }: Reachable) =>
      [...variables].flatMap(([fn, used]) => (factsOf(fn).imports.length > 0 || used.some(isCompiledImport) ? fn : []));
    // A captured source is replaced when a function that sees it is entered, so then every such function is needed.
    const hasCaptures = [...reachable.captures, ...reachable.capturingFields].some(
      ({ source }) => source.kind !== "timer",
    );
    if (hasCaptures || importersIn(reachable).length > 0) reachable = new Reachable(inspector, roots, limits);
    if (!hasCaptures)
      for (const [fn, variables] of [...reachable.variables].slice(nearFunctions))
        if (variables.every(({ value }) => typeof value === "function" || isModule(value)))
          knownInternals.set(fn, internals.get(fn)!);
    for (const { object } of reachable.objects.keys())
      if (types.isWeakMap(object) || types.isWeakSet(object)) this.weakCollections.add(object as WeakCollection);
    this.reachable = reachable;
    this.changes = new ScopeChanges(inspector, reachable);
    this.importers = importersIn(reachable);
    inspector.releaseObjects();
    // While the hooks are installed, the sources that the traversal recognizes are those hooks.
    for (const [holder, { name }] of isHook(Math.random) ? [] : reachable.unreplaceable)
      throw new NodeError(
        "nondeterminism",
        `\`${holder}\` holds the real \`${name}\` where it cannot be made virtual. Wrap it in a function: \`() => ${name}()\`.`,
      );
  }

  reaches(value: unknown): boolean {
    return this.reachable.references.has(value);
  }

  /** The name of a variable through which a function refers to this object. */
  variableHolding(object: object): string | undefined {
    return [...this.reachable.variables.values()].flat().find(({ value }) => value === object)?.name;
  }

  /** Hooks the captured clocks and random sources. Call it after the globals and named imports have been hooked. */
  hookCaptured(patches: Patches, substitutes: Readonly<Record<string, Substitute>>): void {
    const hookFor = ({ name }: Source, original: AnyFunction) =>
      substitutes[name] ? hookOf(original, substitutes[name]) : original;
    const variables: Capture[] = [];
    for (const capture of this.reachable.captures) {
      const { source, holder, name, value, isVariable } = capture;
      const substitute = substitutes[source.name];
      if (!substitute) continue;
      if (name === "__proto__") patches.replace(holder, name, hookFor(source, value));
      else if (!isVariable) patches.hook(holder, name, substitute);
      else if (!this.#hookedVariables.has(capture) && this.#valueOf(holder as AnyFunction, name) === value) {
        this.#hookedVariables.add(capture);
        variables.push(capture);
      }
    }
    hookVariables(variables, this.#inspector, hookFor);
    hookPrivateFields(this.reachable, this.#inspector, hookFor);
  }

  #valueOf(holder: AnyFunction, name: string): unknown {
    return variablesIn(this.#inspector.internalsOf(holder).scopes, [name])[0]?.value;
  }

  /** The package that declares the nearest variable through which a change is reached. Undefined if the user does. */
  packageDeclaring({ references }: Change): string | undefined {
    let [reference] = references;
    while (reference && reference.variable === undefined)
      [reference] = this.reachable.references.get(reference.holder) ?? [];
    return reference && packageOf(this.#inspector.fileOf(reference.holder as AnyFunction) ?? "");
  }

  /** The names of the first few variables and objects that have changed since the scope was read. */
  changedNames(): readonly string[] {
    return [...new Set(this.changes.find().map(({ name }) => name))].slice(0, maxNames);
  }
}

/** Returns a test for the methods of classes that it has been asked about. The text of a class includes theirs. */
function methodFilter(): (value: object) => boolean {
  const methods = new Set<unknown>();
  return (value) => {
    if (typeof value !== "function") return false;
    if (value.prototype && factsOf(value).isClass)
      for (const { value: method, get, set } of Object.values(Object.getOwnPropertyDescriptors(value.prototype)))
        for (const fn of [method, get, set])
          if (typeof fn === "function" && fn !== value && sourceOf(value).includes(sourceOf(fn))) methods.add(fn);
    return methods.has(value);
  };
}
