/**
 * Uses V8's inspector to access what JavaScript hides from a program: closure variables, bound functions and private
 * fields.
 */
import type { Debugger, Runtime, Session } from "node:inspector";
import { cached } from "../../base/support/index.ts";
import { sourceOf } from "../javascript/index.ts";
import { builtin } from "./builtins.ts";
import type { AnyFunction } from "./interception.ts";
import { mayBeInNodeScript } from "./node-scripts.ts";

/** A copy of the variables of one scope. */
export interface Scope {
  readonly description: string;
  readonly object: { readonly [name: string]: unknown };
}

export interface Internals {
  /** Innermost first, without the global scope. */
  readonly scopes: readonly Scope[];
  /** The global object that the function sees. */
  readonly realm?: typeof globalThis;
  /** Set for a bound function. */
  readonly bound?: { readonly target: AnyFunction; readonly self: unknown; readonly given: readonly unknown[] };
}

/** A function that has just been entered. */
export interface Entry {
  evaluate(expression: string): unknown;
  /** Sets a variable, even a `const`. Does nothing unless its current value is `expected`. */
  replace(name: string, expected: unknown, value: object): void;
}

type Properties = Runtime.GetPropertiesReturnType & {
  readonly privateProperties?: readonly Runtime.PropertyDescriptor[];
};

interface Breakpoint {
  readonly fn: AnyFunction;
  readonly realm: typeof globalThis;
  readonly handlers: ((entry: Entry) => void)[];
}

/** The URL of each script by its id, which is the same in all sessions of a thread. */
const scriptUrls = new Map<string, string>();
/** By the id of a script: whether it is one of Node's own modules. */
const isNodeScript = new Map<string, boolean>();
const locations = new WeakMap<AnyFunction, Debugger.Location | undefined>();

const locationIn = (properties: Properties["internalProperties"]): Debugger.Location | undefined =>
  properties?.find(({ name }) => name === "[[FunctionLocation]]")?.value?.value;

const boxName = "lockstep.inspector";
const receiversName = "lockstep.receivers";

/** This is evaluated in the user's scope, which may have its own `Symbol`, as lodash's does. */
const globalExpression = (name: string): string => `globalThis[globalThis.Symbol.for("${name}")]`;

/** A session in this thread, where every request is answered before `post` returns. */
export class Inspector {
  readonly #session: Session;
  /** Carries values between this program and the inspector. */
  readonly #box: { value?: unknown } = {};
  readonly #boxId: string;
  readonly #breakpoints = new Map<string, Breakpoint>();
  /** By the location of a function's code: whether a breakpoint reports its `this`. */
  readonly #reportsReceiver = new Map<string, boolean>();
  #isDebugging = false;

  /** Undefined where there is no inspector, as under Node's permission model. */
  static open(): Inspector | undefined {
    try {
      return new Inspector();
    } catch {
      return undefined;
    }
  }

  private constructor() {
    this.#session = new (builtin("node:inspector")!.Session)();
    this.#session.connect();
    const objectId = this.#boxIdIn(globalThis, "Runtime.evaluate", {});
    if (objectId === undefined) {
      this.close();
      throw new Error("this program runs in a different context from its inspector");
    }
    this.#boxId = objectId;
    this.#session.on("Debugger.paused", ({ params }) => this.#paused(params));
    this.#session.on("Debugger.scriptParsed", ({ params }) => scriptUrls.set(params.scriptId, params.url));
  }

  close(): void {
    this.#session.disconnect();
  }

  internalsOf(fn: AnyFunction): Internals {
    const { internalProperties = [] } = this.#propertiesOf(fn);
    const read = (name: string) => this.#valueOf(internalProperties.find((one) => one.name === name)?.value);
    locations.set(fn, locationIn(internalProperties));
    const target = read("[[TargetFunction]]") as AnyFunction | undefined;
    if (target)
      return { scopes: [], bound: { target, self: read("[[BoundThis]]"), given: read("[[BoundArgs]]") as [] } };
    const scopes = Array.from((read("[[Scopes]]") ?? []) as readonly Scope[]);
    const global = scopes.find(({ description }) => description === "Global");
    return {
      scopes: scopes.filter((scope) => scope !== global),
      realm: global?.object.globalThis as Internals["realm"],
    };
  }

  /** Where a function's parameters begin. Undefined for native and bound functions, and for proxies. */
  locationOf(fn: AnyFunction): Debugger.Location | undefined {
    return cached(locations, fn, () => locationIn(this.#propertiesOf(fn).internalProperties));
  }

  /** Whether one of Node's own modules defines a function. */
  isNodeFunction(fn: AnyFunction): boolean {
    const location = this.locationOf(fn);
    if (!location) return false;
    const decide = () => mayBeInNodeScript(sourceOf(fn), location) && (this.fileOf(fn) ?? "").startsWith("node:");
    return cached(isNodeScript, location.scriptId, decide);
  }

  /** The path or URL of the script that defines a function. The first call is slow, since it lists all scripts. */
  fileOf(fn: AnyFunction): string | undefined {
    const id = this.locationOf(fn)?.scriptId;
    if (id !== undefined && !scriptUrls.has(id) && !this.#isDebugging) {
      this.#post("Debugger.enable", {});
      this.#post("Debugger.disable", {});
    }
    return id && scriptUrls.get(id);
  }

  /** The text of the script that defines a function, after any compilation. It is slow, since it lists all scripts. */
  scriptOf(fn: AnyFunction): string | undefined {
    const scriptId = this.locationOf(fn)?.scriptId;
    if (scriptId === undefined) return undefined;
    if (!this.#isDebugging) this.#post("Debugger.enable", {});
    try {
      return this.#post<Debugger.GetScriptSourceReturnType>("Debugger.getScriptSource", { scriptId }).scriptSource;
    } catch {
      return undefined;
    } finally {
      if (!this.#isDebugging) this.#post("Debugger.disable", {});
    }
  }

  privateFieldsOf(instance: object): readonly (readonly [name: string, value: unknown])[] {
    const { privateProperties = [] } = this.#propertiesOf(instance);
    return privateProperties.flatMap(({ name, value }) => (value ? [[name, this.#valueOf(value)] as const] : []));
  }

  /** Returns the entries of a `WeakMap` or `WeakSet`. The members of a set are their own keys. */
  weakEntriesOf(collection: object): readonly (readonly [unknown, unknown])[] {
    const list = this.#propertiesOf(collection).internalProperties?.find(({ name }) => name === "[[Entries]]");
    const entries = (this.#valueOf(list?.value) ?? []) as readonly { key?: unknown; value: unknown }[];
    return Array.from(entries, ({ key, value }) => [key ?? value, value]);
  }

  targetOf(proxy: object): unknown {
    return this.#valueOf(
      this.#propertiesOf(proxy).internalProperties?.find(({ name }) => name === "[[Target]]")?.value,
    );
  }

  promiseStateOf(promise: object): { readonly state: string; readonly value: unknown } {
    const { internalProperties = [] } = this.#propertiesOf(promise);
    const read = (name: string) => this.#valueOf(internalProperties.find((one) => one.name === name)?.value);
    return { state: read("[[PromiseState]]") as string, value: read("[[PromiseResult]]") };
  }

  /** The inspector keeps every object that it has been asked about alive until this is called. */
  releaseObjects(): void {
    this.#post("Runtime.releaseObjectGroup", { objectGroup: boxName });
  }

  /** Calls `handler` when `fn` is next entered. */
  onEntry(fn: AnyFunction, handler: (entry: Entry) => void): void {
    const known = [...this.#breakpoints.values()].find((breakpoint) => breakpoint.fn === fn);
    if (known) {
      known.handlers.push(handler);
      return;
    }
    // If V8 cannot stop in it, the caller sees that `handler` was never called.
    const breakpointId = this.#setBreakpoint(fn);
    const { realm = globalThis } = this.internalsOf(fn);
    if (breakpointId !== undefined) this.#breakpoints.set(breakpointId, { fn, realm, handlers: [handler] });
  }

  /**
   * Calls `run`, and returns the `this` of each call of these arrow functions, and of other closures of the same code.
   * `receivers` is undefined if they cannot be observed. The breakpoints never pause, and stay for later calls.
   */
  withReceivers<Result>(
    arrows: readonly AnyFunction[],
    realm: object,
    run: () => Result,
  ): { readonly result: Result; readonly receivers: ReadonlySet<unknown> | undefined } {
    const receivers = new Set<unknown>();
    if (arrows.length === 0) return { result: run(), receivers };
    const condition = `void ${globalExpression(receiversName)}?.add(this)`;
    const isObserved = arrows.every((fn) =>
      cached(
        this.#reportsReceiver,
        JSON.stringify(this.locationOf(fn)),
        () => this.#setBreakpoint(fn, condition) !== undefined,
      ),
    );
    Reflect.set(realm, Symbol.for(receiversName), receivers);
    try {
      return { result: run(), receivers: isObserved ? receivers : undefined };
    } finally {
      Reflect.deleteProperty(realm, Symbol.for(receiversName));
    }
  }

  /** Returns the id of a breakpoint at the start of a function, or undefined if V8 refuses to set one. */
  #setBreakpoint(fn: AnyFunction, condition?: string): string | undefined {
    if (!this.#isDebugging) this.#post("Debugger.enable", {});
    this.#isDebugging = true;
    try {
      const request = { objectId: this.#idOf(fn), condition };
      return this.#post<{ breakpointId: string }>("Debugger.setBreakpointOnFunctionCall", request).breakpointId;
    } catch {
      return undefined;
    }
  }

  #paused({ callFrames: [frame], hitBreakpoints = [] }: Debugger.PausedEventDataType): void {
    try {
      for (const breakpointId of hitBreakpoints) {
        const breakpoint = this.#breakpoints.get(breakpointId);
        if (!breakpoint) continue;
        this.#breakpoints.delete(breakpointId);
        this.#post("Debugger.removeBreakpoint", { breakpointId });
        const entry = this.#entryOf(frame!, breakpoint.realm);
        for (const handler of breakpoint.handlers) handler(entry);
      }
    } finally {
      this.#post("Debugger.resume", {});
    }
  }

  #entryOf({ callFrameId, scopeChain }: Debugger.CallFrame, realm: typeof globalThis): Entry {
    const boxId = this.#boxIdIn(realm, "Debugger.evaluateOnCallFrame", { callFrameId });
    return {
      evaluate: (expression) => {
        const request = { callFrameId, expression, silent: true };
        const answer = this.#post<Debugger.EvaluateOnCallFrameReturnType>("Debugger.evaluateOnCallFrame", request);
        return answer.exceptionDetails ? undefined : this.#valueOf(answer.result, boxId);
      },
      replace: (variableName, expected, value) => {
        const scopeNumber = scopeChain.findIndex(
          ({ type, object }) =>
            type !== "global" && (this.#valueOf(object, boxId) as Scope["object"])[variableName] === expected,
        );
        const request = { callFrameId, scopeNumber, variableName, newValue: { objectId: this.#idOf(value, boxId) } };
        if (scopeNumber >= 0) this.#session.post("Debugger.setVariableValue", request);
      },
    };
  }

  /** An object's id is valid in one context only, and Jest runs each test file in a context of its own. */
  #boxIdIn(realm: typeof globalThis, method: string, request: object): string | undefined {
    const key = Symbol.for(boxName);
    const expression = globalExpression(boxName);
    Reflect.set(realm, key, this.#box);
    try {
      const answer = this.#post<Runtime.EvaluateReturnType>(method, { ...request, expression, silent: true });
      return answer.exceptionDetails ? undefined : answer.result.objectId;
    } finally {
      Reflect.deleteProperty(realm, key);
    }
  }

  #propertiesOf(object: object): Properties {
    // Describing each element of a large buffer would take gigabytes.
    const request = { objectId: this.#idOf(object), ownProperties: true, nonIndexedPropertiesOnly: true };
    return this.#post("Runtime.getProperties", request);
  }

  #idOf(value: object, boxId = this.#boxId): string {
    this.#box.value = value;
    const request = {
      objectId: boxId,
      functionDeclaration: "function () { return this.value; }",
      objectGroup: boxName,
    };
    return this.#post<Runtime.CallFunctionOnReturnType>("Runtime.callFunctionOn", request).result.objectId!;
  }

  #valueOf(remote: Runtime.RemoteObject | undefined, boxId = this.#boxId): unknown {
    if (remote?.unserializableValue !== undefined)
      return remote.type === "bigint"
        ? BigInt(remote.unserializableValue.slice(0, -1))
        : Number(remote.unserializableValue);
    if (remote?.objectId === undefined) return remote?.value;
    this.#post("Runtime.callFunctionOn", {
      objectId: boxId,
      functionDeclaration: "function (value) { this.value = value; }",
      arguments: [{ objectId: remote.objectId }],
    });
    return this.#box.value;
  }

  #post<Result>(method: string, request: object): Result {
    let answer: { readonly error: Error | null; readonly result: unknown } | undefined;
    this.#session.post(method, request, (error, result) => {
      answer = { error, result };
    });
    if (!answer || answer.error) throw answer?.error ?? new Error(`the inspector did not answer ${method}`);
    return answer.result as Result;
  }
}
