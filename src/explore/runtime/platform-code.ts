/** Recognizes the code of Node and of test runners, which is large and holds nothing of the user's, so it is not inspected. */

import { AsyncLocalStorage } from "node:async_hooks";
import { builtinModules } from "node:module";
import { isGuard } from "./globals/exits.ts";
import { isParserPool } from "./http/parsers.ts";

/** Properties that identify `expect`, `vi` and `jest`, mock functions, a test's context, and Chai's `assert`. */
const toolMarkers = [
  "addSnapshotSerializer",
  "useFakeTimers",
  "_isMockFunction",
  "isSinonProxy",
  "onTestFailed",
  "isNotOk",
];

const isNodeTestContext = (value: object): boolean => "diagnostic" in value && "runOnly" in value;

export function platformFilter(): (value: object) => boolean {
  const { moduleLoadList = [] } = process as { moduleLoadList?: readonly string[] };
  const loaded = builtinModules.filter((name) => moduleLoadList.includes(`NativeModule ${name}`));
  const modules = new Set<unknown>([process, ...loaded.map((name) => process.getBuiltinModule(name))]);
  return (value) =>
    modules.has(value) ||
    value instanceof AsyncLocalStorage ||
    isNodeTestContext(value) ||
    isParserPool(value) ||
    isGuard(value) ||
    toolMarkers.some((marker) => Object.hasOwn(value, marker));
}
