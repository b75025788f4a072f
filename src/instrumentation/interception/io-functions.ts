/**
 * The functions through which Node does real I/O. `explore` refuses their calls, and `compare` warns about them. Where
 * possible, they are in the layer below Node's public functions, which covers a module that has kept `readFileSync`.
 */
import { builtin } from "./builtins.ts";
import { fileOf } from "./call-site.ts";

export interface IoFunction {
  readonly owner: object;
  readonly key: string;
  /** What its caller does, as the predicate of a sentence. */
  readonly what: string;
  /** Whether it sends a message to another thread or process. */
  readonly isMessage?: boolean;
}

// The values of `what` that other modules tell apart.
export const usesFiles = "uses the file system";
export const writesToSocket = "writes to a socket";
export const opensConnection = "opens a network connection";
export const listensOnPort = "listens on a port";
export const usesUdp = "uses a UDP socket";
export const looksUpHost = "looks up a host name";
export const startsProcess = "starts a process";
export const startsThread = "starts a worker thread";

const synchronousLoader =
  /^node:assert$|^node:internal\/(?:modules\/cjs|source_map|assert|errors)\/|[\\/](?:jest-runtime|source-map-support|jiti)[\\/.]|[\\/]@jest[\\/]transform/;

/**
 * Whether a tool is reading source files, which gives the same result every time: `require`, a source map, or `assert`,
 * which quotes the failed expression. The stack is empty while another one is being formatted.
 */
export function isSourceRead(frames: readonly NodeJS.CallSite[]): boolean {
  const loader = frames.find((frame) => synchronousLoader.test(fileOf(frame)));
  // These functions of Node, Jest and jiti run a module's own code.
  return loader ? !/(?:_compile|_execModule|evalModule)$/.test(loader.getFunctionName() ?? "") : frames.length === 0;
}

export const isStandardOutput = (descriptor: unknown): descriptor is 1 | 2 => descriptor === 1 || descriptor === 2;

/** Runs code that uses deprecated functions of Node's, without a warning. */
export function withoutNodeWarning<Result>(call: () => Result): Result {
  const { noDeprecation } = process;
  try {
    Reflect.set(process, "noDeprecation", true);
    return call();
  } finally {
    if (noDeprecation === undefined) Reflect.deleteProperty(process, "noDeprecation");
    else Reflect.set(process, "noDeprecation", noDeprecation);
  }
}

type Binding = Record<string, { readonly prototype?: object } | undefined>;

/** The native part of one of Node's modules. Undefined under the permission model, and outside Node. */
export function bindingOf(name: string): Binding | undefined {
  try {
    return withoutNodeWarning(() => (process as unknown as { binding(name: string): Binding }).binding(name));
  } catch {
    return undefined;
  }
}

export const methodsOf = (owner: object | undefined, pattern = /^[a-z]/): readonly string[] =>
  Object.getOwnPropertyNames(owner ?? {}).filter((key) => key !== "constructor" && pattern.test(key));

let known: readonly IoFunction[] | undefined;

export function ioFunctions(): readonly IoFunction[] {
  known ??= listIoFunctions();
  return known;
}

function listIoFunctions(): readonly IoFunction[] {
  const functions: IoFunction[] = [];
  const add = (
    owner: object | undefined,
    keys: readonly string[],
    what: string,
    traits?: Pick<IoFunction, "isMessage">,
  ) => {
    if (owner) functions.push(...keys.map((key) => ({ owner, key, what, ...traits })));
  };
  const files = bindingOf("fs");
  add(files, methodsOf(files, /^(?!internalModule|legacyMain|getFormat)[a-z]/), usesFiles);
  // Node 26 reads, writes and copies whole files through job objects.
  for (const name of methodsOf(files, /Job$/)) add(files?.[name]?.prototype, ["run"], usesFiles);
  for (const owner of [builtin("node:fs"), builtin("node:fs/promises")])
    add(owner, ["opendir", "opendirSync", "watch", "watchFile"], usesFiles);

  const net = builtin("node:net");
  add(net?.Socket.prototype, ["connect"], opensConnection);
  add(net?.Socket.prototype, ["_write", "_writev"], writesToSocket);
  add(net?.Server.prototype, ["listen"], listensOnPort);
  add(builtin("node:dgram")?.Socket.prototype, ["bind", "connect", "send"], usesUdp);
  const names = bindingOf("cares_wrap");
  const channel = names?.ChannelWrap?.prototype;
  add(names, ["getaddrinfo", "getnameinfo"], looksUpHost);
  add(channel, methodsOf(channel, /^query|^getHostByAddr/), looksUpHost);

  add(bindingOf("spawn_sync"), ["spawn"], startsProcess);
  add(builtin("node:child_process")?.ChildProcess.prototype, ["spawn"], startsProcess);
  const threads = builtin("node:worker_threads");
  add(threads, ["Worker"], startsThread);
  add(threads?.MessagePort.prototype, ["postMessage"], "posts a message to a port", { isMessage: true });
  add(threads?.BroadcastChannel.prototype, ["postMessage"], "posts a message to a channel", { isMessage: true });
  add(globalThis.process, ["send", "_send"], "sends a message to the parent process", { isMessage: true });
  return functions;
}

/** Reads the arguments of `Socket.prototype.connect`. `localPort` is set if the host is this machine. */
export function destinationOf(given: readonly unknown[]): {
  readonly localPort: number | undefined;
  readonly text: string;
} {
  const [first, second] = given.flat();
  const positional =
    typeof first === "string" && !/^\d+$/.test(first) ? { path: first } : { port: first, host: second };
  const { path, port, host } = Object(typeof first === "object" ? first : positional);
  const name = (typeof host === "string" && host) || "localhost";
  const isLocal = !path && (name === "localhost" || name === "127.0.0.1");
  return { localPort: isLocal ? Number(port) : undefined, text: path || `${name}:${port}` };
}
