/** The argument of a node's function: a handle for each store and node, and `load`. It reports names that do not exist. */
import { readFileSync } from "node:fs";
import { closest } from "../../base/source/index.ts";
import { cached } from "../../base/support/index.ts";
import type { CallSite } from "../../instrumentation/interception/index.ts";
import { isOptionalProperty, parseFile } from "../../instrumentation/javascript/index.ts";
import { callerFile, callerSite, isUserFile } from "./errors/source-lines.ts";
import { attempt, currentActivity, type NodeServices, outsideActivity } from "./step/activity.ts";
import type { Directory } from "./step/steps.ts";
import { handleNames } from "./values/encode.ts";
import { heldValues } from "./values/held-values.ts";
import { userRealm } from "./values/realm.ts";

/** Names that `await`, `JSON.stringify` and test runners look up on any object. */
const probedNames = new Set(["then", "toJSON", "asymmetricMatch", "$$typeof", "nodeType", "__esModule"]);

const isMissing = (object: object, key: string | symbol): key is string =>
  typeof key === "string" && !(key in object) && !probedNames.has(key);

/** The line that reads a property, if it is the user's. Packages test for optional features, which is no mistake. */
const userSite = (): CallSite | undefined =>
  outsideActivity(() => (isUserFile(callerFile()) ? callerSite() : undefined));

/** The answers of `isOptional`. Each search has its own site objects, so it reads a changed file again. */
const optionalNames = new WeakMap<CallSite, Map<string, boolean>>();

/** Whether the code at `site` expects that the name may be missing. False if its file cannot be read or parsed. */
function isOptional(name: string, site: CallSite, acceptsTests: boolean): boolean {
  const answers = cached(optionalNames, site, () => new Map<string, boolean>());
  return cached(answers, `${acceptsTests} ${name}`, () => {
    const { file = "", line = 0 } = site;
    const parsed = attempt(() => outsideActivity(() => parseFile(readFileSync(file, "utf8"), file)));
    return parsed.ok && parsed.value !== undefined && isOptionalProperty(parsed.value, name, line, acceptsTests);
  });
}

/**
 * Wraps the argument of a node's function or of a condition, so that reading a name other than `names` is refused. A node
 * may test for an optional dependency. A condition tests every node's value, so there only a default value counts.
 */
export function refusingUnknownNames(world: object, names: readonly string[], isNode: boolean): object {
  const guarded = new Proxy(world, {
    get(_, key) {
      const activity = currentActivity();
      if (!isMissing(world, key) || !activity || activity.isReplay) return Reflect.get(world, key);
      const site = userSite();
      const near = closest(key, names);
      if (!site || isOptional(key, site, isNode && near === undefined)) return undefined;
      const hint = near === undefined ? `The stores and nodes are ${names.join(", ")}.` : `Did you mean \`${near}\`?`;
      const advice = `No store or node has that name. ${hint} If it is optional, give it a default: \`{ ${key} = undefined }\`.`;
      throw activity.refuse("usage", `reads \`${key}\``, advice, site);
    },
  });
  heldValues.set(guarded, () => [world]);
  return guarded;
}

export function handlesOf(node: NodeServices, directory: Directory | undefined, canLoad: boolean): object {
  const { targets } = node;
  const realm = userRealm();

  /** `own` is a function if the handle may be a method. */
  function handleOf(target: string, prefix: string, own: object): object {
    const members = new Map<string, object>();
    const handle = new Proxy(own, {
      // A test may assign to a handle, as when it spies on a method.
      get: (_, key) =>
        isMissing(own, key) ? cached(members, key, () => memberOf(target, prefix + key)) : Reflect.get(own, key),
    });
    handleNames.set(handle, `${target}.${prefix}`.slice(0, -1));
    return handle;
  }

  function memberOf(target: string, path: string): object {
    const member = directory && outsideActivity(() => directory.memberOf(target, path));
    if (member?.kind === "namespace") return handleOf(target, `${path}.`, new realm.Object());
    const call = (...args: unknown[]) => node.call(target, path, args);
    handleNames.set(call, `${target}.${path}`);
    if (!directory || member?.kind === "method") return call;
    directory.noteRead(target, path, userSite);
    return handleOf(target, `${path}.`, call);
  }

  const handles = realm.Object.fromEntries(targets.map((name) => [name, handleOf(name, "", new realm.Object())]));
  for (const { target, store } of node.connections?.routes.values() ?? []) handles[target] = store;
  const load = (specifier: unknown, options?: unknown) => loadModule(specifier, Object(options).main === true);
  if (canLoad && !targets.includes("load"))
    Object.defineProperty(handles, "load", { value: load, writable: true, configurable: true });
  heldValues.set(load, () => node.process.modules?.allExports() ?? []);
  return directory ? refusingUnknownNames(handles, targets, true) : handles;
}

function loadModule(specifier: unknown, isMain: boolean): unknown {
  const activity = currentActivity();
  if (!activity) throw new Error("`load` can only be called while a node runs");
  const { process, targets } = activity.requireNode("calls `load`");
  if (targets.length === 0) throw activity.refuse("usage", "calls `load`", "Only a node can load modules.");
  if (typeof specifier !== "string" && typeof Object(specifier).href !== "string")
    throw activity.refuse("usage", "calls `load` without a path", 'Write `load("./app.js")`.');
  return process.requireModules().load(
    String(specifier),
    outsideActivity(() => callerSite().file ?? ""),
    isMain,
  );
}
