/** Finds the methods and namespaces of a store or a service by their paths, such as `orders.find`. */
import { types } from "node:util";
import { closest } from "../../base/source/index.ts";
import { isModule } from "../../instrumentation/interception/index.ts";
import type { Member } from "./step/steps.ts";
import { isPlainPrototype } from "./values/classes.ts";

/** The value at a path, and the object that has it. A name that contains a dot takes precedence over a namespace. */
export function memberAt(root: unknown, path: string): { readonly owner: object; readonly value: unknown } {
  const owner: object = Object(root);
  const dot = path.indexOf(".");
  if (dot < 0 || path in owner) return { owner, value: Reflect.get(owner, path) };
  return memberAt(Reflect.get(owner, path.slice(0, dot)), path.slice(dot + 1));
}

/** `subject` names the root in a message, such as `The store`. */
export function classifyMember(root: unknown, path: string, subject: string): Member {
  const { owner, value } = memberAt(root, path);
  if (typeof value === "function") return { kind: "method" };
  if (types.isMap(value) || types.isSet(value) || types.isProxy(value) || hasNestedMethods(value))
    return { kind: "namespace" };
  const key = path.slice(path.lastIndexOf(".") + 1);
  if (key in owner)
    return {
      kind: "invalid",
      problem: "A handle has only methods: nodes cannot read its fields. Add a method that returns this value.",
    };
  const near = closest(key, [owner, Object(Object.getPrototypeOf(owner))].flatMap(Object.getOwnPropertyNames));
  const hint = near === undefined ? "Add it, or correct the name." : `Did you mean \`${near}\`?`;
  return { kind: "invalid", problem: `${subject} has no such method. ${hint}` };
}

/** Whether an object has methods, or plain fields that lead to some. */
export const hasNestedMethods = (value: unknown): boolean => hasMethods(value, 3);

/** The methods of arrays, maps and other built-in data do not count. `depth` is the number of nested levels to look at. */
export function hasMethods(value: unknown, depth = 0): boolean {
  if (typeof value === "function") return true;
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return false;
  const prototype = Object.getPrototypeOf(value) as object | null;
  const isPlain = isPlainPrototype(prototype);
  if (!isPlain && !/^(?:Array|Map|Set|Date|RegExp|\w*Error)$/.test(prototype!.constructor?.name)) return true;
  const fields = Object.values(Object.getOwnPropertyDescriptors(value)).map((descriptor) => descriptor.value);
  // The exports of a module are getters.
  const parts = isModule(value) ? Object.values(value) : fields;
  return parts.some((part) => typeof part === "function" || (isPlain && depth > 0 && hasMethods(part, depth - 1)));
}
