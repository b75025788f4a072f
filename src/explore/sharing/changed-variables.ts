/** Traces changes outside the nodes back to variables of the user's that some code reads, or else to packages. */
import { Socket } from "node:net";
import { types } from "node:util";
import { cached } from "../../base/support/index.ts";
import {
  arrowsWithHiddenThis,
  hidesState,
  type Inspector,
  isGlobalObject,
  isModule,
  packageOf,
  type Reachable,
  type Reference,
  unwatchedFields,
} from "../../instrumentation/interception/index.ts";
import {
  actsOnOldState,
  factsOf,
  globalObjectNames,
  isNative,
  mayBeReadInBackground,
  mentions,
  parseFile,
  propertyNamed,
  type Syntax,
  type Use,
  usesIn,
  ValueFlow,
  variableNamed,
  writingMethods,
} from "../../instrumentation/javascript/index.ts";
import { type AnyFunction, type Change, isHook, isOwn } from "../runtime/index.ts";

/** Stands for a package where the code is Node's or Lockstep's own. Changes of their state are not reported. */
const platform = "(platform)";

export class ChangedVariables {
  /** The user's variables that have changed, and those of them that the code reads. */
  readonly written = new Set<string>();
  readonly read = new Set<string>();
  /** Like `written`, with the variables in which no use is visible. */
  readonly changed = new Set<string>();
  /** The collections of the user's to which a function has been added that background work may call. */
  readonly callbackLists = new Set<string>();
  /** The packages whose own state has changed. */
  readonly packages = new Set<string>();
  readonly #inspector: Inspector;
  readonly #reachable: Reachable;
  readonly #files = new Map<unknown, string>();
  readonly #scripts = new Map<unknown, Syntax | undefined>();
  /** What the roots reach. */
  readonly #reached: Set<unknown>;
  readonly #functions: readonly AnyFunction[];
  readonly #flow: ValueFlow;
  readonly #names = new Map<object, readonly string[]>();

  /** Only the code that `roots` reach counts. */
  constructor(inspector: Inspector, reachable: Reachable, roots: readonly unknown[], changes: Iterable<Change>) {
    this.#inspector = inspector;
    this.#reachable = reachable;
    this.#reached = reachable.reachedFrom(roots);
    this.#functions = [...reachable.variables.keys()].filter((fn) => this.#reached.has(fn));
    const conditions = [...reachable.variables.keys()].filter((fn) => !this.#reached.has(fn));
    this.#flow = new ValueFlow({
      functions: this.#functions,
      isFollowed: (fn) => this.#isUsers(fn),
      namesOf: (fn) => this.#namesOf(fn),
      isResultRead: (fn) =>
        roots.includes(fn) && conditions.some((one) => this.#namesOf(fn).some(factsOf(one).namesProperty)),
    });
    for (const change of changes) this.#trace(change);
  }

  /** The fields that the code writes and reads where no change can be seen. */
  get unwatched(): readonly string[] {
    return unwatchedFields(
      this.#inspector,
      this.#reachable,
      (fn) => this.#reached.has(fn) && this.#packageOf(fn) === undefined,
    );
  }

  /** The user's variables that lead to state in which no change can be seen, such as a generator or a hidden `this`. */
  get opaque(): readonly string[] {
    const { references } = this.#reachable;
    return this.#variablesLeadingTo([
      ...[...this.#reached].filter((one) => !isHook(one as AnyFunction) && hidesState(one)),
      ...arrowsWithHiddenThis([...references.keys()], (fn) => this.#reached.has(fn) && this.#isUsers(fn)),
    ]);
  }

  /** The user's variables that lead to a real connection, such as a pool that has been used before the search. */
  get connected(): readonly string[] {
    const isConnected = (one: unknown) => !types.isProxy(one) && one instanceof Socket && one.remotePort !== undefined;
    return this.#variablesLeadingTo([...this.#reached].filter(isConnected), true);
  }

  #variablesLeadingTo(targets: readonly unknown[], passesPackages = false): readonly string[] {
    const { references } = this.#reachable;
    const values = new Set(targets);
    const names: string[] = [];
    for (const value of values)
      for (const { holder, variable, isUnnamed } of references.get(value) ?? []) {
        if (isUnnamed || !this.#reached.has(holder)) continue;
        if (variable === undefined) values.add(holder);
        else if (this.#isUsers(holder)) names.push(variable);
        else if (passesPackages) values.add(holder);
      }
    return names;
  }

  /** Follows references backwards to the nearest variables. Those inside a package's closures belong to their object. */
  #trace({ name, references, object, numbers, assignments, addsFunction }: Change): void {
    const isLazy = assignments?.every(isInitialization);
    const isCounter = numbers?.every((key) => this.#isCounter(key)) ?? false;
    const seen = new Set<unknown>([object]);
    const ownersOf = (list: readonly Reference[]) => list.filter(({ holder }) => this.#reached.has(holder));
    let level = ownersOf(references);
    let inside =
      level.length > 0 && !isGlobalObject(object)
        ? this.#packageOf(typeof object === "function" ? object : object?.constructor)
        : undefined;
    // An `EventEmitter` or a `URL` in a variable of the user's is the user's state.
    if (inside === platform) inside = undefined;
    let isFound = false;
    while (level.length > 0) {
      // A package that merely has the global object does not own a variable that the user's code can use.
      const isUsers = ({ holder, variable }: Reference) =>
        variable !== undefined && this.#packageOf(holder) === undefined;
      if (level.some(isUsers)) level = level.filter((one) => !one.isUnnamed || isUsers(one));
      const variables = level.filter(({ variable }) => variable !== undefined);
      // Code that a package has generated has no file.
      const ofPackages = variables.filter(
        ({ holder }) => this.#packageOf(holder) !== undefined || (inside !== undefined && !this.#files.get(holder)),
      );
      inside ??= this.#packageOf(ofPackages[0]?.holder);
      // A package that fills in a value on first use has no state that the user could move.
      if (!isFound && inside !== undefined && (isLazy || ofPackages.some(({ isTopLevel }) => isTopLevel))) {
        if (inside !== platform && !isCounter) this.packages.add(inside);
        return;
      }
      for (const { holder, variable, isUnnamed } of variables.filter((one) => !ofPackages.includes(one))) {
        isFound = true;
        this.changed.add(variable!);
        const uses = isUnnamed ? ["readAll"] : this.#usesOfVariable(variable!);
        if (uses.length > 0) this.written.add(variable!);
        if (addsFunction && inside === undefined && this.#mayBeDrained(object, holder as AnyFunction, variable!))
          this.callbackLists.add(variable!);
        if (uses.includes("write") && [...seen].some((one) => this.#hasActingMethod(one))) this.read.add(variable!);
        if (uses.includes("readAll") || (!isCounter && uses.includes("read"))) this.read.add(variable!);
      }
      level = level
        .filter((one) => one.variable === undefined || (ofPackages.includes(one) && !one.isTopLevel))
        .filter(({ holder }) => seen.size < seen.add(holder).size)
        .flatMap(({ holder }) => ownersOf(this.#reachable.references.get(holder) ?? []));
    }
    // No variable holds the object of a bound function, or an export of a module that a node has imported.
    if (isFound || !(this.#reached.has(object) || ownersOf(references).length > 0)) return;
    this.changed.add(name);
    if (!isCounter) for (const set of [this.written, this.read]) set.add(name);
  }

  /** Whether background work may read a collection. That is assumed unless it is the value of `variable` in `user`. */
  #mayBeDrained(collection: unknown, user: AnyFunction, variable: string): boolean {
    if (this.#reachable.variables.get(user)?.find(({ name }) => name === variable)?.value !== collection) return true;
    const syntax = cached(this.#scripts, this.#inspector.locationOf(user)?.scriptId, () =>
      parseFile(this.#inspector.scriptOf(user) ?? "", "script.js"),
    );
    return !syntax || mayBeReadInBackground(syntax, variable);
  }

  /** Whether an object has a method of the user's that is named like a write, such as `add`, but does more. */
  #hasActingMethod(object: unknown): boolean {
    const methodOf = (key: string): object | undefined => {
      for (let owner = object; owner && !types.isProxy(owner); owner = Object.getPrototypeOf(owner)) {
        const method: unknown = Object.getOwnPropertyDescriptor(owner, key)?.value;
        if (typeof method === "function") return !isNative(method) && this.#isUsers(method) ? method : undefined;
      }
      return undefined;
    };
    return writingMethods.some((key) => {
      const method = methodOf(key);
      return method && actsOnOldState(method, methodOf);
    });
  }

  #isUsers(fn: object): boolean {
    return this.#packageOf(fn) === undefined;
  }

  #packageOf(fn: unknown): string | undefined {
    const file =
      typeof fn === "function" ? cached(this.#files, fn, () => this.#inspector.fileOf(fn as AnyFunction) ?? "") : "";
    return file && (file.startsWith("node:") || isOwn(file)) ? platform : packageOf(file);
  }

  #usesOfVariable(name: string): readonly Use[] {
    return this.#functions.flatMap((fn) => {
      if (!mentions(fn, name) || this.#packageOf(fn) !== undefined) return [];
      const namespaces = this.#reachable.variables.get(fn)!.flatMap((one) => (isNamespace(one.value) ? one.name : []));
      return usesIn(fn, variableNamed(name, [...namespaces, ...globalObjectNames]), this.#flow);
    });
  }

  #isCounter(property: string): boolean {
    const uses = this.#functions.flatMap((fn) =>
      factsOf(fn).namesProperty(property) ? usesIn(fn, propertyNamed(property), this.#flow) : [],
    );
    return uses.includes("increment") && uses.every((use) => use === "increment" || use === "write");
  }

  /** The variables and properties that hold a function, or a wrapper of it such as a bound function or a mock. */
  #namesOf(fn: object): readonly string[] {
    return cached(this.#names, fn, () => {
      const [names, wrappers] = [new Set<string>(), new Set([fn])];
      for (const one of wrappers)
        for (const { holder, variable } of this.#reachable.references.get(one) ?? []) {
          const holds = (key: string) => Reflect.getOwnPropertyDescriptor(holder, key)?.value === one;
          const keys = variable === undefined ? Object.getOwnPropertyNames(holder).filter(holds) : [variable];
          for (const key of keys) names.add(key);
          if (keys.length === 0 && typeof holder === "function") wrappers.add(holder);
        }
      for (const { key, value } of this.#reachable.privateFields) if (value === fn) names.add(key);
      return [...names];
    });
  }
}

/** Whether the properties of a value are variables: it is a module, a loader's wrapper of one, or the global object. */
const isNamespace = (value: unknown): boolean => isModule(value) || types.isProxy(value) || isGlobalObject(value);

/** Whether an assignment fills in a value, replaces or drops code, or replaces an object with a copy of it. */
function isInitialization([before, now]: readonly [unknown, unknown]): boolean {
  if (before === undefined || before === null) return true;
  if (typeof before === "function") return now === undefined || typeof now === "function";
  if (typeof before !== "object" || typeof now !== "object" || now === null) return false;
  const keys = Object.keys(now);
  return (
    keys.length > 0 &&
    keys.length === Object.keys(before).length &&
    keys.every((key) => Reflect.get(before, key) === Reflect.get(now, key))
  );
}
