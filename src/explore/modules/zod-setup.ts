/**
 * The changes that zod makes to itself on first use, and that do not end its sharing. It adds the methods of a kind of
 * schema to their prototype when the first such schema is created. They are the same whichever node comes first. A
 * change to its settings or its registry, or a method from elsewhere, is state, as in any other package. zod is the one
 * exception by name, because a node with its own copy is too large to inspect.
 */
import { types } from "node:util";
import { type Inspector, packageOf } from "../../instrumentation/interception/index.ts";
import type { AnyFunction, Change } from "../runtime/index.ts";
import type { ModuleRecord } from "./module-record.ts";

/** The settings of `z.config` that may hold one of zod's own functions, such as a locale. */
const settings: readonly unknown[] = ["localeError", "customError", "postProcessor"];
/** `installing` marks the schema under construction, and zod 3 compiles `emojiRegex` on first use. */
const scratchVariables: readonly string[] = ["installing", "emojiRegex"];

/** The first schema also fills in the default settings. Creating one before they are watched tells them from a node's own. */
export function applyZodDefaults({ package: name, file }: ModuleRecord, exports: unknown): void {
  if (name === "zod" && /[\\/](?:classic|mini)[\\/]schemas\.c?js$/.test(file)) Object(exports).object({}).parse({});
}

/** Whether a new property is a method or an accessor of zod's own. */
export function isZodMethod(object: object, key: string | symbol, inspector: Inspector): boolean {
  const { value, get, set } = Reflect.getOwnPropertyDescriptor(object, key)!;
  const isOwn = (fn: unknown) =>
    typeof fn === "function" && packageOf(inspector.fileOf(fn as AnyFunction) ?? "") === "zod";
  return !settings.includes(key) && isOwn(get ?? value) && (!set || isOwn(set));
}

/** Whether a change can be part of adding methods. A `WeakSet` lists the prototypes that have them. */
export const isZodSetup = ({ name, object, assignments }: Change, extended: ReadonlySet<object>): boolean =>
  object
    ? types.isWeakSet(object) || (extended.has(object) && assignments !== undefined)
    : scratchVariables.includes(name);
