/**
 * Records the changes that the user's code makes to the real `process.env`, so that a key is still masked after
 * `delete process.env.API_KEY`.
 *
 * That statement reads `process.env` before it deletes, so a getter that compares the environment with its last copy
 * sees every value. A proxy would be faster, but `structuredClone` and `postMessage` refuse one.
 */
import { cached, recordVariables, startRecording, type Variables } from "../base/support/index.ts";

type Process = Pick<NodeJS.Process, "env">;

/** A comparison takes as long as about a hundred reads. So after the first reads, only some are followed by one. */
const [comparedReads, laterInterval] = [10_000, 101];

interface Watch {
  /** The number of calls that use it. */
  users: number;
  compare(): void;
  /** Installs the getter again if `Object.defineProperty(process, "env", { value })` has replaced it. */
  renew(): void;
  end(): void;
}

const watches = new Map<Process, Watch>();

const changedIn = (variables: Variables, other: Variables): Variables =>
  Object.fromEntries(Object.entries(variables).filter(([name, value]) => other[name] !== value));

function startWatch(owner: Process): Watch {
  let { env } = owner;
  // Whatever a sandbox has added to the real environment counts as a change.
  let last: Variables = { ...process.env };
  let reads = 0;
  const compare = () => {
    const [before, now] = [last, { ...env }];
    last = now;
    recordVariables(changedIn(before, now));
    recordVariables(changedIn(now, before));
  };
  const get = () => {
    if (++reads <= comparedReads || reads % laterInterval === 0) compare();
    return env;
  };
  const set = (replacement: NodeJS.ProcessEnv) => {
    compare();
    env = replacement;
  };
  const getter = () => Object.getOwnPropertyDescriptor(owner, "env")?.get;
  const recordRedefined = () => {
    if (getter() !== get) recordVariables(changedIn({ ...owner.env }, last));
  };
  // The getter of a running search, or of another copy of this package, must stay in place.
  const renew = () => {
    if (getter()) return recordRedefined();
    set(owner.env);
    Reflect.defineProperty(owner, "env", { get, set });
    compare();
  };
  if (!getter()) Object.defineProperty(owner, "env", { get, set });
  const compareAll = () => {
    compare();
    recordRedefined();
  };
  const end = () => {
    compareAll();
    if (getter() === get) Object.defineProperty(owner, "env", { value: env, writable: true });
  };
  return { users: 0, compare: compareAll, renew, end };
}

/** Records the changes since the last read of `process.env`. */
export function recordEnvironment(): void {
  for (const watch of watches.values()) watch.compare();
}

/** Records an environment that the user's code has defined in place of the watched one. Cheap if there is none. */
export function renewEnvironmentWatch(): void {
  for (const watch of watches.values()) watch.renew();
}

interface WatchOptions {
  /** Further `process` objects that the user's code sees. Jest gives each test file a copy. */
  readonly sandboxes?: readonly Process[];
  readonly onRecorded?: (added: Variables) => void;
}

/** Runs `work`, which includes masking its results, and records the variables of this process and of all nodes. */
export async function recordingVariables<T>(
  work: () => Promise<T>,
  { sandboxes = [], onRecorded }: WatchOptions = {},
): Promise<T> {
  const endRecording = startRecording(onRecorded);
  const owners = new Set([process, ...sandboxes]);
  for (const owner of owners) cached(watches, owner, () => startWatch(owner)).users++;
  try {
    return await work();
  } finally {
    for (const owner of owners) {
      const watch = watches.get(owner)!;
      if (--watch.users > 0) continue;
      watch.end();
      watches.delete(owner);
    }
    endRecording();
  }
}

/**
 * Like `recordingVariables` in a child process whose parent prints what it writes or returns. Each value is sent at once,
 * because the child may be killed at any time.
 */
export function reportingVariables<T>(work: () => Promise<T>, messageOf: (added: Variables) => object): Promise<T> {
  // A step may be running, in which a call of `process.send` would count as I/O of the user's code.
  const send = (process as unknown as { _send(message: object, handle: undefined, options: object): void })._send;
  const onRecorded = (added: Variables) => {
    if (process.connected) send.call(process, messageOf(added), undefined, { swallowErrors: true });
  };
  return recordingVariables(work, { onRecorded });
}
