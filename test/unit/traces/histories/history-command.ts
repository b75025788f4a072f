/** Helpers that run the `history` command in-process on a text, and that write small histories in each format. */

import { main } from "../../../../src/apps/cli/main.ts";
import type { Host } from "../../../../src/host/host.ts";
import { createFakeHost, type FakeHost, type FakeSettings } from "../../apps/cli/fake-host.ts";

export interface HistoryRun {
  readonly exit: number;
  /** Standard output and standard error, with each run of whitespace collapsed to one space. */
  readonly text: string;
  readonly output: string;
  readonly files: FakeHost["files"];
}

export async function runHistory(
  content: string | Uint8Array,
  options: readonly string[] = [],
  more: FakeSettings & { readonly files?: Record<string, string>; readonly host?: Partial<Host> } = {},
): Promise<HistoryRun> {
  const files = new Map<string, string | Uint8Array>([["h", content], ...Object.entries(more.files ?? {})]);
  const host = { ...createFakeHost(files, more), ...more.host };
  const exit = await main(["history", "h", ...options], host);
  const textOf = (written: FakeHost["written"]) => written.map(({ text }) => text).join("");
  const output = textOf(host.written.filter(({ stream }) => stream === "output"));
  return { exit, text: textOf(host.written).replace(/\s+/g, " "), output, files };
}

/** An operation in EDN, invoked and completed: `op("read", "nil", "3")`. By default, the completion repeats the value. */
export const op = (f: string, value: string, result = value, process: string | number = 0): string =>
  event("invoke", f, value, process) + event("ok", f, result, process);

export const event = (type: string, f: string, value: string, process: string | number = 0, more = ""): string =>
  `{:process ${process}, :type :${type}, :f :${f}, :value ${value}${more}}\n`;

/**
 * Sequential operations in the trace format. Each is given as the JSON text of its call and, optionally, of its result.
 */
export const calls = (...operations: readonly (readonly [call: string, result?: string])[]): string =>
  operations
    .map(([call, result], id) => {
      const about = `"client":"c","id":${id}`;
      return `{"operation":"invoke",${about},"call":${call}}\n{"operation":"ok",${about}${result ? `,"result":${result}` : ""}}\n`;
    })
    .join("");
