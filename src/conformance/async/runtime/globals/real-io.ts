/**
 * Refuses real I/O before it happens. Where it can, it hooks the layer below Node's public functions, so that a module that
 * has kept `readFileSync` is covered too.
 */

import type { NodeError } from "../errors/node-error.ts";
import { callerSite, currentFrames } from "../errors/source-lines.ts";
import { type Activity, outsideActivity } from "../step/activity.ts";
import type { Realm } from "../values/realm.ts";
import { printLater } from "./output.ts";
import type { Patches, Substitute } from "./patches.ts";

const ioAdvice =
  "The search cannot control real I/O. Put it behind a store, and pass the store's handle to the code in its place.";
const importAdvice = "Loading a module is real I/O. Import it at the top of the file, or before the search starts.";

/** `require` is synchronous and gives the same result every time, so it may read files. So may a source map, and
 * `assert`, which quotes the failed expression. */
const synchronousLoader =
  /^node:assert$|^node:internal\/(?:modules\/cjs|source_map|assert|errors)\/|[\\/](?:jest-runtime|source-map-support|jiti)[\\/.]|[\\/]@jest[\\/]transform/;
const asynchronousLoader =
  /^node:internal\/modules\/esm\/|[\\/]vite(?:st|-node)?[\\/]dist[\\/].*(?:module|client|execute)/;

const hasFrame = (frames: readonly NodeJS.CallSite[], file: RegExp): boolean =>
  frames.some((frame) => file.test(frame.getFileName() ?? ""));

export function refuseIo(activity: Activity, what: string): NodeError {
  return hasFrame(currentFrames(), asynchronousLoader)
    ? activity.refuse("io", "loads a module with `import()`", importAdvice, activity.importSite)
    : activity.refuse("io", what, ioAdvice);
}

/** Called for each new promise. A loader creates its first one while the line that imports is still running. */
export function noteImport(activity: Activity): void {
  const frames = currentFrames();
  if (hasFrame(frames, asynchronousLoader)) activity.importSite = outsideActivity(() => callerSite(frames));
}

const refusing =
  (what: string): Substitute =>
  ({ activity }) => {
    throw refuseIo(activity, what);
  };

const fileAccess =
  (name: string): Substitute =>
  ({ activity, original }, ...given: unknown[]) => {
    const frames = currentFrames();
    if (frames.length === 0 || hasFrame(frames, synchronousLoader)) return outsideActivity(original);
    const [descriptor, data, offset, length] = given;
    const isSynchronous = frames.some((frame) => frame.getFunctionName() === "writeSync");
    // Loggers write to the standard output directly.
    if ((descriptor === 1 || descriptor === 2) && isSynchronous) {
      const bytes = Buffer.from(data as Uint8Array);
      const written = name === "writeBuffer" ? bytes.subarray(offset as number).subarray(0, length as number) : bytes;
      printLater(activity, () => (descriptor === 1 ? process.stdout : process.stderr).write(written));
      return written.length;
    }
    throw refuseIo(activity, "uses the file system");
  };

/** The native part of one of Node's modules. Undefined under the permission model, where the async hook remains. */
function bindingOf(name: string): Record<string, unknown> | undefined {
  const { noDeprecation } = process;
  try {
    Reflect.set(process, "noDeprecation", true);
    return (process as unknown as { binding(name: string): Record<string, unknown> }).binding(name);
  } catch {
    return undefined;
  } finally {
    if (noDeprecation === undefined) Reflect.deleteProperty(process, "noDeprecation");
    else Reflect.set(process, "noDeprecation", noDeprecation);
  }
}

const methodsOf = (owner: object | undefined, pattern = /^[a-z]/): readonly string[] =>
  Object.getOwnPropertyNames(owner ?? {}).filter((key) => key !== "constructor" && pattern.test(key));

const prototypeIn = (binding: Record<string, unknown> | undefined, name: string): object | undefined =>
  (binding?.[name] as { prototype?: object } | undefined)?.prototype;

/** Functions that finish in the thread pool when they are given a callback. */
const pooled = {
  "node:crypto": /^(?:pbkdf2|scrypt|hkdf|sign|verify|checkPrime|generateKey|generateKeyPair|generatePrime)$/,
  "node:zlib": /^(?:(?:de|in)flate(?:Raw)?|g(?:un)?zip|unzip|(?:brotli|zstd)(?:C|Dec)ompress)$/,
} as const;

export function hookRealIo(patches: Patches): void {
  const load = process.getBuiltinModule;
  const refuse = (owner: object | undefined, keys: readonly string[], what: string) => {
    for (const key of keys) patches.hook(owner, key, refusing(what));
  };
  const files = bindingOf("fs");
  for (const key of methodsOf(files, /^(?!internalModule|legacyMain|getFormat)[a-z]/))
    patches.hook(files, key, fileAccess(key));
  // Node 26 reads, writes and copies whole files through job objects.
  for (const name of methodsOf(files, /Job$/)) refuse(prototypeIn(files, name), ["run"], "uses the file system");
  for (const owner of [load("node:fs"), load("node:fs/promises")])
    refuse(owner, ["opendir", "opendirSync", "watch", "watchFile"], "uses the file system");

  const { Socket, Server } = load("node:net");
  refuse(Socket.prototype, ["connect"], "opens a network connection");
  refuse(Socket.prototype, ["_write", "_writev"], "writes to a socket");
  refuse(Server.prototype, ["listen"], "listens on a port");
  refuse(load("node:dgram").Socket.prototype, ["bind", "connect", "send"], "uses a UDP socket");
  const names = bindingOf("cares_wrap");
  const channel = prototypeIn(names, "ChannelWrap");
  refuse(names, ["getaddrinfo", "getnameinfo"], "looks up a host name");
  refuse(channel, methodsOf(channel, /^query|^getHostByAddr/), "looks up a host name");

  refuse(bindingOf("spawn_sync"), ["spawn"], "starts a process");
  refuse(load("node:child_process").ChildProcess.prototype, ["spawn"], "starts a process");
  const threads = load("node:worker_threads");
  refuse(threads, ["Worker"], "starts a worker thread");
  refuse(threads.MessagePort.prototype, ["postMessage"], "posts a message to a port");
  refuse(threads.BroadcastChannel.prototype, ["postMessage"], "posts a message to a channel");
  refuse(process, ["send", "_send"], "sends a message to the parent process");

  const compression = bindingOf("zlib");
  for (const name of methodsOf(compression, /^Zlib$|Encoder$|Decoder$|ompress$/))
    patches.hook(prototypeIn(compression, name), "write", inThreadPool("zlib"));
  const subtle = Object.getPrototypeOf(load("node:crypto").subtle) as object;
  for (const key of methodsOf(subtle)) patches.hook(subtle, key, inThreadPool(`crypto.subtle.${key}`));
  for (const [name, pattern] of Object.entries(pooled)) {
    const owner = load(name)!;
    for (const key of methodsOf(owner, pattern))
      patches.hook(owner, key, (invocation, ...given) =>
        typeof given.at(-1) === "function"
          ? inThreadPool(`${name.slice(5)}.${key}`)(invocation)
          : invocation.original(),
      );
  }
}

const inThreadPool =
  (name: string): Substitute =>
  ({ activity }) => {
    const advice =
      "It finishes in another thread, which the search cannot control. Use a synchronous function, or a store.";
    throw activity.refuse("io", `calls \`${name}\``, advice);
  };

/** Hooks what each realm has a copy of. */
export function hookProcess(patches: Patches, realm: Realm): void {
  for (const key of ["exit", "abort", "kill"])
    patches.hook(realm.process, key, ({ activity }) => {
      throw activity.refuse(
        "io",
        `calls \`process.${key}\``,
        "That would affect the test. Throw an error or return instead.",
      );
    });
  for (const key of ["compile", "instantiate"])
    patches.hook(realm.WebAssembly, key, (invocation) =>
      // Node compiles its HTTP parser when `Headers` or `Response` is first used, and nothing waits for that.
      hasFrame(currentFrames(), /^node:internal\/deps\/undici/)
        ? invocation.original()
        : inThreadPool(`WebAssembly.${key}`)(invocation),
    );
}
