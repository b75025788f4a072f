/**
 * Finds everything that the user's functions can reach other than through their arguments: the variables that they use
 * in enclosing scopes, the objects and functions in those, and so on. The traversal is breadth-first, so that the
 * limits cut off large libraries rather than the user's code.
 */

import { cached } from "../../base/source/index.ts";
import { factsOf, isNative, sourceOf } from "../javascript/index.ts";
import { effectsOf, ruleHelpers } from "../protocol/definition/index.ts";
import { isSame, pageOf, persistentMap } from "../protocol/runtime/index.ts";
import { builtin } from "./builtins.ts";
import type { Inspector, Internals, Scope } from "./inspector.ts";
import { type AnyFunction, isHook, isProgramCall } from "./interception.ts";
import { Snapshot } from "./snapshot.ts";
import { currentSources, type Source } from "./sources.ts";

/** The maximum total number of properties and entries. */
const maxValues = 200_000;

/** The frozen copy of the built-in functions that Node's own modules use, and the variables that lead into a loader. */
export const platformVariable = /^(?:primordials|require|jitiImport|__vite_ssr_(?:dynamic_import|import_meta)__)$/;

/** Node's own modules keep copies of the built-in functions under such names. The last two identify its timers. */
const nodeVariable =
  /^(?:primordials|internalBinding|(?:Array|Function|Promise|String)Prototype[A-Z]\w+|ObjectDefinePropert(?:y|ies)|ObjectSetPrototypeOf|ERR_INVALID_ARG_TYPE|knownTimersById|timerListQueue)$/;

/** Whether the outermost of a function's scopes is that of one of Node's own modules. */
export const isNodeScope = (scopes: readonly { readonly object: object }[]): boolean =>
  Object.keys(scopes.at(-1)?.object ?? {}).some((name) => nodeVariable.test(name));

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
}

export interface TraversalLimits {
  /** Replaces the inspector's `internalsOf`, for a caller that has a cache. */
  readonly internalsOf?: (fn: AnyFunction) => Internals;
  /** The maximum number of functions to visit (default 500). */
  readonly maxFunctions?: number;
  /** Further functions whose captures are wanted. */
  readonly sources?: readonly Source[];
  /** Whether to follow the targets of proxies, in which loaders wrap modules (default false). */
  readonly followsProxies?: boolean;
  /** Whether to leave out an object or a function, and what can only be reached through it. */
  readonly skips?: (value: object) => boolean;
  /** The same for a function, by its scopes. */
  readonly skipsScopes?: (scopes: readonly Scope[]) => boolean;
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
  isPartial = false;
  readonly #inspector: Inspector;
  readonly #sources = new Map<unknown, Source>();
  /**
   * Objects to skip. It starts with Lockstep's own functions and the runtime's objects, whose state must never be
   * reset.
   */
  readonly #seen = new Set<unknown>([persistentMap, pageOf, isSame, effectsOf, ...ruleHelpers]);
  readonly #queue: (readonly [value: object, name: string])[] = [];
  /** For the global object and compiled modules: the properties that the code refers to. Only these are tracked. */
  readonly #sharedProperties = new Map<object, Set<string>>();
  readonly #limits: TraversalLimits;
  #size = 0;
  /** The reference that is being followed. */
  #from: Reference;

  /** `roots` maps names to the values from which to start. */
  constructor(inspector: Inspector, roots: object, limits: TraversalLimits = {}) {
    const { maxFunctions = 500, skips } = limits;
    this.#limits = limits;
    this.#inspector = inspector;
    this.#from = { holder: roots };
    this.#addRealm(globalThis);
    for (const source of limits.sources ?? []) this.#sources.set(Reflect.get(source.owner, source.key), source);
    for (const [name, root] of Object.entries(roots)) this.#add(root, name);
    for (const [value, name] of this.#queue) {
      if (this.#size >= maxValues || this.variables.size >= maxFunctions) {
        this.isPartial = true;
        this.mayImportSources = true;
        break;
      }
      if (skips?.(value)) continue;
      this.#from = { holder: value };
      if (typeof value === "function") this.#visitFunction(value as AnyFunction, name);
      else this.#visitObject(value, name);
    }
    for (const [owner, keys] of this.#sharedProperties)
      for (const key of keys)
        this.objects.set(new Snapshot(owner, inspector, [key]), "globalThis" in owner ? `globalThis.${key}` : key);
  }

  #addRealm(realm: typeof globalThis): void {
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
    cached(this.references, value, () => []).push(this.#from);
    if (this.#seen.has(value)) return;
    this.#seen.add(value);
    if (!builtin("node:util")?.types.isProxy(value)) this.#queue.push([value as object, name]);
    else if (this.#limits.followsProxies) this.#add(this.#targetOf(value), name);
  }

  #targetOf(value: unknown): unknown {
    const isFollowed = this.#limits.followsProxies && builtin("node:util")?.types.isProxy(value);
    return isFollowed ? this.#targetOf(this.#inspector.targetOf(value as object)) : value;
  }

  #visitFunction(fn: AnyFunction, name: string): void {
    if (isProgramCall(fn) || isRequire(fn as unknown) || isImmutable(Object(fn.prototype))) return;
    const { scopes, bound, realm = globalThis } = this.#limits.internalsOf?.(fn) ?? this.#inspector.internalsOf(fn);
    if (this.#limits.skipsScopes?.(scopes)) return;
    if (!this.#seen.has(realm)) this.#addRealm(realm);
    if (bound) for (const part of [bound.target, bound.self, ...bound.given]) this.#add(part, name);
    for (const argument of bound?.given ?? []) this.#noteUnreplaceable(argument, name);
    if (isNative(fn)) return;
    const facts = factsOf(fn);
    const text = sourceOf(fn);
    // Resetting the state of Node's modules, such as the pool of `Buffer`, would corrupt the whole process.
    const isNodes = isNodeScope(scopes) && this.#inspector.fileOf(fn)?.startsWith("node:");
    const variables = variablesOf(fn, scopes).filter(({ depth }) => !isNodes || depth < scopes.length - 1);
    this.variables.set(fn, variables);
    for (const variable of variables) {
      if (platformVariable.test(variable.name)) continue;
      this.#from = { holder: fn, variable: variable.name, isTopLevel: variable.isTopLevel };
      const target = this.#targetOf(variable.value);
      if (isModule(target)) this.#visitModule(target, facts.namesProperty);
      else this.#follow(variable.value, variable.name, fn, true);
    }
    for (const [, global] of text.matchAll(/\bglobal(?:This)?\)?\.([\w$]+)/g)) {
      if (typeof Reflect.get(realm, global!) === "function") continue;
      this.#from = { holder: fn, variable: global, isTopLevel: true };
      this.#trackProperty(realm, global!);
      this.#add(Reflect.getOwnPropertyDescriptor(realm, global!)?.value, global!);
    }
    this.#from = { holder: fn };
    if (facts.hasStaticPrivateMembers) this.#visitPrivateFields(fn, name);
    // `super()` in a subclass of `Date` reads the clock.
    for (let child: object | null = fn; child; child = Object.getPrototypeOf(child)) {
      const parent: unknown = Object.getPrototypeOf(child);
      if (this.#sources.has(parent)) this.#follow(parent, "__proto__", child, false);
    }
    this.#keep(fn, name);
  }

  /** Compilers turn imports into properties of the module: only those that the function names are followed. */
  #visitModule(module: object, isUsed: (key: string) => boolean): void {
    for (const name of Object.keys(module).filter(isUsed)) {
      const value = valueIn(module, name);
      this.#from = { ...this.#from, variable: name };
      if (this.#sources.has(value)) this.mayImportSources = true;
      else if (!isNamespace(module)) this.#trackProperty(module, name);
      this.#follow(value, name, module, false);
    }
  }

  #trackProperty(owner: object, key: string): void {
    cached(this.#sharedProperties, owner, () => new Set()).add(key);
    cached(this.references, owner, () => []).push(this.#from);
  }

  #visitObject(object: object, name: string): void {
    if (isModule(object) || isImmutable(object) || isRuntimeObject(object)) return;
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
    for (const entry of snapshot.entries) for (const part of entry) this.#add(part, name);
    for (const [, value] of snapshot.entries) this.#noteUnreplaceable(value, name);
    if (Object.isFrozen(object)) for (const value of snapshot.properties.values()) this.#noteUnreplaceable(value, name);
    if (ArrayBuffer.isView(object) || Array.isArray(object)) return;
    for (const { get } of Object.values(Object.getOwnPropertyDescriptors(object))) this.#add(get, name);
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

/** Reads a property, allowing for module bindings that throw before they are initialized. */
function valueIn(object: object, name: string): unknown {
  try {
    return Reflect.get(object, name);
  } catch {
    return undefined;
  }
}

/** Whether a value is `require`, under any name. Its cache leads to every module in the process. */
export const isRequire = (value: unknown): value is NodeJS.Require =>
  typeof value === "function" && Object.hasOwn(value, "cache") && Object.hasOwn(value, "resolve");

const isNamespace = (module: object): boolean => builtin("node:util")?.types.isModuleNamespaceObject(module) ?? false;

export const isModule = (value: unknown): value is object =>
  typeof value === "object" &&
  value !== null &&
  !builtin("node:util")?.types.isProxy(value) &&
  (valueIn(value, "__esModule") === true || Object.prototype.toString.call(value) === "[object Module]");

/**
 * Whether this is a collection of `immutable`. These mutate themselves only to cache hashes, which is not hidden state.
 */
const isImmutable = (object: object): boolean => "@@__IMMUTABLE_ITERABLE__@@" in object;

/** Whether this is a stream, a socket or a similar object of the runtime. */
const isRuntimeObject = (object: object): boolean =>
  object instanceof builtin("node:events")! && ("pipe" in object || "_handle" in object);

function isUserClass(prototype: object): boolean {
  const made: unknown = Reflect.getOwnPropertyDescriptor(prototype, "constructor")?.value;
  return typeof made !== "function" || !isNative(made);
}
