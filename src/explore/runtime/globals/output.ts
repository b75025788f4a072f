/** Keeps `console.log` working in user code. Printing is real I/O, so it waits until the step ends; a replay prints nothing. */
import { format, inspect } from "node:util";
import { isStandardOutput } from "../../../instrumentation/interception/index.ts";
import { timerSite } from "../errors/source-lines.ts";
import { type Activity, outsideActivity } from "../step/activity.ts";
import type { Realm } from "../values/realm.ts";
import type { Patches, Substitute } from "./patches.ts";
import { realNextTick } from "./real-functions.ts";
import { shortWait } from "./short-wait.ts";

function printLater(activity: Activity, print: () => void): void {
  // Code may catch the exception that restarts the search, and report it: Knex takes it for a missing driver.
  if (activity.refusal?.reason === "restart") return;
  if (!activity.isReplay && !activity.node?.process.isSilent) activity.deferred.push(print);
}

/** The arguments are formatted at once, since the code may change them before the step ends. */
const formatted: Substitute = ({ activity, original }, ...given) => {
  const text = outsideActivity(() => format(...given));
  printLater(activity, () => original(["%s", text]));
};

const unformatted: Substitute = ({ activity, original }) => printLater(activity, original);

const write: Substitute = ({ activity, original }, ...given: unknown[]) => {
  const callback = given.find((one) => typeof one === "function");
  printLater(activity, () => original(given.filter((one) => one !== callback)));
  if (callback) realNextTick(callback);
  return true;
};

/** Takes the arguments of `fs.write`, and returns the number of bytes. */
export function printBytes(activity: Activity, descriptor: 1 | 2, ...[data, offset, length]: unknown[]): number {
  let bytes = Buffer.from(data as Uint8Array);
  if (typeof data !== "string" && typeof offset === "number")
    bytes = bytes.subarray(offset, typeof length === "number" ? offset + length : undefined);
  printLater(activity, () => (descriptor === 1 ? process.stdout : process.stderr).write(bytes));
  return bytes.length;
}

/** Loggers write to the descriptor of the standard output directly. */
const fileOutput: Readonly<Record<string, Substitute>> = {
  write: ({ activity, original }, descriptor, ...given) => {
    if (!isStandardOutput(descriptor)) return original();
    const length = printBytes(activity, descriptor, ...given);
    const done = () => Reflect.apply(given.at(-1)!, undefined, [null, length, given[0]]);
    // A wait for each line of a logger would multiply the states.
    if (outsideActivity(timerSite).isInPackage) realNextTick(done);
    else shortWait("fs.write", done, realNextTick);
  },
  fsync: ({ original }, descriptor, callback) =>
    isStandardOutput(descriptor) ? realNextTick(callback, null) : original(),
  fsyncSync: ({ original }, descriptor) => (isStandardOutput(descriptor) ? undefined : original()),
};

export function hookOutput(patches: Patches, { console, process }: Realm): void {
  patches.hookAll(globalThis.process.getBuiltinModule("node:fs"), fileOutput);
  for (const key of ["log", "info", "debug", "warn", "error"]) patches.hook(console, key, formatted);
  patches.hook(console, "dir", (invocation, value, options) =>
    formatted({ ...invocation, original: (text) => console.log(...text!) }, inspect(value, options) as never),
  );
  for (const key of ["table", "trace", "assert", "group", "groupEnd", "count", "time", "timeLog", "timeEnd"])
    patches.hook(console, key, unformatted);
  patches.hook(process, "emitWarning", unformatted);
  // The console's own streams cover a module that has kept `console.log`.
  const { _stdout, _stderr } = console as { _stdout?: object; _stderr?: object };
  for (const stream of [process.stdout, process.stderr, _stdout, _stderr]) patches.hook(stream, "write", write);
}
