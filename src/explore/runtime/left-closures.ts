/** Finds the closures that a search has left in objects of the test, which may call them later. */
import { types } from "node:util";
import { cached } from "../../base/support/index.ts";
import { type Inspector, isGlobalObject } from "../../instrumentation/interception/index.ts";
import { sourceOf } from "../../instrumentation/javascript/index.ts";
import { isUserFile } from "./errors/source-lines.ts";
import { owned, type SharedObjects } from "./globals/left-callbacks.ts";
import type { AnyFunction } from "./globals/patches.ts";
import type { OuterScope } from "./outer-scope.ts";
import { ownerNamed } from "./step/owners.ts";

/** Limits the search for closures among the objects that nodes have created. */
const maxNewObjects = 5000;

/**
 * Call it when a search ends. Gives an owner to the closures of the user's that have appeared in shared objects, at any
 * depth. Those of packages are left out, since a package may have cached them for every caller.
 */
export function ownLeftClosures(scopes: readonly OuterScope[], shared: SharedObjects, inspector: Inspector): void {
  const changes = scopes.flatMap((scope) => scope.changes.findInData());
  const holders = new Set(
    changes.flatMap(({ object }) => (object && object !== process && !isGlobalObject(object) ? [object] : [])),
  );
  const limit = holders.size + maxNewObjects;
  const creators = scopes.flatMap(({ reachable }) => [...reachable.variables.keys()]);
  const verdicts = new Map<string, boolean>();
  const isLeft = (fn: AnyFunction, text = sourceOf(fn)) =>
    cached(verdicts, text, () => {
      const isCreated = creators.some((creator) => sourceOf(creator).includes(text, 1));
      return isCreated && isUserFile(inspector.fileOf(fn) ?? "");
    });
  const wrappers = new Map<unknown, unknown>();
  const visit = (value: unknown, replace: (wrapper: unknown) => unknown): void => {
    if (Object(value) !== value || shared.has(value) || types.isProxy(value)) return;
    if (typeof value === "object" && holders.size < limit) holders.add(value!);
    if (typeof value === "function" && isLeft(value as AnyFunction))
      replace(cached(wrappers, value, () => owned(value, ownerNamed("a node"))));
  };
  // A variable or a private field cannot be replaced, but the object in it can be searched.
  for (const [, now] of changes.flatMap(({ assignments = [] }) => assignments)) visit(now, () => {});
  for (const holder of holders) {
    if (ArrayBuffer.isView(holder) || types.isModuleNamespaceObject(holder)) continue;
    for (const key of Reflect.ownKeys(holder))
      visit(Reflect.getOwnPropertyDescriptor(holder, key)?.value, (value) =>
        Reflect.defineProperty(holder, key, { value }),
      );
    if (types.isMap(holder)) for (const [key, old] of holder) visit(old, (value) => holder.set(key, value));
    if (types.isSet(holder)) for (const old of holder) visit(old, (value) => holder.delete(old) && holder.add(value));
  }
}
