/** Detects the format of a history from its first lines, skipping banners and other output. */
import { type ByteSource, readOutput, stripDecoration } from "../input/index.ts";
import { ednOperation, jsonOperation } from "./history-entry.ts";
import { isJepsenTextOperation } from "./jepsen-text.ts";

export type HistoryFormat = "JSON" | "EDN" | "Jepsen's log";

const ednStart = /^[\s[(]*(?:;|#_|#:|\^|(?:#[\w.]+\s*)?\{\s*:)/;
const jsonStart = /^[\s[]*\{\s*"/;
/** Matches a line of only brackets, which does not tell JSON from EDN. */
const brackets = /^[\s[\](){,]*$/;
const maxExamined = 4096;

export function formatOf(open: ByteSource): HistoryFormat {
  let start: string | undefined = "";
  let likely: HistoryFormat | undefined;
  let fallback: HistoryFormat = "JSON";
  for (const line of readOutput(open)) {
    const text = stripDecoration(line.text.slice(0, maxExamined));
    if (start !== undefined) {
      start = (start + text).slice(-maxExamined);
      if (ednStart.test(start)) likely = "EDN";
      else if (jsonStart.test(start)) likely = "JSON";
      if (!brackets.test(start)) start = undefined;
    }
    if (likely !== "EDN" && jsonOperation.test(text)) return "JSON";
    if (isJepsenTextOperation(text) && (likely === undefined || text.includes("\t:"))) return "Jepsen's log";
    if (ednOperation.test(text) && likely !== "JSON") {
      // Jepsen's log begins with the test's generator, which has maps such as `{:type :info, :f :start}`.
      if (likely === "EDN" || /:process\s/.test(text)) return "EDN";
      fallback = "EDN";
    }
    if (likely === "EDN" && jsonOperation.test(text) && jsonStart.test(text)) return "JSON";
  }
  return likely ?? fallback;
}
