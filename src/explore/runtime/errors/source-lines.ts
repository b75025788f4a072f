/** Finds the line of the user's code that made a call or created an error. */
import path from "node:path";
import { cached } from "../../../base/support/index.ts";
import {
  type CallSite,
  fileOf,
  framesAbove,
  packageOf,
  shortPath,
  siteOf,
  userFrame,
} from "../../../instrumentation/interception/index.ts";

/** Mapping a position through a source map is slow. Positions change when a test runner reloads a file. */
const sites = new Map<string, CallSite>();
const ownFiles = new Map<string, boolean>();
let ownFolder: string | undefined;

export const forgetSites = (): void => sites.clear();

/** Whether a file is Lockstep's own: in the folder of the bundle, or in `src`. */
export function isOwn(file: string): boolean {
  ownFolder ??= path
    .resolve(shortPath(currentFrames()[0]?.getFileName() ?? ""))
    .replace(/(?:explore.runtime.errors.)?[^\\/]*$/, "");
  return cached(ownFiles, file, () => path.resolve(shortPath(file)).startsWith(ownFolder!));
}

/** Whether a file is the user's or a package's, and not Node's or Lockstep's. Built-in functions have an empty file name. */
export const isProgramFile = (file: string): boolean => !/^(?:node:|$)/.test(file) && !isOwn(file);

export const isUserFile = (file: string): boolean => isProgramFile(file) && packageOf(file) === undefined;

/** The stack of the caller. It is empty while another stack is being formatted. */
export const currentFrames = (): readonly NodeJS.CallSite[] => framesAbove(currentFrames);

/** The innermost line of the user's own files that is running or awaiting, or else that of a package. */
export function callerSite(frames = currentFrames()): CallSite {
  const frame = userFrame(frames.filter((one) => !isOwn(fileOf(one))));
  if (!frame) return {};
  return cached(sites, `${fileOf(frame)}:${frame.getLineNumber()}:${frame.getColumnNumber()}`, () => siteOf(frame));
}

/** Like `callerSite`, with `isUsersOwn`. `marksPackages` adds `isInPackage`, which changes how a search treats a timer. */
export function timerSite(marksPackages = true): CallSite {
  const frames = currentFrames();
  const file = frames.map(fileOf).find(isProgramFile);
  const isUsersOwn = file !== undefined && packageOf(file) === undefined;
  return { ...callerSite(frames), isUsersOwn, ...(marksPackages && { isInPackage: !isUsersOwn }) };
}

/** The packages on the stack above the innermost line of the user's own files, innermost first. */
export function callingPackages(frames: readonly NodeJS.CallSite[]): readonly string[] {
  const names = new Set<string>();
  for (const file of frames.map(fileOf).filter(isProgramFile)) {
    const name = packageOf(file);
    if (name === undefined) break;
    names.add(name);
  }
  return [...names];
}

/** Whether the innermost line of the program is in a file of the user, even if a built-in function made the call. */
export const isCalledFromUserFile = (): boolean => isUserFile(currentFrames().map(fileOf).find(isProgramFile) ?? "");

/** The file whose code has called Lockstep. It may be one of Node's, and is empty for a built-in function. */
export const callerFile = (): string =>
  shortPath(
    currentFrames()
      .map(fileOf)
      .find((file) => !isOwn(file)) ?? "",
  );

/** The innermost line of the user's own files in an error's stack, or else that of a package. */
export function errorSite(error: unknown): CallSite {
  const stack: unknown = (error as { stack?: unknown } | null | undefined)?.stack;
  if (typeof stack !== "string") return {};
  const position = /^\s+at (?:async )?(?:.*? \()?((?:file:|(?:[A-Za-z]:)?[\\/]).*?):(\d+):\d+\)?$/gm;
  const found = Array.from(stack.matchAll(position), ([, file, line]) => ({
    file: shortPath(file!),
    line: Number(line),
  })).filter(({ file }) => !isOwn(file));
  return found.find(({ file }) => isUserFile(file)) ?? found[0] ?? {};
}
