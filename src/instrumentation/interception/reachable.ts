/**
 * Finds everything that the user's functions can reach other than through their arguments: the variables that they use
 * in enclosing scopes, the objects and functions in those, and so on. The traversal is breadth-first, so that the
 * limits cut off large libraries rather than the user's code.
 */

import { cached } from "../../base/support/index.ts";
import { factsOf, globalObjectNames, isNative, mentions, sourceOf } from "../javascript/index.ts";
import { builtin } from "./builtins.ts";
import { packageOf } from "./call-site.ts";
import { addedProcessKeys, type GlobalKey, isGlobalObject, isPlatformGlobal } from "./global-variables.ts";
import type { Inspector, Internals, Scope } from "./inspector.ts";
import { type AnyFunction, isHook, isProgramCall } from "./interception.ts";
import {
  isAsyncResource,
  isImmutable,
  isModule,
  isNamespace,
  isRequire,
  isRuntimeObject,
  isUserClass,
  mockImplementationOf,
  valueIn,
} from "./object-kinds.ts";
import { Snapshot } from "./snapshot.ts";
import { currentSources, type Source } from "./sources.ts";

/** The maximum total number of properties and entries. */
const maxValues = 200_000;

/** What may be spent on the global variables that no function names, after everything else has been visited. */
const unnamedGlobalsBudget = { functions: 100, values: 20_000 };

/** The frozen copy of the built-in functions that Node's own modules use, and the variables that lead into a loader. */
export const platformVariable = /^(?:primordials|require|jitiImport|__vite_ssr_(?:dynamic_import|import_meta)__)$/;

/** Vitest's tables of all mocks in the process. Through them, one spy would reach the code of unrelated tests. */
const mockRegistries = ["REGISTERED_MOCKS", "MOCK_CONFIGS", "MOCK_RESTORE"];

/** A variable of an enclosing scope that a function names. */
export interface Variable {
  readonly name: string;
  readonly value: unknown;
  /** The index of its scope in the function's scope chain. */
  readonly depth: number;
  readonly isTopLevel: boolean;
}

/** A reference to a clock, a random source or a timer that replacing the global function does not affect. */
export interface Capture {
  readonly source: Source;
  readonly value: AnyFunction;
  readonly name: string;
  /** The object that has it as a property, or the function that names it as a variable. */
  readonly holder: object;
  readonly isVariable: boolean;
}

export interface PrivateField {
  readonly owner: object;
  /** The field name, including the `#`. */
  readonly key: string;
  readonly name: string;
  readonly value: unknown;
}

/** A reference from one object or function to another. */
export interface Reference {
  readonly holder: object;
  /** Set if the holder is a function that names the target as a variable, an import or a global. */
  readonly variable?: string | undefined;
  /** Whether that variable is declared at the top level of a module. */
  readonly isTopLevel?: boolean;
  /** Set for a global variable that the holder may use without naming it, as in `globalThis[key]`. */
  readonly isUnnamed?: boolean;
}

export interface TraversalLimits {
  /** Functions of Lockstep that the code may call. They are not visited. */
  readonly ownFunctions?: readonly object[];
  /** Replaces the inspector's `internalsOf`, for a caller that has a cache. */
  readonly internalsOf?: (fn: AnyFunction) => Internals;
  /** The maximum number of functions to visit (default 500). */
  readonly maxFunctions?: number;
  /** How many more may be visited in the user's own files, since a library such as lodash can use up `maxFunctions`. */
  readonly reservedFunctions?: number;
  /** Further functions whose captures are wanted. */
  readonly sources?: readonly Source[];
  /** Whether to include the global variables that no function appears to use. The global object is their holder. */
  readonly hasAllGlobals?: boolean;
  /** Whether to leave out an object or a function, and what can only be reached through it. */
  readonly skips?: (value: object) => boolean;
}

export class Reachable {
  readonly variables = new Map<AnyFunction, readonly Variable[]>();
  /** The reachable objects, each with the name under which it was first found. */
  readonly objects = new Map<Snapshot, string>();
  /** The references to each object. A root is held by the object of roots. */
  readonly references = new Map<unknown, Reference[]>();
  readonly captures: Capture[] = [];
  /** The sources used by code that runs with a different global object from Lockstep's. */
  readonly otherRealms: Source[] = [];
  readonly privateFields: PrivateField[] = [];
  /** Private fields that hold a source, as in `#now = Date.now`. */
  readonly capturingFields: (PrivateField & { readonly source: Source })[] = [];
  /** Clocks and random sources that are held where they cannot be replaced, by the name of what holds them. */
  readonly unreplaceable = new Map<string, Source>();
  /** Whether the code may call a source by a name that it has imported from one of Node's modules. */
  mayImportSources = false;
  /** Whether the traversal ended at one of its limits. */
  readonly isPartial: boolean;
  /** The global variables that no function names, and whose traversal has exhausted its budget. */
  readonly cutGlobals = new Set<string>();
  readonly #inspector: Inspector;
  readonly #sources = new Map<unknown, Source>();
  /**
   * Objects to skip. It starts with Lockstep's own functions and the runtime's objects, whose state must never be
   * reset.
   */
  readonly #seen: Set<unknown>;
  readonly #queue: (readonly [value: object, name: string])[] = [];
  /** For compiled modules: the properties that the code refers to. Only these are tracked. */
  readonly #sharedProperties = new Map<object, Set<string>>();
  /** For each global object, the keys that have been tracked or dismissed. */
  readonly #globalKeys = new Map<object, Set<GlobalKey>>();
  /** The functions that name each global variable, which need not exist yet. */
  readonly #globalUsers = new Map<GlobalKey, object[]>();
  /** The functions and objects through which code can use any global variable. */
  readonly #globalHolders = new Set<object>();
  readonly #ignoredGlobals = new Set<GlobalKey>();
  readonly #processKeys = new Set<string>();
  readonly #limits: TraversalLimits;
  /** Set while the unnamed globals are visited: the weak collections, with the entries that have not been followed. */
  #deferred: { readonly holder: object; readonly name: string; readonly entries: Map<unknown, unknown> }[] | undefined;
  #size = 0;
  /** The reference that is being followed. */
  #from: Reference;

  /** `roots` maps names to the values from which to start. */
  constructor(inspector: Inspector, roots: object, limits: TraversalLimits = {}) {
    this.#limits = limits;
    this.#seen = new Set(limits.ownFunctions);
    this.#inspector = inspector;
    this.#from = { holder: roots };
    this.#addRealm(globalThis);
    for (const source of limits.sources ?? []) this.#sources.set(Reflect.get(source.owner, source.key), source);
    for (const [name, root] of Object.entries(roots)) this.#add(root, name);
    this.isPartial = this.#visitQueue(limits.maxFunctions ?? 500, maxValues, limits.reservedFunctions).length > 0;
    this.mayImportSources ||= this.isPartial;
    this.#visitUnnamedGlobals();
    for (const [owner, keys] of this.#sharedProperties)
      for (const key of keys) this.objects.set(new Snapshot(owner, inspector, [key]), key);
  }

  /** Whether the code names a global variable other than the platform's, or can use any. */
  get usesGlobals(): boolean {
    return this.#globalUsers.size + this.#globalHolders.size > 0;
  }

  get realms(): readonly object[] {
    return [...this.#globalKeys.keys()];
  }

  /** Some of the roots, and all that they reach through the references that `isFollowed` accepts. */
  reachedFrom(roots: readonly unknown[], isFollowed: (reference: Reference) => boolean = () => true): Set<unknown> {
    const targets = new Map<unknown, (readonly [target: unknown, Reference])[]>();
    for (const [target, references] of this.references)
      for (const reference of references) cached(targets, reference.holder, () => []).push([target, reference]);
    const reached = new Set<unknown>(roots.filter((root) => root !== undefined));
    for (const holder of reached)
      for (const [target, reference] of targets.get(holder) ?? [])
        if (!reached.has(target) && isFollowed(reference)) reached.add(target);
    return reached;
  }

  /** The references through which the code can use a global variable. */
  referencesToGlobal(key: GlobalKey): readonly Reference[] {
    const common = { variable: String(key), isTopLevel: true };
    const named = (this.#globalUsers.get(key) ?? []).map((holder) => ({ ...common, holder }));
    if (this.#ignoredGlobals.has(key)) return named;
    const isUnused = named.length + this.#globalHolders.size === 0;
    const holders = isUnused && this.#limits.hasAllGlobals ? this.realms : [...this.#globalHolders];
    return [...named, ...holders.map((holder) => ({ ...common, holder, isUnnamed: true }))];
  }

  /** Adds the global variables that have appeared since the traversal to `objects`, as absent. Returns whether any has. */
  trackNewGlobals(): boolean {
    const added = [...this.#trackGlobals(), ...this.#trackProcess()];
    for (const { properties } of added) properties.clear();
    return added.length > 0;
  }

  /** Call it after loading a module: the global variables that it has created then count only where code names them. */
  ignoreNewGlobals(): void {
    for (const [realm, known] of this.#globalKeys)
      for (const key of Reflect.ownKeys(realm)) if (!known.has(key)) this.#ignoredGlobals.add(key);
  }

  /** Takes a snapshot of each global variable that has none yet and that the code can use. */
  #trackGlobals(): readonly Snapshot[] {
    const added: Snapshot[] = [];
    if (!this.usesGlobals && !this.#limits.hasAllGlobals) return added;
    for (const [realm, known] of this.#globalKeys)
      for (const key of Reflect.ownKeys(realm)) {
        if (known.has(key)) continue;
        known.add(key);
        if (isPlatformGlobal(realm, key) || this.referencesToGlobal(key).length === 0) continue;
        added.push(new Snapshot(realm, this.#inspector, [key]));
        this.objects.set(added.at(-1)!, `globalThis.${String(key)}`);
      }
    return added;
  }

  /**
   * Like `#trackGlobals`, for properties such as `process.cache`. Packages mark `process` with names that begin with an
   * underscore, so those count only where a function names them.
   */
  #trackProcess(): readonly Snapshot[] {
    return (this.#limits.hasAllGlobals ? addedProcessKeys(this.#processKeys) : []).flatMap((key) => {
      const users: object[] = [...this.variables.keys()].filter((fn) => factsOf(fn).namesProperty(key));
      if (!key.startsWith("_")) users.push(globalThis);
      if (users.length === 0) return [];
      const snapshot = new Snapshot(process, this.#inspector, [key]);
      this.objects.set(snapshot, `process.${key}`);
      for (const holder of users) {
        this.#from = { holder, variable: key, isTopLevel: true, isUnnamed: true };
        cached(this.references, process, () => []).push(this.#from);
        this.#add(snapshot.properties.get(key), `process.${key}`);
      }
      return snapshot;
    });
  }

  /** These may have nothing to do with the code, so the clocks in them are not reported. */
  #visitUnnamedGlobals(): void {
    for (const { properties } of this.#trackGlobals())
      for (const [key, value] of properties)
        for (const reference of this.referencesToGlobal(key)) {
          this.#from = reference;
          if (reference.isUnnamed && !isGlobalObject(value)) this.#add(value, String(key));
        }
    this.#trackProcess();
    const [clocks, holders] = [this.unreplaceable.size, this.#globalHolders.size];
    const { functions, values } = unnamedGlobalsBudget;
    const [maxFunctions, maxSize] = [this.variables.size + functions, this.#size + values];
    this.#deferred = [];
    const cut = new Set<object>();
    while (this.#queue.length > 0) {
      for (const value of this.#visitQueue(maxFunctions, maxSize)) cut.add(value);
      // Only code that has the key can get a weak entry. zod's global registry has the schemas of the whole process.
      for (const { holder, name, entries } of this.#deferred) {
        this.#from = { holder };
        for (const [key, value] of entries) if (this.#seen.has(key) && entries.delete(key)) this.#add(value, name);
      }
    }
    for (const value of cut) {
      const [first] = this.references.get(value) ?? [];
      if (first?.isUnnamed) this.cutGlobals.add(first.variable!);
      else if (first) cut.add(first.holder);
    }
    for (const name of [...this.unreplaceable.keys()].slice(clocks)) this.unreplaceable.delete(name);
    for (const holder of [...this.#globalHolders].slice(holders)) this.#globalHolders.delete(holder);
  }

  /** Empties the queue, and returns the values that were beyond the limits. */
  #visitQueue(maxFunctions: number, maxSize: number, reserved = 0): readonly object[] {
    const cut: object[] = [];
    const hasRoomFor = (fn: AnyFunction): boolean =>
      this.variables.size < maxFunctions || (this.variables.size < maxFunctions + reserved && !this.#isInLibrary(fn));
    for (const [value, name] of this.#queue) {
      this.#from = { holder: value };
      if (this.#size >= maxSize || (typeof value === "function" && !hasRoomFor(value as AnyFunction))) cut.push(value);
      else if (this.#limits.skips?.(value)) this.#add(mockImplementationOf(value), name);
      else if (typeof value === "function") this.#visitFunction(value as AnyFunction, name);
      else this.#visitObject(value, name);
    }
    this.#queue.length = 0;
    return cut;
  }

  #isInLibrary(fn: AnyFunction): boolean {
    return packageOf(this.#inspector.fileOf(fn) ?? "") !== undefined;
  }

  #addRealm(realm: typeof globalThis): void {
    this.#globalKeys.set(realm, new Set());
    const sources = currentSources(realm);
    for (const source of sources) this.#sources.set(Reflect.get(source.owner, source.key), source);
    // Fake timers replace the global `performance`, and leave the real one to modules that have kept it.
    const elapsed = sources.find(({ name }) => name === "performance.now");
    if (elapsed) this.#sources.set(builtin("node:perf_hooks")?.performance.now ?? elapsed, elapsed);
    for (const owner of [realm, realm.console, ...sources.map(({ owner }) => owner)]) this.#seen.add(owner);
    if (realm !== globalThis) this.otherRealms.push(...sources);
  }

  #add(value: unknown, name: string): void {
    if (Object(value) !== value || this.#sources.has(value)) return;
    if (this.#globalKeys.has(value as object)) {
      this.#globalHolders.add(this.#from.holder);
      return;
    }
    cached(this.references, value, () => []).push(this.#from);
    if (this.#seen.has(value)) return;
    this.#seen.add(value);
    if (!builtin("node:util")?.types.isProxy(value)) this.#queue.push([value as object, name]);
    else this.#add(this.#targetOf(value), name);
  }

  #targetOf(value: unknown): unknown {
    return builtin("node:util")?.types.isProxy(value)
      ? this.#targetOf(this.#inspector.targetOf(value as object))
      : value;
  }

  #visitFunction(fn: AnyFunction, name: string): void {
    if (isProgramCall(fn) || isRequire(fn as unknown) || isImmutable(Object(fn.prototype))) return;
    const { scopes, bound, realm = globalThis } = this.#limits.internalsOf?.(fn) ?? this.#inspector.internalsOf(fn);
    if (!this.#seen.has(realm)) this.#addRealm(realm);
    if (bound) for (const part of [bound.target, bound.self, ...bound.given]) this.#add(part, name);
    for (const argument of bound?.given ?? []) this.#noteUnreplaceable(argument, name);
    if (isNative(fn)) return;
    const facts = factsOf(fn);
    const variables = variablesOf(fn, scopes);
    // Resetting the state of Node's modules, such as the pool of `Buffer`, would corrupt the whole process. Of Node's
    // functions, only the properties and the functions that they wrap are followed, as for `promisify(save)`.
    if (this.#inspector.isNodeFunction(fn)) {
      for (const { value, isTopLevel } of variables)
        if (!isTopLevel && typeof value === "function") this.#add(value, name);
      this.#keepAssignedProperties(fn, name);
      return;
    }
    this.variables.set(fn, variables);
    for (const variable of variables) {
      if (platformVariable.test(variable.name) || variable.value === realm) continue;
      if (variable.isTopLevel && mockRegistries.includes(variable.name)) continue;
      this.#from = { holder: fn, variable: variable.name, isTopLevel: variable.isTopLevel };
      const target = this.#targetOf(variable.value);
      if (!isModule(target)) this.#follow(variable.value, variable.name, fn, true);
      else {
        this.#visitModule(target, facts.namesProperty);
        if (facts.variables?.get(variable.name)?.escapes) this.#visitWholeModule(target);
      }
    }
    this.#visitGlobalsOf(fn, variables, realm);
    this.#from = { holder: fn };
    if (facts.hasStaticPrivateMembers) this.#visitPrivateFields(fn, name);
    // `super()` in a subclass of `Date` reads the clock.
    for (let child: object | null = fn; child; child = Object.getPrototypeOf(child)) {
      const parent: unknown = Object.getPrototypeOf(child);
      if (this.#sources.has(parent)) this.#follow(parent, "__proto__", child, false);
      else if (typeof parent === "function" && !isNative(parent)) this.#add(parent, name);
    }
    this.#keep(fn, name);
  }

  /** The user's code can keep state on one of Node's functions or classes, as in `lookup.cache = new Map()`. */
  #keepAssignedProperties(fn: AnyFunction, name: string): void {
    // The caches of `Module` lead to every module in the process.
    if (Object.is(fn, builtin("node:module"))) return;
    for (const owner of [fn, fn.prototype].filter((one) => Object(one) === one && !isRuntimeObject(one))) {
      const snapshot = new Snapshot(owner, this.#inspector);
      this.objects.set(snapshot, name);
      // An assignment makes an enumerable property, unlike the declaration of a method.
      for (const [key, value] of snapshot.properties)
        if (Object.prototype.propertyIsEnumerable.call(owner, key)) this.#add(value, `${name}.${String(key)}`);
    }
  }

  /** Follows the globals that a function names: directly, or as properties of a variable that holds the global object. */
  #visitGlobalsOf(fn: AnyFunction, variables: readonly Variable[], realm: object): void {
    const used = factsOf(fn).variables;
    if (!used) this.#globalHolders.add(fn);
    for (const [name, { members, escapes }] of used ?? []) {
      const variable = variables.find((one) => one.name === name);
      const isRealm = variable ? variable.value === realm : globalObjectNames.includes(name) && name in realm;
      if (isRealm && escapes) this.#globalHolders.add(fn);
      for (const key of isRealm ? members : variable ? [] : [name]) {
        if (isPlatformGlobal(realm, key)) continue;
        cached(this.#globalUsers, key, () => []).push(fn);
        this.#from = { holder: fn, variable: key, isTopLevel: true };
        const { value, get } = Reflect.getOwnPropertyDescriptor(realm, key) ?? {};
        this.#follow(value ?? get, key, realm, false);
      }
    }
  }

  /** Compilers turn imports into properties of the module: only those that the function names are followed. */
  #visitModule(module: object, isUsed: (key: string) => boolean): void {
    for (const name of Object.keys(module).filter(isUsed)) {
      const value = valueIn(module, name);
      this.#from = { ...this.#from, variable: name };
      if (this.#sources.has(value)) this.mayImportSources = true;
      else if (!isNamespace(module)) this.#trackProperty(module, name);
      this.#follow(value, name, module, false);
      // After `export { n as count }`, only the getter connects the two names.
      const getter = isNamespace(module) ? undefined : Reflect.getOwnPropertyDescriptor(module, name)?.get;
      if (getter && typeof value !== "function" && !mentions(getter, name)) this.#add(getter, name);
    }
  }

  /** Follows all exports of a module that is used as a value, as in `handlers[type]`, unless it is a package or Node's. */
  #visitWholeModule(module: object): void {
    const first = Object.keys(module).find((key) => typeof valueIn(module, key) === "function");
    const file = first === undefined ? "" : this.#inspector.fileOf(valueIn(module, first) as AnyFunction);
    if (file !== undefined && !file.startsWith("node:") && packageOf(file) === undefined)
      this.#visitModule(module, () => true);
  }

  #trackProperty(owner: object, key: string): void {
    cached(this.#sharedProperties, owner, () => new Set()).add(key);
    cached(this.references, owner, () => []).push(this.#from);
  }

  #visitObject(object: object, name: string): void {
    if (isModule(object)) this.#visitWholeModule(object);
    if (isModule(object) || isImmutable(object) || isRuntimeObject(object)) return;
    if (builtin("node:util")?.types.isPromise(object)) this.#add(this.#inspector.promiseStateOf(object).value, name);
    const prototype = Object.getPrototypeOf(object) as object | null;
    if (prototype && isUserClass(prototype)) {
      this.#add(prototype, name);
      this.#visitPrivateFields(object, name);
    }
    this.#keep(object, name);
  }

  #visitPrivateFields(owner: object, ownerName: string): void {
    for (const [key, value] of this.#inspector.privateFieldsOf(owner)) {
      const name = `${ownerName}.${key}`;
      const source = typeof value === "function" ? this.#sourceOf(value as AnyFunction) : undefined;
      const field = { owner, key, name, value };
      if (source) this.capturingFields.push({ ...field, source });
      else {
        this.privateFields.push(field);
        this.#add(value, name);
      }
    }
  }

  #keep(object: object, name: string): void {
    const snapshot = new Snapshot(object, this.#inspector);
    this.objects.set(snapshot, name);
    this.#size += 1 + snapshot.size;
    for (const [key, value] of snapshot.properties)
      if (typeof key === "string") this.#follow(value, key, object, false, `${name}.${key}`);
      else if (!isAsyncResource(object)) this.#add(value, name);
    if (this.#deferred && snapshot.isWeak)
      this.#deferred.push({ holder: object, name, entries: new Map(snapshot.entries) });
    else for (const entry of snapshot.entries) for (const part of entry) this.#add(part, name);
    for (const [, value] of snapshot.entries) this.#noteUnreplaceable(value, name);
    if (Object.isFrozen(object)) for (const value of snapshot.properties.values()) this.#noteUnreplaceable(value, name);
    if (ArrayBuffer.isView(object) || Array.isArray(object)) return;
    for (const { get, set } of Object.values(Object.getOwnPropertyDescriptors(object)))
      for (const accessor of [get, set]) this.#add(accessor, name);
  }

  #follow(value: unknown, name: string, holder: object, isVariable: boolean, path = name): void {
    const fn = value as AnyFunction;
    const source = typeof value === "function" ? this.#sourceOf(fn) : undefined;
    if (source) this.captures.push({ source, value: fn, name, holder, isVariable });
    else this.#add(value, path);
  }

  /** `Date` itself is left out: tables of constructors hold it without reading the clock. */
  #noteUnreplaceable(value: unknown, holderName: string): void {
    const source = typeof value === "function" ? this.#sourceOf(value as AnyFunction) : undefined;
    if (source && source.kind !== "timer" && source.name !== "Date") this.unreplaceable.set(holderName, source);
  }

  #sourceOf(fn: AnyFunction): Source | undefined {
    if (isHook(fn)) return undefined;
    const isBound = Reflect.getOwnPropertyDescriptor(fn, "name")?.value?.startsWith?.("bound ");
    const target = isBound ? this.#inspector.internalsOf(fn).bound?.target : fn;
    return this.#sources.get(target) ?? (target && this.#dateSourceOf(target));
  }

  /** Recognizes the real `Date` and `Date.now` while fake timers have replaced them. */
  #dateSourceOf(fn: AnyFunction): Source | undefined {
    const name = /^function (now|Date)\(\) \{ \[native code\] \}$/.exec(sourceOf(fn))?.[1];
    return name === undefined ? undefined : this.#sources.get(name === "now" ? Date.now : Date);
  }
}

/** The variables in a function's scopes that it uses: all of them, if its text cannot be analysed. */
export const variablesOf = (fn: AnyFunction, scopes: readonly Scope[]): readonly Variable[] =>
  variablesIn(scopes, factsOf(fn).variables?.keys() ?? new Set(scopes.flatMap(({ object }) => Object.keys(object))));

/** Resolves each name in the innermost scope that declares it. */
export function variablesIn(scopes: readonly Scope[], names: Iterable<string>): readonly Variable[] {
  return [...names].flatMap((name) => {
    const depth = scopes.findIndex(({ object }) => Object.hasOwn(object, name));
    return depth < 0
      ? []
      : [{ name, depth, isTopLevel: depth === scopes.length - 1, value: valueIn(scopes[depth]!.object, name) }];
  });
}
