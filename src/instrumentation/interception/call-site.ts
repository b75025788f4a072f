/** Finds the location in user code from which an intercepted function was called. */
import { builtin } from "./builtins.ts";

export interface CallSite {
  readonly file?: string;
  readonly line?: number;
  /** Whether a package has made the call, on behalf of that line. */
  readonly isInPackage?: boolean;
  /** For any timer or listener: whether the user's own code has set it, and not a package that this line calls. */
  readonly isUsersOwn?: boolean;
}

/** The stack depth to capture: enough to reach the step from inside a logging library. */
const maxFrames = 30;

/** The stack above `hook`, without formatting it. */
export function framesAbove(
  hook: (...given: never[]) => unknown,
  limit: number = maxFrames,
): readonly NodeJS.CallSite[] {
  const { prepareStackTrace, stackTraceLimit } = Error;
  Error.prepareStackTrace = (_error, frames) => frames;
  Error.stackTraceLimit = limit;
  const holder: { stack?: unknown } = {};
  Error.captureStackTrace(holder, hook);
  const { stack } = holder;
  Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  return Array.isArray(stack) ? stack : [];
}

/** Code that `eval` has compiled has no file name, but may name its source. */
export const fileOf = (frame: NodeJS.CallSite | undefined): string =>
  frame?.getFileName() ?? frame?.getScriptNameOrSourceURL() ?? "";

export const hasFrame = (frames: readonly NodeJS.CallSite[], file: RegExp): boolean =>
  frames.some((frame) => file.test(fileOf(frame)));

/** The name of the package that contains a file. Undefined for the user's own files. */
export const packageOf = (file: string): string | undefined =>
  /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(`/${file.replaceAll("\\", "/")}`)?.[1];

const nodeConsole = /^node:internal\/console\//;
const nodeLoader = /^node:internal\/modules\/cjs\//;
/** In a TypeScript file, `require` is jiti's. */
const jiti = /[\\/]dist[\\/]jiti\.cjs$/;

/** `console.log` and `require` use clocks and callbacks for their own purposes, and must keep working. */
export const isRuntimeCall = (frames: readonly NodeJS.CallSite[], isTimer: boolean): boolean =>
  (isTimer && fileOf(frames[0]).startsWith("node:")) ||
  jiti.test(fileOf(frames[0])) ||
  hasFrame(frames, nodeConsole) ||
  hasFrame(frames, nodeLoader);

/** The frames of the code that has called `require`. Undefined if no module is loading, or if `console.log` needs it. */
export function requireCaller(frames: readonly NodeJS.CallSite[]): readonly NodeJS.CallSite[] | undefined {
  const at = frames.findLastIndex((frame) => nodeLoader.test(fileOf(frame)) || jiti.test(fileOf(frame)));
  return at < 0 || hasFrame(frames, nodeConsole) ? undefined : frames.slice(at + 1);
}

/** The innermost frame in the user's own files, or else in a package. */
export function userFrame(frames: readonly NodeJS.CallSite[]): NodeJS.CallSite | undefined {
  const named = frames.filter((frame) => !/^(?:node:|$)/.test(fileOf(frame)));
  return named.find((frame) => !/[\\/]node_modules[\\/]/.test(fileOf(frame))) ?? named[0];
}

/** Test runners and loaders map positions back to the source when they format a stack, so the frame is formatted by them. */
export function siteOf(frame: NodeJS.CallSite | undefined): CallSite {
  if (!frame) return {};
  const formatted: unknown = Error.prepareStackTrace?.(new Error(), [frame]);
  const mapped = /(?:\(|at )((?:file:|(?:[A-Za-z]:)?[\\/]).*?):(\d+):\d+\)?$/.exec(String(formatted).trimEnd());
  const file = mapped?.[1] ?? fileOf(frame);
  const line = mapped ? Number(mapped[2]) : frame.getLineNumber();
  return { file: shortPath(file), ...(line === null ? {} : { line }) };
}

/** The path of a script that V8 names by a URL or a path. On Windows, Vitest and jiti write paths with forward slashes. */
export function pathOfScript(name: string): string {
  if (name.startsWith("file:")) return builtin("node:url")?.fileURLToPath(name) ?? name;
  return /^[A-Za-z]:\//.test(name) ? name.replaceAll("/", "\\") : name;
}

/** Makes a path relative to the working directory, if the file is inside it. */
export function shortPath(file: string): string {
  const path = pathOfScript(file);
  const folder = process.cwd();
  return path.startsWith(folder) && /[\\/]/.test(path.charAt(folder.length)) ? path.slice(folder.length + 1) : path;
}
