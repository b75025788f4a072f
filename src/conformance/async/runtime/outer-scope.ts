/**
 * What the user's functions can reach outside themselves: modules, and the variables around them. All instances of a node share
 * it. It may hold a clock that was read at load time (`const now = Date.now`), or state that makes a replay differ.
 */
import { types } from "node:util";
import { type Capture, type Inspector, Reachable, variablesIn } from "../../lockstep/index.ts";
import { NodeError } from "./errors/node-error.ts";
import { virtualFetch } from "./globals/fetch.ts";
import { type AnyFunction, hookOf, isHook, type Patches, type Substitute } from "./globals/patches.ts";
import { readingSubstitutes } from "./globals/readings.ts";
import { platformFilter } from "./platform-code.ts";

const maxFunctions = 5000;
const maxNames = 5;
/** The traversal is breadth first, so the functions beyond this number are those of large libraries. */
const nearFunctions = 200;

/** HTTP clients often keep `fetch`. Like a clock, it can only be replaced where it is kept. */
const fetchSource = { name: "fetch", kind: "clock", owner: globalThis, key: "fetch", substitute: () => {} } as const;
const substitutes: Readonly<Record<string, Substitute>> = { ...readingSubstitutes, fetch: virtualFetch };

type WeakCollection = WeakMap<object, unknown> | WeakSet<object>;

/** Functions of libraries that reach no captured source, with the weak collections that were found along with them. */
const knownLibraries = new WeakMap<object, ReadonlySet<WeakCollection>>();

const textOf = (fn: object): string => Function.prototype.toString.call(fn);

export class OuterScope {
  /** Compilers keep private fields in such collections. */
  readonly weakCollections = new Set<WeakCollection>();
  /** Whether some function contains `import()`. */
  readonly mayImport: boolean;
  /** Whether the traversal ended at its limit, so that a captured source may have been missed. */
  readonly isPartial: boolean;
  readonly #inspector: Inspector;
  readonly #reachable: Reachable;
  readonly #hookedVariables = new Set<Capture>();

  /** Captured sources are recognized by identity, so they are only found while the real globals are in place. */
  constructor(inspector: Inspector, roots: object) {
    this.#inspector = inspector;
    const limits = { ...platformFilter(), maxFunctions, followsProxies: true, sources: [fetchSource] };
    const isCovered = methodFilter();
    const skips = (value: object) => limits.skips(value) || isCovered(value) || this.#isKnownLibrary(value);
    this.#reachable = new Reachable(inspector, roots, { ...limits, skips });
    const { captures, capturingFields, variables } = this.#reachable;
    // A captured source is replaced when a function that sees it is entered, so then every such function is needed.
    if ([...captures, ...capturingFields].some(({ source }) => source.kind !== "timer"))
      this.#reachable = new Reachable(inspector, roots, limits);
    for (const { object } of this.#reachable.objects.keys())
      if (types.isWeakMap(object) || types.isWeakSet(object)) this.weakCollections.add(object as WeakCollection);
    if (this.#reachable.variables === variables && variables.size < maxFunctions && !isHook(Math.random))
      for (const fn of [...variables.keys()].slice(nearFunctions)) knownLibraries.set(fn, this.weakCollections);
    this.isPartial = this.#reachable.isPartial;
    this.mayImport = [...variables.keys()].some((fn) => /(?:\bimport|_dynamic_import__)\(/.test(textOf(fn)));
    inspector.releaseObjects();
    for (const [holder, { name }] of this.#reachable.unreplaceable)
      throw new NodeError(
        "nondeterminism",
        `\`${holder}\` holds the real \`${name}\` where it cannot be made virtual. Wrap it in a function: \`() => ${name}()\`.`,
      );
  }

  #isKnownLibrary(value: object): boolean {
    const collections = knownLibraries.get(value);
    for (const collection of collections ?? []) this.weakCollections.add(collection);
    return collections !== undefined;
  }

  /** The name of a variable through which a function refers to this object. */
  variableHolding(object: object): string | undefined {
    return [...this.#reachable.variables.values()].flat().find(({ value }) => value === object)?.name;
  }

  hasVariable(name: string, value: unknown): boolean {
    return [...this.#reachable.variables.values()]
      .flat()
      .some((one) => one.name === name && Object.is(one.value, value));
  }

  /** Hooks the captured clocks and random sources. Call it after the globals and named imports have been hooked. */
  hookCaptured(patches: Patches): void {
    const { captures, capturingFields, variables } = this.#reachable;
    for (const capture of captures) {
      const { source, holder, name, value, isVariable } = capture;
      const substitute = substitutes[source.name];
      if (!substitute) continue;
      if (name === "__proto__") patches.replace(holder, name, hookOf(value, substitute));
      else if (!isVariable) patches.hook(holder, name, substitute);
      else if (!this.#hookedVariables.has(capture) && this.#valueOf(holder as AnyFunction, name) === value) {
        // A variable can only be set while a function that sees it is paused. The hook stays there.
        this.#hookedVariables.add(capture);
        this.#inspector.onEntry(holder as AnyFunction, (entry) =>
          entry.replace(name, value, hookOf(value, substitute)),
        );
      }
    }
    for (const { owner, key, value, source } of capturingFields) {
      const substitute = substitutes[source.name];
      if (!substitute) continue;
      const setter = `(owner$, value$) => { if (${key} in owner$) owner$.${key} = value$; }`;
      for (const holder of variables.keys())
        if (textOf(holder).includes(`.${key}`))
          this.#inspector.onEntry(holder, (entry) => {
            const set = entry.evaluate(setter) as ((owner: object, hook: AnyFunction) => void) | undefined;
            set?.(owner, hookOf(value as AnyFunction, substitute));
          });
    }
  }

  #valueOf(holder: AnyFunction, name: string): unknown {
    return variablesIn(this.#inspector.internalsOf(holder).scopes, [name])[0]?.value;
  }

  /** The names of the first few variables and objects that have changed since the scope was read. */
  changedNames(): readonly string[] {
    const names = new Set<string>();
    for (const [holder, before] of this.#reachable.variables) {
      if (before.every(({ value }) => typeof value === "function")) continue;
      const { scopes } = this.#inspector.internalsOf(holder);
      for (const { name, value, depth } of before)
        if (typeof value !== "function" && !Object.is(scopes[depth]?.object[name], value)) names.add(name);
    }
    for (const [snapshot, name] of this.#reachable.objects) {
      const now = snapshot.retake();
      // Hooks are no change of state.
      for (const [key, value] of snapshot.properties) if (typeof value === "function") now.properties.set(key, value);
      if (!snapshot.isWeak && !snapshot.equals(now)) names.add(name);
    }
    return [...names].slice(0, maxNames);
  }
}

/** Returns a test for the methods of classes that it has been asked about. The text of a class includes theirs. */
function methodFilter(): (value: object) => boolean {
  const methods = new Set<unknown>();
  return (value) => {
    if (typeof value !== "function") return false;
    const text = textOf(value);
    if (/^class\b/.test(text) && value.prototype)
      for (const { value: method, get, set } of Object.values(Object.getOwnPropertyDescriptors(value.prototype)))
        for (const fn of [method, get, set])
          if (typeof fn === "function" && fn !== value && text.includes(textOf(fn))) methods.add(fn);
    return methods.has(value);
  };
}
