/** Recognizes the code of Node and of test runners, which is large and holds nothing of the user's, so it is not inspected. */

import { AsyncLocalStorage } from "node:async_hooks";
import { builtinModules } from "node:module";

type Scopes = readonly { readonly object: object }[];

/** Node's own modules keep copies of the built-in functions under such names. The last two identify its timers. */
const nodeVariable =
  /^(?:primordials|internalBinding|(?:Array|Function|Promise|String)Prototype[A-Z]\w+|ObjectDefinePropert(?:y|ies)|ObjectSetPrototypeOf|ERR_INVALID_ARG_TYPE|knownTimersById|timerListQueue)$/;

/** Properties that identify `expect`, `vi` and `jest`, mock functions, a test's context, and Chai's `assert`. */
const toolMarkers = [
  "addSnapshotSerializer",
  "useFakeTimers",
  "_isMockFunction",
  "isSinonProxy",
  "onTestFailed",
  "isNotOk",
];

/** Whether the outermost of a function's scopes is that of one of Node's own modules. */
export const isNodeScope = (scopes: Scopes): boolean =>
  Object.keys(scopes.at(-1)?.object ?? {}).some((name) => nodeVariable.test(name));

const isNodeTestContext = (value: object): boolean => "diagnostic" in value && "runOnly" in value;

export function platformFilter(): { skips(value: object): boolean; skipsScopes(scopes: Scopes): boolean } {
  const { moduleLoadList = [] } = process as { moduleLoadList?: readonly string[] };
  const loaded = builtinModules.filter((name) => moduleLoadList.includes(`NativeModule ${name}`));
  const modules = new Set<unknown>([process, ...loaded.map((name) => process.getBuiltinModule(name))]);
  return {
    skips: (value) =>
      modules.has(value) ||
      value instanceof AsyncLocalStorage ||
      isNodeTestContext(value) ||
      toolMarkers.some((marker) => Object.hasOwn(value, marker)),
    skipsScopes: isNodeScope,
  };
}
