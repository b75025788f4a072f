/** A host with in-memory files and a fake clock, so that the whole CLI can run inside a test. */
import { readdirSync, readFileSync } from "node:fs";
import { normalize, posix } from "node:path";
import type { Host } from "../../../../src/host/host.ts";
import { withSlashes } from "../../../paths.ts";

export interface FakeHost extends Host {
  readonly files: Map<string, string | Uint8Array>;
  /** Everything written to stdout and stderr, in order, with its stream. */
  readonly written: { readonly stream: "output" | "errors"; readonly text: string }[];
}

export interface FakeSettings {
  readonly columns?: number;
  readonly isTerminal?: boolean;
  readonly environment?: Readonly<Record<string, string>>;
  /** Milliseconds by which the clock advances on each reading (default 0). */
  readonly tick?: number;
  /** Interrupts the program once it has yielded to the event loop this many times. */
  readonly interruptAfter?: number;
}

/** The built-in object specifications, which every history check needs. */
const objects = new Map(
  readdirSync("spec/objects").map((name) => [
    `package/spec/objects/${name}`,
    readFileSync(`spec/objects/${name}`, "utf8"),
  ]),
);

/** The key of a path in `files`, which has forward slashes on every platform. */
const keyOf = (path: string): string => withSlashes(normalize(path));

export function createFakeHost(files: Map<string, string | Uint8Array>, settings: FakeSettings = {}): FakeHost {
  const written: FakeHost["written"] = [];
  const handlers = new Set<() => void>();
  let time = 0;
  let yields = 0;
  const stream = (name: "output" | "errors") => ({
    write: (text: string) => {
      written.push({ stream: name, text });
    },
    isTerminal: settings.isTerminal ?? false,
    columns: settings.columns ?? 80,
  });
  const folders = () => {
    const found = new Set<string>(["."]);
    for (const path of files.keys())
      for (let at = posix.dirname(path); at !== "." && at !== "/"; at = posix.dirname(at)) found.add(at);
    return found;
  };
  return {
    files,
    written,
    command: "check",
    version: "0.0.0-test",
    environment: settings.environment ?? {},
    output: stream("output"),
    errors: stream("errors"),
    packageFolder: "package",
    kind(path) {
      const at = keyOf(path);
      return files.has(at) || objects.has(at) ? "file" : folders().has(at.replace(/\/$/, "")) ? "folder" : undefined;
    },
    read(path) {
      const found = files.get(keyOf(path)) ?? objects.get(keyOf(path));
      if (found === undefined) return { failure: "there is no such file", isMissing: true };
      return typeof found === "string" ? new TextEncoder().encode(found) : found;
    },
    list(path) {
      const at = keyOf(path).replace(/\/$/, "");
      const below = at === "." ? "" : `${at}/`;
      const names = [...files.keys()]
        .filter((file) => file.startsWith(below))
        .map((file) => file.slice(below.length).split("/")[0] ?? "");
      return [...new Set(names)].sort();
    },
    write(path, text) {
      files.set(keyOf(path), text);
      return {};
    },
    now: () => {
      time += settings.tick ?? 0;
      return time;
    },
    onInterrupt(handler) {
      handlers.add(handler);
      return () => handlers.delete(handler);
    },
    cancellable: (work) => ({ value: work() }),
    yieldToEventLoop: async () => {
      yields += 1;
      if (yields === settings.interruptAfter) for (const handler of handlers) handler();
    },
  };
}
