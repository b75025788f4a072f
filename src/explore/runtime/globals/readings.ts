/** The virtual clocks and random sources. */
import { currentSources, temporalClocks, temporalValue } from "../../../instrumentation/interception/index.ts";
import { isCalledFromUserFile } from "../errors/source-lines.ts";
import { type Activity, currentActivity, outsideActivity } from "../step/activity.ts";
import { type Realm, userRealm, withoutFakeClass } from "../values/realm.ts";
import { type AnyFunction, hookOf, type Invocation, type Patches, type Substitute } from "./patches.ts";
import { realNextTick } from "./real-functions.ts";
import { shortWait } from "./short-wait.ts";

/** What `Date.now()` returns at virtual time 0, by default. */
export const epoch: number = Date.UTC(2030, 0, 1);

let startTime = epoch;

/** Sets what `Date.now()` returns at virtual time 0. */
export function setStartTime(time: number): void {
  startTime = time;
}

/** What `Date.now()` returns at a virtual time. */
export const dateAt = (time: number): number => startTime + Math.floor(time);

const dateNow = (activity: Activity): number => dateAt(activity.clock());
const nanoseconds = (activity: Activity): bigint => BigInt(Math.round(activity.clock() * 1e6));
const seconds: Substitute = ({ activity }) => activity.clock() / 1000;

function hrtime({ activity }: Invocation, [whole, rest]: readonly [number, number] = [0, 0]): readonly number[] {
  const elapsed = nanoseconds(activity) - BigInt(whole) * 1_000_000_000n - BigInt(rest);
  return userRealm().Array.of(Number(elapsed / 1_000_000_000n), Number(elapsed % 1_000_000_000n));
}

function date({ activity, original, isNew }: Invocation, ...given: unknown[]): unknown {
  if (!isNew) return String(new Date(dateNow(activity)));
  return withoutFakeClass(original(given.length === 0 ? [dateNow(activity)] : given) as Date);
}

const formatDate: Substitute = ({ activity, original }, given) =>
  original([given === undefined ? dateNow(activity) : given]);

function fill<Target>({ activity }: Invocation, target: Target, offset = 0, size?: number): Target {
  const bytes = ArrayBuffer.isView(target)
    ? new Uint8Array(target.buffer, target.byteOffset, target.byteLength)
    : new Uint8Array(target as ArrayBuffer);
  const width = (target as Partial<Uint8Array>).BYTES_PER_ELEMENT ?? 1;
  activity.stream.fill(bytes.subarray(offset * width, size === undefined ? undefined : (offset + size) * width));
  return target;
}

function uuid(bytes: Buffer, version: number): string {
  bytes[6] = (bytes[6]! & 0x0f) | (version << 4);
  bytes[8] = (bytes[8]! & 0x3f) | 0x80;
  return bytes.toString("hex").replace(/(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}

function randomUUIDv7(invocation: Invocation): string {
  const bytes = fill(invocation, Buffer.alloc(16));
  bytes.writeUIntBE(dateNow(invocation.activity), 0, 6);
  return uuid(bytes, 7);
}

function randomInt({ activity, original }: Invocation, ...given: number[]): unknown {
  const [min, max] = (given[1] === undefined ? [0, given[0]] : given) as [number, number];
  // The original throws Node's own error for a bad range.
  if (!Number.isSafeInteger(min) || !Number.isSafeInteger(max) || max <= min) return original();
  return min + Math.floor(activity.stream.fraction() * (max - min));
}

/** Adds the form that passes the result to a callback. */
const withCallback =
  (name: string, substitute: Substitute): Substitute =>
  (invocation, ...given) => {
    const callback: unknown = given.at(-1);
    if (typeof callback !== "function") return substitute(invocation, ...given);
    invocation.activity.requireNode("passes a callback to a random source");
    const result = substitute(invocation, ...given.slice(0, -1));
    return void shortWait(`crypto.${name}`, () => callback(null, result), realNextTick);
  };

/** By the names of `currentSources`. */
export const readingSubstitutes: Readonly<Record<string, Substitute>> = {
  Date: date,
  "Date.now": ({ activity }) => dateNow(activity),
  "performance.now": ({ activity }) => activity.clock(),
  "process.hrtime": hrtime,
  "process.hrtime.bigint": ({ activity }) => nanoseconds(activity),
  "process.uptime": seconds,
  "os.uptime": seconds,
  ...Object.fromEntries(
    temporalClocks.map((key): [string, Substitute] => [
      `Temporal.Now.${key}`,
      ({ activity }, zone) => temporalValue(userRealm(), key, dateNow(activity), zone),
    ]),
  ),
  "Math.random": ({ activity }) => activity.random(),
  "crypto.randomUUID": (invocation) => uuid(fill(invocation, Buffer.alloc(16)), 4),
  "crypto.randomUUIDv7": randomUUIDv7,
  "crypto.getRandomValues": (invocation, target) => fill(invocation, target),
  "crypto.randomInt": withCallback("randomInt", randomInt),
  "crypto.randomBytes": withCallback("randomBytes", (invocation, size: number) => fill(invocation, Buffer.alloc(size))),
  "crypto.randomFillSync": fill,
  "crypto.randomFill": withCallback("randomFill", fill),
};

/** Whether the user's own code calls `crypto.randomInt`, for which the search has no other results. */
export class IntegerDraws {
  isOwn = false;
  /** Reading the stack is slow, and a package may draw very often. */
  #tracesLeft = 10_000;

  add(): void {
    if (!this.isOwn && this.#tracesLeft-- > 0) this.isOwn = outsideActivity(isCalledFromUserFile);
  }
}

export function hookReadings(patches: Patches, realm: Realm, draws: IntegerDraws): void {
  for (const { owner, key, name } of currentSources(realm)) {
    const substitute = readingSubstitutes[name];
    const counted: Substitute = (...given) => {
      draws.add();
      return substitute!(...given);
    };
    if (substitute) patches.hook(owner, key, name === "crypto.randomInt" ? counted : substitute);
  }
  // Fake timers replace the global `performance`, but not the one that a module imports.
  const { performance } = process.getBuiltinModule("node:perf_hooks");
  patches.hook(performance, "now", readingSubstitutes["performance.now"]!);
  patches.interceptReads(performance, "timeOrigin", (real) => (currentActivity() ? startTime : real));
  const formats = realm.Intl?.DateTimeFormat.prototype;
  patches.hook(formats, "formatToParts", formatDate);
  if (formats) patches.interceptReads(formats, "format", (bound) => hookOf(bound as AnyFunction, formatDate));
  // Fake timers replace `Date` with a function that inherits from the real one.
  patches.hook(realm.Date.prototype.constructor, "now", readingSubstitutes["Date.now"]!);
}
