/** The program as `host/apart.ts` starts it: its arguments come as a message, and it tells what it reads and how far it is. */
import { once } from "node:events";
import { resolve, sep } from "node:path";
import { Worker } from "node:worker_threads";
import type { ChildNews, ChildOrder } from "../../node/apart.ts";
import { withTexts } from "../../node/files.ts";
import { createHost, type Host } from "../../node/host.ts";
import { stampOf } from "../../node/saves.ts";
import { guardedEraseLine } from "../../output/report/index.ts";
import type { ToolCall } from "../mcp/call.ts";
import { main, mainOfProcess } from "./main.ts";

const tell = (news: ChildNews) => new Promise<void>((sent) => process.send?.(news, () => sent()));

function tellingInputs(host: Host): Host {
  const folders: string[] = [];
  const note = (input: string) => tell({ input, stamp: stampOf(input) });
  return {
    ...host,
    kind(path) {
      // A folder's stamp stands for the names below it.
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

/** Progress is what a terminal would write over. */
function tellingProgress(host: Host): Host {
  const write = (text: string) => {
    if (!text.startsWith(guardedEraseLine)) host.errors.write(text);
    else if (text !== guardedEraseLine) tell({ progress: text.slice(guardedEraseLine.length) });
  };
  return { ...host, errors: { write, isTerminal: true, columns: 120 } };
}

// No search outlives a parent that was killed. It takes a thread to see to that: this one may never pause.
const watchdog = `setInterval(() => {
  try { if (process.ppid === ${process.ppid}) return process.kill(process.ppid, 0); } catch {}
  process.kill(process.pid, "SIGKILL");
}, 500)`;
new Worker(watchdog, { eval: true }).unref();

const [order] = (await once(process, "message")) as [ChildOrder];
let host: Host = { ...createHost(import.meta.url), command: order.command };
if (order.texts) host = withTexts(host, order.texts);
if (order.tellsInputs) host = tellingInputs(host);
if (order.tellsProgress) host = tellingProgress(host);
if (order.toolCall) {
  const { answerCall } = await import("../mcp/answering.ts");
  await answerCall(order.toolCall as ToolCall, main, host, (draft) => tell({ draft }));
} else await mainOfProcess(order.args, host);
