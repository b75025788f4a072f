/** Finds a key or an argument that a history writes in two types, such as `7` and `"7"`. They count as different. */

import { canonical, type Datum, wordOf } from "./datum.ts";
import type { Call, Doubt, Operation } from "./operation.ts";
import { isTransaction } from "./transactions.ts";

type Role = "key" | "argument";

/** Visits the scalars in a call. Of a transaction, it visits only the keys. */
function eachScalar(
  { key, value, expected, more }: Call,
  ignored: readonly string[],
  visit: (role: Role, scalar: Datum) => void,
): void {
  const enter = (role: Role, part: Datum = null): void => {
    if (typeof part !== "object") visit(role, part);
    else if (isTransaction(part)) for (const micro of part) enter("key", micro[1]);
    else if (part !== null) for (const inner of Object.values(part)) enter(role, inner);
  };
  enter("key", key);
  enter("argument", value);
  enter("argument", expected);
  for (const name in more) if (!ignored.includes(name)) enter("argument", more[name]);
}

/** For a history with one object per key: `null` among other keys is more likely a key that was not logged. */
export function nullKey(operations: readonly Operation[]): readonly Doubt[] {
  const found = operations.find(({ call, outcome }) => call.key === null && outcome !== "fail");
  if (!found || operations.every(({ call }) => (call.key ?? null) === null)) return [];
  const problem = "the key of this operation is `null`, so it is checked apart from all other keys";
  return [{ line: found.firstLine, problem, hint: "log the key in every invocation" }];
}

/** Returns at most one doubt for the keys, and one for the other arguments. */
export function mixedTypes(operations: readonly Operation[], ignoredFields: readonly string[] = []): readonly Doubt[] {
  // Only a keyword, or a string that spells a number or a Boolean, can have a twin. Most histories have few.
  const strings = { key: new Map<string, string>(), argument: new Map<string, string>() };
  for (const { call } of operations)
    eachScalar(call, ignoredFields, (role, scalar) => {
      if (typeof scalar === "string" && /^(:|-?[\d.]+$|true$|false$)/.test(scalar))
        strings[role].set(wordOf(scalar), scalar);
    });
  if (strings.key.size + strings.argument.size === 0) return [];
  const doubts = new Map<Role, Doubt>();
  for (const { call, firstLine: line } of operations)
    eachScalar(call, ignoredFields, (role, scalar) => {
      const twin = strings[role].get(wordOf(String(scalar)));
      if (twin === undefined || twin === scalar || doubts.has(role)) return;
      const problem = `the ${role}s ${canonical(scalar)} and ${canonical(twin)} differ only in type, and are checked as different ${role}s`;
      doubts.set(role, {
        line,
        problem,
        hint: "if they are the same, log them in one type; otherwise give one a prefix",
      });
    });
  return [...doubts.values()];
}
