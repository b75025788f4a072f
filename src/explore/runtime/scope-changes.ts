/** Finds the variables, objects and private fields that have changed since a traversal has read them. */
import { types } from "node:util";
import { cached } from "../../base/support/index.ts";
import {
  type Inspector,
  isGlobalObject,
  isModule,
  type PrivateField,
  type Reachable,
  type Reference,
  type Snapshot,
  type Variable,
  variablesIn,
} from "../../instrumentation/interception/index.ts";
import { factsOf } from "../../instrumentation/javascript/index.ts";
import { isUserFile } from "./errors/source-lines.ts";
import { type AnyFunction, isHook } from "./globals/patches.ts";

export interface Change {
  /** A path to what has changed, such as `pool.idle`. */
  readonly name: string;
  /** For a variable, its use by a function. For an object, the references to it. */
  readonly references: readonly Reference[];
  /** The object, unless a variable has changed. */
  readonly object?: object;
  /** The changed properties, if all of them are numbers and nothing else in the object has changed. */
  readonly numbers?: readonly string[] | undefined;
  /** Whether the object is an array, a map or a set that holds a function from during the search. */
  readonly addsFunction?: boolean;
  /** The old and new values. Undefined if the entries of a collection have changed. */
  readonly assignments: readonly (readonly [before: unknown, now: unknown])[] | undefined;
}

/** A request to the inspector takes about as long as comparing this many properties. */
const inspectorCost = 300;
/** The same for listing the keys of the global object. */
const globalKeysCost = 100;
/** What `sample` may spend, in compared properties: at first, and for each further call. */
const sampleBudget = { initial: 20_000, perCall: 30 };
/** What comparing the nodes' own data after each of the other steps may cost. */
const maxNearCost = 1500;

/** Hooks are no change of state. */
const isSame = (before: unknown, now: unknown): boolean =>
  Object.is(before, now) ||
  (typeof before === "function" && (isHook(now as AnyFunction) || isHook(before as AnyFunction)));

/**
 * The objects that shared packages keep in global variables. During a search they replace those of the test's own copy of
 * the package, which is no change by a node. `SharedPackages` watches their contents.
 */
export const sharedPackageGlobals = new WeakSet<object>();

type Snapshots = Iterable<readonly [Snapshot, name: string]>;

/** What one comparison covers. */
interface Selection {
  readonly functions: Iterable<readonly [AnyFunction, readonly Variable[]]>;
  readonly objects: Snapshots;
  readonly fields: readonly PrivateField[];
}

/** Whether an object is a function, a prototype or an export without data. A sample skips those. */
const holdsOnlyCode = ({ object, properties, only }: Snapshot): boolean =>
  (typeof object === "function" || properties.has("constructor") || (only !== undefined && properties.size > 0)) &&
  [...properties].every(
    ([key, value]) => typeof value === "function" || /^(?:name|length|prototype|arguments|caller)$/.test(String(key)),
  );

const isAssigned = (fn: object, name: string): boolean => factsOf(fn).variables?.get(name)?.isAssigned ?? true;

const functionsIn = ({ object, properties, entries }: Snapshot): readonly unknown[] =>
  [...(Array.isArray(object) ? properties : entries)].flatMap(([, value]) =>
    typeof value === "function" && !isHook(value as AnyFunction) ? value : [],
  );

/** What earlier searches have left in objects, by the tracked key if there is one, and in the variables of functions. */
const leftObjects = new WeakMap<object, Map<string | symbol | undefined, Snapshot>>();
const leftVariables = new WeakMap<object, Map<string, unknown>>();

export class ScopeChanges {
  /** The data that `sample` has compared after only some steps, although the nodes' own code reaches it. */
  readonly sampled = new Set<string>();
  readonly #inspector: Inspector;
  readonly #reachable: Reachable;
  /** The functions that assign to a variable of an enclosing scope. */
  #writers: ReadonlyMap<AnyFunction, readonly Variable[]> | undefined;
  #dataObjects: Snapshots | undefined;
  #near: (Selection & { readonly roots: readonly unknown[] }) | undefined;
  /** The names of the changes that `sample` has found. */
  readonly #found = new Set<string>();
  #cost = 0;
  #budget = sampleBudget.initial;
  #calls = 0;

  constructor(inspector: Inspector, reachable: Reachable) {
    this.#inspector = inspector;
    this.#reachable = reachable;
  }

  /** Whether the code uses anything outside itself that could change. Even a function can have properties. */
  get canOccur(): boolean {
    const { usesGlobals, variables } = this.#reachable;
    return usesGlobals || [...variables.values()].some((used) => used.length > 0);
  }

  /**
   * Catches the changes that are undone before a search ends. It compares all data as often as a budget allows, and
   * otherwise what `roots` reach.
   */
  sample(roots: readonly unknown[]): readonly Change[] {
    this.#budget += sampleBudget.perCall;
    const isWhole = this.#budget >= 0 || Number.isInteger(Math.log2(++this.#calls) / 3);
    const changes = isWhole ? this.findInData() : this.#findNear(roots);
    if (isWhole) this.#budget = Math.max(this.#budget, 0) - this.#cost;
    for (const { name } of changes) if (this.#found.size < this.#found.add(name).size) this.#near = undefined;
    return changes;
  }

  /** Like `find`, but faster: it leaves out the properties of functions and prototypes that had no data. */
  findInData(): readonly Change[] {
    this.#trackNewGlobals();
    return this.#changesOf({ functions: this.#findWriters(), objects: this.#findDataObjects() });
  }

  find(): readonly Change[] {
    this.#trackNewGlobals();
    const writers = this.#findWriters();
    const isData = ({ value }: Variable) => typeof value !== "function" && !isModule(value);
    const functions = [...this.#reachable.variables].filter(([fn, used]) => writers.has(fn) || used.some(isData));
    return this.#changesOf({ functions });
  }

  /** Notes the current changes for `inherited`. */
  remember(): void {
    const changes = this.find();
    const objects = new Set(changes.map(({ object }) => object));
    for (const snapshot of this.#reachable.objects.keys())
      if (objects.has(snapshot.object) && !(snapshot.only && snapshot.isCurrent()))
        cached(leftObjects, snapshot.object, () => new Map()).set(snapshot.only?.[0], snapshot.retake());
    for (const { name, object, references, assignments } of changes)
      if (!object) cached(leftVariables, references[0]!.holder, () => new Map()).set(name, assignments![0]![1]);
  }

  /** The changes of earlier searches that were still in place at the start. Making them again would change nothing. */
  *inherited(): Generator<Change> {
    for (const [snapshot, name] of this.#reachable.objects) {
      const { object, only } = snapshot;
      if (leftObjects.get(object)?.get(only?.[0])?.equals(snapshot))
        yield { name, object, references: this.#referencesTo(object, only), assignments: undefined };
    }
    for (const [holder, variables] of this.#reachable.variables)
      for (const { name, value, isTopLevel } of variables) {
        const left = leftVariables.get(holder);
        if (left?.has(name) && Object.is(left.get(name), value))
          yield { name, references: [{ holder, variable: name, isTopLevel }], assignments: undefined };
      }
  }

  #trackNewGlobals(): void {
    if (this.#reachable.trackNewGlobals()) this.#dataObjects = this.#near = undefined;
  }

  #findNear(roots: readonly unknown[]): readonly Change[] {
    if (this.#reachable.usesGlobals) this.#trackNewGlobals();
    if (this.#near?.roots !== roots) {
      const isOfUser = ({ holder, isTopLevel }: Reference) => {
        if (typeof holder !== "function") return true;
        const file = this.#inspector.fileOf(holder as AnyFunction) ?? "";
        // The closure of a package may hold the user's data, and a function without a file may be the user's.
        return isTopLevel && file !== "" ? isUserFile(file) : !file.startsWith("node:");
      };
      // Finding the files of functions is slow, so the variables of Node and packages are left out only if there is too much.
      const all = this.#select(roots, () => true);
      const { omitted, ...selection } = all.omitted.length === 0 ? all : this.#select(roots, isOfUser);
      this.#near = { roots, ...selection };
      for (const name of omitted) this.sampled.add(name);
    }
    return this.#changesOf(this.#near);
  }

  /** Selects the unchanged data that `roots` reach, up to `maxNearCost`, and names the rest. */
  #select(
    roots: readonly unknown[],
    isFollowed: (reference: Reference) => boolean,
  ): Selection & { readonly omitted: readonly string[] } {
    const { references, privateFields } = this.#reachable;
    const omitted: string[] = [];
    const reached = this.#reachable.reachedFrom(roots, isFollowed);
    const isReached = (one: Reference) => reached.has(one.holder) && isFollowed(one);
    let cost = 0;
    const fits = (name: string, price: number): boolean => {
      if (this.#found.has(name)) return false;
      const isCheap = cost + price <= maxNearCost;
      if (isCheap) cost += price;
      else omitted.push(name);
      return isCheap;
    };
    const functions = [...this.#findWriters()].filter(([holder, variables]) => {
      if (!reached.has(holder)) return false;
      const assigned = variables.find(
        ({ name, isTopLevel }) =>
          isAssigned(holder, name) && !this.#found.has(name) && isFollowed({ holder, isTopLevel }),
      );
      return assigned && fits(assigned.name, inspectorCost);
    });
    const objects = [...this.#findDataObjects()].filter(
      ([{ object, only, size, isWeak }, name]) =>
        (only ? this.#referencesTo(object, only).some(isReached) : reached.has(object)) &&
        fits(name, isWeak ? references.size / 10 : 5 + size),
    );
    const owners = new Map<object, boolean>();
    const fields = privateFields.filter(
      ({ owner, name }) => reached.has(owner) && cached(owners, owner, () => fits(name, inspectorCost)),
    );
    return { functions, objects, fields, omitted };
  }

  #findDataObjects(): Snapshots {
    this.#dataObjects ??= [...this.#reachable.objects].filter(([snapshot]) => !holdsOnlyCode(snapshot));
    return this.#dataObjects;
  }

  #findWriters(): ReadonlyMap<AnyFunction, readonly Variable[]> {
    this.#writers ??= new Map(
      [...this.#reachable.variables].filter(([fn, variables]) => variables.some(({ name }) => isAssigned(fn, name))),
    );
    return this.#writers;
  }

  #changesOf({
    functions = [],
    objects = this.#reachable.objects,
    fields = this.#reachable.privateFields,
  }: Partial<Selection>): readonly Change[] {
    this.#cost = globalKeysCost;
    const changes = [
      ...this.#changedVariables(functions),
      ...this.#changedObjects(objects),
      ...this.#changedFields(fields),
    ];
    this.#inspector.releaseObjects();
    return changes;
  }

  *#changedVariables(functions: Selection["functions"]): Generator<Change> {
    for (const [holder, before] of functions) {
      const { scopes } = this.#inspector.internalsOf(holder);
      this.#cost += inspectorCost;
      for (const { name, value, isTopLevel } of before) {
        const now = variablesIn(scopes, [name])[0]?.value;
        if (!isSame(value, now))
          yield { name, references: [{ holder, variable: name, isTopLevel }], assignments: [[value, now]] };
      }
    }
  }

  *#changedObjects(objects: Snapshots): Generator<Change> {
    for (const [before, name] of objects) {
      const { object, only, properties } = before;
      if (before.isWeak) yield* this.#changedWeakEntries(before, name);
      // A search with a global pattern moves its `lastIndex`.
      if (before.isWeak || types.isRegExp(object)) continue;
      this.#cost += 5 + before.size;
      if (before.isCurrent()) continue;
      const now = before.retake();
      const keys: (string | symbol)[] = [];
      for (const [key, value] of now.properties)
        if (
          !isSame(properties.get(key), value) &&
          !(sharedPackageGlobals.has(value as object) && isGlobalObject(object))
        )
          keys.push(key);
      for (const key of properties.keys()) if (!now.properties.has(key)) keys.push(key);
      // Async hooks and Lockstep attach their own properties under symbols.
      const changed = keys.filter(
        (key) => key !== Symbol.hasInstance && !(types.isPromise(object) && typeof key === "symbol"),
      );
      const hasSameContents = before.hasContentsOf(now);
      if (changed.length === 0 && hasSameContents) continue;
      const isNumber = (key: string | symbol) => typeof key === "string" && typeof properties.get(key) === "number";
      yield {
        name,
        object,
        references: this.#referencesTo(object, only),
        addsFunction: functionsIn(now).some((fn) => !this.#reachable.references.has(fn)),
        numbers: hasSameContents && !only && changed.every(isNumber) ? (changed as string[]) : undefined,
        assignments: hasSameContents ? changed.map((key) => [properties.get(key), now.properties.get(key)]) : undefined,
      };
    }
  }

  /**
   * An entry is shared state only if its key is shared too. It counts as a change of the key as well, since that is how
   * compilers store `#private` fields.
   */
  *#changedWeakEntries({ object, entries }: Snapshot, name: string): Generator<Change> {
    const [before, collection] = [new Map(entries), object as WeakMap<object, unknown>];
    const { references, realms } = this.#reachable;
    this.#cost += references.size / 10;
    for (const key of [...references.keys(), ...realms] as object[]) {
      if (!before.has(key) && !collection.has(key)) continue;
      const now = types.isWeakMap(object) ? collection.get(key) : collection.has(key) ? key : undefined;
      if (isSame(before.get(key), now)) continue;
      const assignments = [[before.get(key), now]] as const;
      yield { name, object, references: this.#referencesTo(object), assignments };
      if (before.has(key)) yield { name, object: key, references: this.#referencesTo(key), assignments };
    }
  }

  *#changedFields(watched: Selection["fields"]): Generator<Change> {
    const current = new Map<object, ReadonlyMap<string, unknown>>();
    for (const { owner: object, key, name, value } of watched) {
      const fields = cached(current, object, () => new Map(this.#inspector.privateFieldsOf(object)));
      if (isSame(value, fields.get(key))) continue;
      const numbers = typeof value === "number" ? [key] : undefined;
      yield { name, object, references: this.#referencesTo(object), numbers, assignments: [[value, fields.get(key)]] };
    }
    this.#cost += current.size * inspectorCost;
  }

  #referencesTo(object: object, only?: Snapshot["only"]): readonly Reference[] {
    if (only && isGlobalObject(object)) return this.#reachable.referencesToGlobal(only[0]!);
    return (this.#reachable.references.get(object) ?? []).filter(({ variable }) => !only || only.includes(variable!));
  }
}
