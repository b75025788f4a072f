/** Finds the files that users' code imports or reads, by observing the layer below Node's file functions and loaders. */
import fs, { constants } from "node:fs";
import { fileURLToPath } from "node:url";
import {
  bindingOf,
  ioFunctions,
  methodsOf,
  type PropertyPatches,
  usesFiles,
} from "../../instrumentation/interception/index.ts";
import type { FileInput } from "./file-inputs.ts";

/** What the file functions of `ioFunctions` read at their first argument. The others write, or use an open file. */
const fileReads: readonly (readonly [RegExp, FileInput["kind"]])[] = [
  [/^readdirRecursive/, "tree"],
  [/^(?:readdir|opendir)/, "folder"],
  [/^(?:open|[rR]eadFile|[cC]opyFile|cpSync|rename|link)/, "file"],
  [/^(?:l?stat$|access|exists|realpath|watch)/, "status"],
  [/^readlink/, "link"],
];

export type Hook = (...given: never[]) => unknown;

export const pathOf = (given: unknown): string =>
  String(given).startsWith("file:/") ? fileURLToPath(String(given)) : String(given);

/** Calls `notice` before each call of a function or constructor. The caller's frame is the one above `hook`. */
export function watchCalls(
  patches: PropertyPatches,
  owner: object,
  key: string,
  notice: (given: readonly unknown[], hook: Hook) => void,
): void {
  const original: unknown = Reflect.get(owner, key);
  if (typeof original !== "function") return;
  const apply = (target: Hook, self: unknown, given: unknown[]): unknown => {
    notice(given, apply);
    return Reflect.apply(target, self, given);
  };
  const construct = (target: Hook, given: unknown[], newTarget: object): object => {
    notice(given, construct);
    return Reflect.construct(target, given, newTarget as Hook);
  };
  patches.replace(owner, key, new Proxy(original as Hook, { apply, construct }));
}

/** Calls `notice` before each read by path in this process. `key` names the function that reads. */
export function watchReads(
  patches: PropertyPatches,
  notice: (input: FileInput, key: string, hook: Hook) => void,
): void {
  const binding = bindingOf("fs");
  const functions = [
    ...ioFunctions().filter(({ what }) => what === usesFiles),
    ...methodsOf(binding, /Job$/).map((key) => ({ owner: binding!, key })),
    // In Node 26, it has its own reference to the job's class.
    { owner: fs, key: "readFile" },
  ];
  for (const { owner, key } of functions) {
    const kind = fileReads.find(([pattern]) => pattern.test(key))?.[1];
    if (!kind) continue;
    watchCalls(patches, owner, key, ([target, options], hook) => {
      const isWrite = key.startsWith("open") && typeof options === "number" && options & constants.O_WRONLY;
      if (typeof target !== "number" && !isWrite)
        notice({ kind: Object(options).recursive ? "tree" : kind, path: pathOf(target) }, key, hook);
    });
  }
}
