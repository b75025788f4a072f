/** Serves the request of a child process (`child.ts`), and reports the files it reads and its progress to the parent. */
import { resolve, sep } from "node:path";
import { reportingVariables } from "../../host/environment-watch.ts";
import { stampOf } from "../../host/file-watcher.ts";
import { withTexts } from "../../host/files.ts";
import { createHost, type Host } from "../../host/host.ts";
import type { ChildMessage, ChildRequest } from "../../host/subprocess.ts";
import { guardedEraseLine } from "../../output/report/index.ts";
import type { ToolCall } from "../mcp/call.ts";
import { main, mainOfProcess } from "./main.ts";

const sendToParent = (update: ChildMessage) => new Promise<void>((sent) => process.send?.(update, () => sent()));

function withInputReporting(host: Host): Host {
  const folders: string[] = [];
  const note = (input: string) => sendToParent({ input, stamp: stampOf(input) });
  return {
    ...host,
    kind(path) {
      // A folder's stamp covers the names of the entries below it.
      if (folders.some((folder) => resolve(path).startsWith(folder))) return host.kind(path);
      note(path);
      const kind = host.kind(path);
      if (kind === "folder") folders.push(resolve(path) + sep);
      return kind;
    },
    read(path) {
      note(path);
      return host.read(path);
    },
  };
}

/** Wraps `host` so that progress lines (the lines that a terminal would overwrite) are sent to the parent. */
function withProgressReporting(host: Host): Host {
  const write = (text: string) => {
    if (!text.startsWith(guardedEraseLine)) host.errors.write(text);
    else if (text !== guardedEraseLine) sendToParent({ progress: text.slice(guardedEraseLine.length) });
  };
  return { ...host, errors: { write, isTerminal: true, columns: 120 } };
}

/** Wraps `host` so that reports leave out the CPU time that the process has used so far. */
function withCpuTimeFromNow({ computer, ...host }: Host): Host {
  const before = computer?.cpuSeconds() ?? 0;
  return {
    ...host,
    computer: computer && { ...computer, cpuSeconds: () => (computer.cpuSeconds() ?? before) - before },
  };
}

/** `entry` is the URL of `dist/child.js`. */
export async function serveRequest(request: ChildRequest, entry: string): Promise<void> {
  let host = withCpuTimeFromNow({ ...createHost(entry), command: request.command });
  if (request.texts) host = withTexts(host, request.texts);
  if (request.reportsInputs) host = withInputReporting(host);
  if (request.reportsProgress) host = withProgressReporting(host);
  if (request.toolCall) {
    const { answerCall } = await import("../mcp/run-call.ts");
    await reportingVariables(
      () => answerCall(request.toolCall as ToolCall, main, host, (draft) => sendToParent({ draft })),
      (variables) => ({ variables }) satisfies ChildMessage,
    );
  } else await mainOfProcess(request.args, host);
}
