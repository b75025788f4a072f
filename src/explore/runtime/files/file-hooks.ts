/**
 * Routes the calls of Node's `fs` binding to `fileOperations`. That layer also covers a module that has kept `readFile`.
 *
 * A write is discarded, and refused once something could read it. A modelled disk would have to guess which nodes share
 * it and what survives a crash, and a wrong guess would hide races. The binding is undocumented, so an unknown function
 * in it is refused.
 */
import {
  hasFrame,
  ioFunctions,
  isSourceRead,
  isStandardOutput,
  shortPath,
  usesFiles,
} from "../../../instrumentation/interception/index.ts";
import { callingPackages, currentFrames } from "../errors/source-lines.ts";
import { printBytes } from "../globals/output.ts";
import type { Patches, Substitute } from "../globals/patches.ts";
import { realNextTick } from "../globals/real-functions.ts";
import { fileBinding, isNativeImport, refuseIo } from "../globals/real-io.ts";
import { type Attempt, attempt, currentActivity, outsideActivity } from "../step/activity.ts";
import type { DiskSnapshot } from "../step/disk-snapshot.ts";
import { FileCall } from "./file-call.ts";
import { fileOperations, logOperations } from "./file-operations.ts";
import { startFileTask } from "./file-tasks.ts";
import { hookPublicFunctions } from "./public-functions.ts";

/** An asynchronous call passes such an object, or a symbol that asks for a promise. */
interface FileRequest {
  oncomplete(error: unknown, value?: unknown): void;
}

const isRequest = (value: unknown): boolean => typeof value === "symbol" || "oncomplete" in Object(value);

/** Performs an operation for the running code. An asynchronous one takes effect when it completes. */
function perform(disk: DiskSnapshot, name: string, given: readonly unknown[], frames = currentFrames()): unknown {
  const activity = currentActivity()!;
  const [target] = given;
  const call = outsideActivity(() => new FileCall(disk, activity, frames));
  const operation = (call.isByLogger ? logOperations[name] : undefined) ?? fileOperations[name];
  const open = call.files.open.get(target as number);
  if (!operation) {
    const what = `calls \`${name}\` on ${shortPath(open?.path ?? String(target))}`;
    throw outsideActivity(() => call.refuse(what, "Nodes cannot change the real disk."));
  }
  const request = given.find(isRequest) as FileRequest | symbol | undefined;
  if (!request) return outsideActivity(() => operation(call, ...(given as never[])));

  const { process, network } = activity.requireNode("uses a file asynchronously");
  const isLog = typeof target !== "number" && outsideActivity(() => call.files.logs.has(call.resolve(target)));
  // A stream closes its file in the background. So does detect-libc, which the loaders of native add-ons use.
  const isCleanUp = name === "close" && (process.modules?.isLoading || hasFrame(frames, /^node:internal\/fs\/streams/));
  const isPrompt = call.isByLogger || isLog || open?.isPrompt || isCleanUp || process.isSilent;
  disk.isAwaitedByScenario ||= process.isSilent && !isCleanUp;
  function schedule(settle: (result: Attempt<unknown>) => void): void {
    function complete(): void {
      const later = currentActivity()!;
      settle(
        attempt(() => outsideActivity(() => operation!(new FileCall(disk, later, frames), ...(given as never[])))),
      );
    }
    if (isPrompt) realNextTick(complete);
    else startFileTask(activity, disk, network.servers.size === 0 && callingPackages(frames).length > 0, complete);
  }
  if (typeof request === "symbol")
    return new Promise((resolve, reject) => schedule((one) => (one.ok ? resolve(one.value) : reject(one.error))));
  return schedule((result) => {
    if (!result.ok) request.oncomplete(result.error);
    else if (result.value === undefined) request.oncomplete(null);
    else request.oncomplete(null, result.value);
  });
}

/** Stands in for the native part of a `FileHandle`. */
const nativeHandleOf = (disk: DiskSnapshot, descriptor: unknown): object => ({
  fd: descriptor,
  getAsyncId: () => 0,
  close: () => perform(disk, "close", [descriptor, fileBinding!.kUsePromises]),
  closeSync: () => perform(disk, "close", [descriptor]),
});

const bindingSubstitute =
  (disk: DiskSnapshot, name: string): Substitute =>
  ({ activity, original, self }, ...given: unknown[]) => {
    const frames = currentFrames();
    const [target, data, offset, length] = given;
    if (isStandardOutput(target) && /^write(?:Buffer|String|FileUtf8)$/.test(name) && !given.some(isRequest))
      return printBytes(activity, target, data, offset, length);
    if (isSourceRead(frames)) return outsideActivity(original);
    if (isNativeImport(frames)) throw refuseIo(activity, usesFiles);
    if (name === "openFileHandle")
      return (perform(disk, "open", given, frames) as Promise<number>).then((opened) => nativeHandleOf(disk, opened));
    if (name !== "ReadFileJob") return perform(disk, name, given, frames);
    const request: FileRequest = { oncomplete: (error, bytes) => Object(self).ondone(error, bytes, -1) };
    return perform(disk, "readFile", [target, request], frames);
  };

export function hookFiles(patches: Patches, disk: DiskSnapshot): void {
  // This comes first, since a function keeps its first hook.
  hookPublicFunctions(patches, disk);
  for (const { owner, key, what } of ioFunctions())
    if (what === usesFiles)
      patches.hook(owner, key, bindingSubstitute(disk, key === "run" ? owner.constructor.name : key));
}
