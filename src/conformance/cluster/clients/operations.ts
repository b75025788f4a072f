/** Parses object operations as users type them: `put x 1`, `acquire`. */
import type { Json } from "../../../base/log/index.ts";
import type { ClientObject, ObjectKind, ObjectOperation } from "../../protocol/runtime/index.ts";
import { valueOfWord } from "./requests.ts";

type Words = readonly (readonly [words: string, what: string])[];

const compares = "writes NEW if the value is OLD; `-` means no value";

/**
 * The syntax of each object's commands. Lower-case words are literal, and upper-case words are fields of the operation.
 */
const commands: { readonly [kind in ObjectKind]: Words } = {
  register: [
    ["read", "reads"],
    ["write VALUE", "writes"],
    ["cas OLD NEW", compares],
  ],
  kv: [
    ["get KEY", "reads"],
    ["put KEY VALUE", "writes"],
    ["delete KEY", "writes no value, like `put KEY -`"],
    ["cas KEY OLD NEW", compares],
  ],
  queue: [
    ["enqueue VALUE", "appends an item"],
    ["dequeue", "removes the first item"],
  ],
  lock: [
    ["acquire", "acquires the lock"],
    ["release", "releases the lock"],
  ],
  counter: [
    ["add VALUE", "adds a number"],
    ["read", "reads"],
  ],
};
const fieldOf: Readonly<Record<string, string>> = { KEY: "key", VALUE: "value", OLD: "expected", NEW: "value" };

export function commandsOf(object: ClientObject): Words {
  if (typeof object === "string") return commands[object];
  return object.map(({ name, parameters }) => [
    [name, ...parameters.map((one) => one.name.toUpperCase())].join(" "),
    "an operation of the object",
  ]);
}

export function operationOf(
  [kind = "", ...words]: readonly string[],
  object: ClientObject,
): ObjectOperation | undefined {
  if (object === "kv" && kind === "delete") return operationOf(["put", ...words, "-"], object);
  const fields = fieldsOf(kind, object);
  if (fields?.length !== words.length) return undefined;
  const values = words.map((word, at) => [fields[at], object === "kv" && at === 0 ? word : valueOfWord(word)]);
  return { kind, ...(Object.fromEntries(values) as { readonly [name: string]: Json }) };
}

function fieldsOf(kind: string, object: ClientObject): readonly string[] | undefined {
  if (typeof object !== "string") return object.find(({ name }) => name === kind)?.parameters.map(({ name }) => name);
  const found = commands[object].map(([line]) => line.split(" ")).find(([first]) => first === kind);
  return found?.slice(1).map((placeholder) => fieldOf[placeholder]!);
}
