/** Refuses real I/O before it happens, and says what to do instead. Files are handled in the folder `files`. */

import { types } from "node:util";
import { truncate } from "../../../base/support/index.ts";
import {
  bindingOf,
  hasFrame,
  ioFunctions,
  listensOnPort,
  looksUpHost,
  methodsOf,
  opensConnection,
  startsProcess,
  startsThread,
  usesFiles,
  usesUdp,
  writesToSocket,
} from "../../../instrumentation/interception/index.ts";
import type { NodeError } from "../errors/node-error.ts";
import { callerSite, callingPackages, currentFrames } from "../errors/source-lines.ts";
import { type Activity, outsideActivity } from "../step/activity.ts";
import { standInAdvice } from "../step/stand-in-advice.ts";
import type { SharedObjects } from "./left-callbacks.ts";
import type { Patches, Substitute } from "./patches.ts";

/** The native part of `fs`. Undefined under Node's permission model. */
export const fileBinding = bindingOf("fs") as Record<string, unknown> | undefined;

const asynchronousLoader =
  /^node:internal\/modules\/esm\/|[\\/]vite(?:st|-node)?[\\/]dist[\\/].*(?:module|client|execute)/;
const importAdvice =
  "Node's own loader does real I/O. Get this code with the node's `load`, in which `import()` works, or import the module at the top of the file.";

const prismaAdvice =
  "Prisma's native engine opens its own connections. Set `engineType = \"client\"` in the schema's generator, run `prisma generate`, " +
  "and pass `adapter: new PrismaPg({ connectionString })` from @prisma/adapter-pg to `PrismaClient` (`lockstep explain code/applications`).";

/** Advice for database clients, by a file in the stack. */
const storeAdvice: readonly (readonly [RegExp, string])[] = [
  [/[\\/](?:pg|postgres)[\\/]/, "Add `await postgres({ setup })` to the stores, and give the client its `url`."],
  [/[\\/](?:io|@)?(?:redis|valkey)[\\/]/, "Add `await redis()` to the stores, and give the client its `url`."],
  [/[\\/]runtime[\\/](?:library|binary)\.m?js/, prismaAdvice],
];

/** Alternatives to a stand-in, by a file in the stack. */
const callerAdvice: readonly (readonly [RegExp, string])[] = [
  [/^node:internal\/http2\//, "HTTP/2 is not supported: use HTTP/1.1 in the search."],
  [/[\\/](?:undici|ws)[\\/]/, "WebSockets and the package undici are not supported: use the global `fetch`."],
  [
    /[\\/]next[\\/]dist[\\/]/,
    "The server of Next.js cannot run in a node: call its route handlers, as the manual shows.",
  ],
  [/^node:_http_client/, "Send the HTTP request without the option `createConnection`."],
  [/[\\/]thread-stream[\\/]/, "Get the code with the node's `load`, in which pino's transports are discarded."],
];

interface IoKind {
  /** The module of Node's that provides it. */
  readonly builtin: string;
  /** Describes the resource, given the arguments of the hooked function. */
  resourceOf?(given: readonly unknown[]): string;
}

const firstText = (given: readonly unknown[]): unknown => given.find((one) => typeof one === "string");

/** By the `what` of an I/O function. */
const ioKinds: Readonly<Record<string, IoKind>> = {
  [opensConnection]: { builtin: "node:net" },
  [looksUpHost]: { builtin: "node:dns", resourceOf: (given) => `The name is ${firstText(given)}.` },
  [usesUdp]: {
    builtin: "node:dgram",
    resourceOf: (given) => `The port is ${given.findLast(Number.isInteger) ?? "not given"}.`,
  },
  [startsProcess]: {
    builtin: "node:child_process",
    resourceOf: ([options]) => `The command is \`${truncate(String(Object(options).args?.join(" ")), 200)}\`.`,
  },
  [startsThread]: {
    builtin: "node:worker_threads",
    resourceOf: ([file, options]) => `It runs ${Object(options).eval ? "inline code" : file}.`,
  },
};

export const outsideSocketAdvice =
  "The connection was opened outside the search. Create the client inside the node, or get its module with the node's `load`.";

function adviceFor(activity: Activity, what: string, frames: readonly NodeJS.CallSite[]): string {
  if (what === writesToSocket) return outsideSocketAdvice;
  const general = standInAdvice(activity, frames, ioKinds[what]?.builtin);
  if (!activity.node?.targets.length) return general;
  if (what === listensOnPort)
    return `Raw TCP and TLS servers are not supported. Use an HTTP server, or return an object with methods from the node. ${general}`;
  const store = storeAdvice.find(([file]) => hasFrame(frames, file))?.[1];
  const [client] = outsideActivity(() => callingPackages(frames));
  if (store && client) return `The call comes from the package ${client}. ${store}`;
  const particular = callerAdvice.find(([file]) => hasFrame(frames, file))?.[1];
  return particular ? `${particular} ${general}` : general;
}

/** Whether the stack is that of an `import()` in Node's or a test runner's loader. */
export const isNativeImport = (frames: readonly NodeJS.CallSite[]): boolean => hasFrame(frames, asynchronousLoader);

/** Node creates a handle before it passes the address or the command. A refusal that names those replaces one of these. */
const refusalsWithoutResource = new WeakSet<NodeError>();

/** `resource` is a sentence that names what the code has asked for. */
export function refuseIo(activity: Activity, what: string, resource?: string): NodeError {
  const frames = currentFrames();
  if (isNativeImport(frames))
    return activity.refuse("io", "loads a module with `import()`", importAdvice, activity.importSite);
  const advice = `The search cannot control real I/O. ${adviceFor(activity, what, frames)}`;
  if (resource && refusalsWithoutResource.has(activity.refusal!)) activity.refusal = undefined;
  if (activity.refusal) return activity.refusal;
  const refusal = activity.refuse("io", what, advice, undefined, resource);
  if (!resource) refusalsWithoutResource.add(refusal);
  if (what === writesToSocket) refusal.isOutsideSocket = true;
  return refusal;
}

/** Called for each new promise. A loader creates its first one while the line that imports is still running. */
export function noteImport(activity: Activity): void {
  const frames = currentFrames();
  if (isNativeImport(frames)) activity.importSite = outsideActivity(() => callerSite(frames));
}

const refusing =
  (what: string): Substitute =>
  ({ activity }, ...given) => {
    throw refuseIo(activity, what, ioKinds[what]?.resourceOf?.(given));
  };

/** Stripe's SDK runs `uname` for its User-Agent header, and goes on without it. `exec` calls this function. */
const execFile: Substitute = ({ original }, command: unknown, _options, done: (error: Error) => void) =>
  command === "uname -a" && outsideActivity(() => callingPackages(currentFrames()))[0] === "stripe"
    ? process.nextTick(done, new Error("a node cannot start a process"))
    : original();

/** OpenTelemetry's hook for ES modules would start a thread, and would outlast the search. */
const register: Substitute = ({ activity }, specifier: unknown) => {
  if (!/@opentelemetry|import-in-the-middle/.test(String(specifier)))
    throw refuseIo(activity, "registers a module loader", `The loader is ${truncate(String(specifier), 200)}.`);
};

const dlopen: Substitute = ({ activity, original }, _module, file: unknown) => {
  if (!/query_engine[^\\/]*\.node$/.test(String(file))) return original();
  throw activity.refuse("io", "loads the native engine of the package @prisma/client", prismaAdvice);
};

export function hookRealIo(patches: Patches, shared: SharedObjects): void {
  // A transport of pino talks to its thread in this way.
  const useMemory: Substitute = ({ activity, original }, view: Int32Array) => {
    if (!activity.node || !shared.has(view) || !types.isSharedArrayBuffer(view.buffer)) return original();
    throw refuseIo(activity, "uses memory that is shared between threads");
  };
  for (const key of methodsOf(Atomics, /^(?!waitAsync)/)) patches.hook(Atomics, key, useMemory);
  patches.hookAll(process, { dlopen });
  patches.hookAll(process.getBuiltinModule("node:child_process"), { execFile });
  patches.hookAll(process.getBuiltinModule("node:module"), { register });
  // `exits.ts` refuses a write to a socket.
  for (const { owner, key, what } of ioFunctions())
    if (what !== usesFiles && what !== writesToSocket) patches.hook(owner, key, refusing(what));
}
