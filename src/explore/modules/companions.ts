/**
 * The built-in stand-ins, mostly for packages that report on an application. They remove what would leave the process or
 * patch Node's own modules, and keep what the application can observe, such as the result of `startSpan`.
 */
import { EventEmitter } from "node:events";
import { appendFileSync, mkdirSync } from "node:fs";
import { dirname } from "node:path";
import { attempt, currentActivity, defaultTarget, numberedFilesOf } from "../runtime/index.ts";
import { withLibcProbes } from "./libc-probes.ts";
import { noop, noopWith } from "./noop-module.ts";
import { readOnlyDatabase } from "./sqlite.ts";

type Exports = Readonly<Record<string, unknown>>;

interface Companion {
  readonly specifier: RegExp;
  /** If set, only the imports of this package are replaced. */
  readonly importer?: string;
  /** What a verdict says about it. */
  readonly assumption?: string;
  create(loadReal: () => Exports): unknown;
}

/**
 * Opens the files that the options of pino's transports name, at any depth, so that code which reads one is refused.
 * `destination` is the option of pino/file and pino-pretty, and `file` that of pino-roll, which numbers its files.
 */
function openLogFiles(options: unknown): void {
  const pending = new Set<unknown>([options]);
  for (const holder of pending)
    for (const [key, value] of Object.entries(holder ?? {})) {
      if (typeof value === "object") pending.add(value);
      if (typeof value !== "string" || !/^(?:destination|dest|file|filename)$/.test(key)) continue;
      for (const file of [value, numberedFilesOf(value)])
        attempt(() => {
          mkdirSync(dirname(file), { recursive: true });
          appendFileSync(file, "");
        });
    }
}

/** Stands in for the stream to the worker thread of a pino transport. */
class DiscardingStream extends EventEmitter {
  readonly writable = true;

  constructor({ workerData }: { readonly workerData?: unknown }) {
    super();
    openLogFiles(workerData);
    process.nextTick(() => this.emit("ready"));
  }

  write(): boolean {
    return true;
  }

  flush(done?: () => void): void {
    if (done) process.nextTick(done);
  }

  end(): void {
    for (const event of ["finish", "close"]) process.nextTick(() => this.emit(event));
  }

  flushSync(): void {}
  ref(): void {}
  unref(): void {}
}

/** Stands in for an exporter of spans, metrics or logs. */
class DiscardingExporter {
  export(_items: unknown, done: (result: { code: number }) => void): void {
    done({ code: 0 });
  }

  async forceFlush(): Promise<void> {}
  async shutdown(): Promise<void> {}
}

/** Detectors start processes and ask the metadata services of clouds. Only the one for environment variables stays. */
function withoutDetectors(real: Exports): Exports {
  const isKept = (detector: unknown) => detector === real.envDetector || detector === real.envDetectorSync;
  const limited = (name: string) => (config?: { readonly detectors?: readonly unknown[] }) =>
    (real[name] as (config: object) => unknown)({ ...config, detectors: config?.detectors?.filter(isKept) });
  return { ...real, detectResources: limited("detectResources"), detectResourcesSync: limited("detectResourcesSync") };
}

const requestScopeAdvice =
  'It needs the server of Next.js. Add to the options:\n\n  standIns: { "next/headers": "./next-request.mjs" },\n\n' +
  "That file is in `lockstep explain code/applications`.";

/** Outside its server, these functions of Next.js throw, which a route handler would turn into an ordinary status 500. */
function withRequestScopeAdvice(real: Exports): Exports {
  const advising = (name: string) => () => {
    try {
      return (real[name] as () => unknown)();
    } catch (error) {
      if (!String(error).includes("outside a request scope")) throw error;
      throw currentActivity()!.refuse("usage", `calls \`${name}()\` of the package next`, requestScopeAdvice);
    }
  };
  return { ...real, cookies: advising("cookies"), headers: advising("headers") };
}

/** Whether the scenario has a store or a node that receives requests for other hosts, and so may inspect telemetry. */
const receivesRequests = (): boolean => currentActivity()?.node?.targets.includes(defaultTarget) ?? false;

/** Sentry's default integrations patch Node. Without them, it is initialized if the scenario can receive its events. */
function withLimitedInit(real: Exports): Exports {
  // The frames below a step are those of the search, and differ between a first run and a replay.
  const stackParser = (stack: string, ...rest: unknown[]): unknown =>
    Object(real).defaultStackParser(
      stack.split(/\n.*(?:runInAsyncScope|node:internal\/process\/task_queues)/)[0],
      ...rest,
    );
  function init(options: Exports = {}): unknown {
    const { defaultIntegrations, transport } = options;
    const isBare = defaultIntegrations === false || Object(defaultIntegrations).length === 0;
    if (!isBare || !(transport || receivesRequests())) return undefined;
    const withoutHooks = { registerEsmLoaderHooks: false, enableRuntimeChannelInjection: false };
    return (real.init as typeof init)({ stackParser, ...options, ...withoutHooks });
  }
  const initWithoutDefaultIntegrations = (options?: Exports) => init({ defaultIntegrations: false, ...options });
  return { ...real, init, initWithoutDefaultIntegrations, preloadOpenTelemetry() {} };
}

const discardingExporters = noopWith((name) => (String(name).endsWith("Exporter") ? DiscardingExporter : undefined));

const sentry = "Sentry is not initialized with its default integrations";
const openTelemetry = "OpenTelemetry exports only to a store `http`, and its automatic instrumentation is off";

export const companions: readonly Companion[] = [
  { specifier: /^better-sqlite3$/, create: (loadReal) => readOnlyDatabase(loadReal(), "better-sqlite3", "readonly") },
  {
    specifier: /^node:sqlite$/,
    create: (loadReal) => ({
      ...loadReal(),
      DatabaseSync: readOnlyDatabase(loadReal().DatabaseSync, "node:sqlite", "readOnly"),
    }),
  },
  { specifier: /^(?:node:)?child_process$/, importer: "detect-libc", create: (loadReal) => withLibcProbes(loadReal()) },
  { specifier: /^next\/headers(?:\.js)?$/, create: (loadReal) => withRequestScopeAdvice(loadReal()) },
  {
    specifier: /^thread-stream$/,
    importer: "pino",
    assumption: "pino's transports do not run",
    create: () => DiscardingStream,
  },
  {
    specifier: /^@sentry\/(?:node|node-core|nestjs|nextjs)$/,
    assumption: sentry,
    create: (loadReal) => withLimitedInit(loadReal()),
  },
  { specifier: /^@sentry\/(?:profiling-node|node\/(?:preload|import|init))$/, assumption: sentry, create: () => noop },
  {
    specifier: /^@opentelemetry\/exporter-(?:\w+-otlp-(?:http|proto)|zipkin)$/,
    assumption: openTelemetry,
    create: (loadReal) => (receivesRequests() ? loadReal() : discardingExporters),
  },
  {
    specifier: /^@opentelemetry\/exporter-(?!prometheus)[^/]+$/,
    assumption: openTelemetry,
    create: () => discardingExporters,
  },
  {
    specifier: /^@opentelemetry\/(?:instrumentation-[^/]+|auto-instrumentations-node(?:\/register)?)$/,
    assumption: openTelemetry,
    create: () => noop,
  },
  {
    specifier: /^(?:require|import)-in-the-middle$/,
    importer: "@opentelemetry/instrumentation",
    assumption: openTelemetry,
    create: () => noop,
  },
  {
    specifier: /^@opentelemetry\/resources$/,
    assumption: openTelemetry,
    create: (loadReal) => withoutDetectors(loadReal()),
  },
];
