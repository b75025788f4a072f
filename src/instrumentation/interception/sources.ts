/** The clocks, random sources and timers that are intercepted while user code runs, and what each returns in a probe. */
import { builtin } from "./builtins.ts";

/** The values of one probe. Each call is another reading. */
export interface Readings {
  /** Returns the time in milliseconds since 1970. */
  time(): number;
  /** Returns a number in [0, 1). */
  random(): number;
}

type Substitute = (readings: Readings, given: readonly unknown[]) => unknown;

export interface Source {
  /** The name as it appears in user code. */
  readonly name: string;
  readonly kind: "clock" | "random source" | "timer";
  /** The object that has the function, and its key there. */
  readonly owner: object;
  readonly key: string;
  /** The result in place of the real one. Timers always get it, so that they never fire. */
  readonly substitute: Substitute;
}

const now: Substitute = ({ time }) => time();
const seconds: Substitute = ({ time }) => time() / 1000;
const nanoseconds = ({ time }: Readings): bigint => BigInt(time()) * 1_000_000n;

const hrtime: Substitute = (readings, [since]) => {
  const [whole = 0, rest = 0] = (since ?? []) as readonly number[];
  const elapsed = nanoseconds(readings) - BigInt(whole) * 1_000_000_000n - BigInt(rest);
  return [Number(elapsed / 1_000_000_000n), Number(elapsed % 1_000_000_000n)];
};

function filled<Target>(target: Target, { random }: Readings, offset = 0, size?: number): Target {
  const bytes = ArrayBuffer.isView(target)
    ? new Uint8Array(target.buffer, target.byteOffset, target.byteLength)
    : new Uint8Array(target as ArrayBuffer);
  const start = offset * ((target as Partial<Uint8Array>).BYTES_PER_ELEMENT ?? 1);
  const end = size === undefined ? undefined : start + size * ((target as Partial<Uint8Array>).BYTES_PER_ELEMENT ?? 1);
  bytes.fill(Math.floor(random() * 256), start, end);
  return target;
}

let uuids = 0;

/** A substitute for `randomUUID`. It never repeats its last value, since code may rely on that. */
const uuid: Substitute = ({ random }) => {
  const digits = Math.floor(random() * 256).toString(16);
  const text = digits.padStart(2, "0").repeat(6);
  const serial = (uuids++ % 0x1000).toString(16).padStart(3, "0");
  return `${text.slice(0, 8)}-${text.slice(0, 4)}-4${serial}-8${text.slice(0, 3)}-${text}`;
};

const uuidv7: Substitute = (readings, given) => {
  const time = Math.floor(readings.time()).toString(16).padStart(12, "0");
  return `${time.slice(0, 8)}-${time.slice(8)}-7${String(uuid(readings, given)).slice(15)}`;
};

const randomInt: Substitute = ({ random }, given) => {
  const [min, max] = (typeof given[1] === "number" ? given : [0, given[0]]) as [number, number];
  return min + Math.floor(random() * (max - min));
};

let timerIds = 0;

/** A substitute for a `Timeout`. Its id differs on every call and never matches a real timer's. */
const handle: Substitute = () => new InertTimer(-++timerIds);

class InertTimer {
  readonly #id: number;

  constructor(id: number) {
    this.#id = id;
  }

  ref = (): this => this;
  unref = (): this => this;
  refresh = (): this => this;
  close = (): this => this;
  hasRef = (): boolean => false;
  /** `clearImmediate` leaves an immediate alone that is marked like this, and miscounts the pending ones otherwise. */
  readonly _destroyed = true;

  [Symbol.toPrimitive](): number {
    return this.#id;
  }
}

/** The part of `Temporal` that is needed here. Node has it from version 26. */
interface TemporalApi {
  readonly Now: { timeZoneId(): string };
  readonly Instant: {
    fromEpochMilliseconds(time: number): { toZonedDateTimeISO(zone: unknown): Record<string, () => unknown> };
  };
}

const temporalOf = (realm: object): TemporalApi | undefined => Reflect.get(realm, "Temporal");

export const temporalClocks = ["instant", "zonedDateTimeISO", "plainDateTimeISO", "plainDateISO", "plainTimeISO"];

/** What one of the `temporalClocks` returns at a time. */
export function temporalValue(realm: object, key: string, time: number, zone: unknown): unknown {
  const { Now, Instant } = temporalOf(realm)!;
  const instant = Instant.fromEpochMilliseconds(time);
  if (key === "instant") return instant;
  const zoned = instant.toZonedDateTimeISO(zone ?? Now.timeZoneId());
  return key === "zonedDateTimeISO" ? zoned : zoned[key.replace(/^plain(.+)ISO$/, "toPlain$1")]!();
}

const nothing: Substitute = () => undefined;
const pending: Substitute = () => new Promise(() => {});

/**
 * Returns the sources that are currently installed; a test may install fake timers at any time. `realm` is the global
 * object, of which Jest has one per test file.
 */
export function currentSources(realm: typeof globalThis = globalThis): readonly Source[] {
  const sources: Source[] = [];
  const add = (kind: Source["kind"], owner: object | undefined, prefix: string, table: Record<string, Substitute>) => {
    for (const [key, substitute] of Object.entries(table))
      if (owner && key in owner) sources.push({ name: `${prefix}${key}`, kind, owner, key, substitute });
  };
  const { performance, process } = realm as Partial<typeof globalThis>;
  add("clock", realm.Date, "Date.", { now });
  // So that `date.constructor === Date` stays true while `Date` is a hook.
  sources.push({ name: "Date", kind: "clock", owner: realm.Date.prototype, key: "constructor", substitute: now });
  add("clock", realm, "", { Date: now });
  add("clock", performance, "performance.", { now });
  add("clock", process?.hrtime, "process.hrtime.", { bigint: nanoseconds });
  add("clock", process, "process.", { hrtime, uptime: seconds });
  add("clock", builtin("node:os"), "os.", { uptime: seconds });
  const temporal = temporalOf(realm);
  for (const key of temporal ? temporalClocks : [])
    add("clock", temporal!.Now, "Temporal.Now.", {
      [key]: ({ time }, [zone]) => temporalValue(realm, key, time(), zone),
    });
  add("random source", realm.Math, "Math.", { random: ({ random }) => random() });
  add("random source", realm.crypto, "crypto.", {
    randomUUID: uuid,
    getRandomValues: (readings, [target]) => filled(target, readings),
  });
  add("random source", builtin("node:crypto"), "crypto.", {
    randomUUID: uuid,
    randomUUIDv7: uuidv7,
    randomInt,
    randomBytes: (readings, [size]) => filled(Buffer.alloc(size as number), readings),
    randomFillSync: (readings, [target, ...range]) => filled(target, readings, ...(range as [number?, number?])),
    randomFill: nothing,
  });
  const randomBytes = sources.find(({ name }) => name === "crypto.randomBytes");
  for (const key of ["pseudoRandomBytes", "prng", "rng"])
    if (randomBytes && key in randomBytes.owner) sources.push({ ...randomBytes, key });
  const timers = { setTimeout: handle, setInterval: handle, setImmediate: handle };
  add("timer", realm, "", { ...timers, queueMicrotask: nothing });
  add("timer", builtin("node:timers"), "", timers);
  add("timer", builtin("node:timers/promises"), "", { setTimeout: pending, setImmediate: pending });
  add("timer", process, "process.", { nextTick: nothing });
  add("timer", realm.AbortSignal, "AbortSignal.", { timeout: () => new AbortController().signal });
  return sources;
}
