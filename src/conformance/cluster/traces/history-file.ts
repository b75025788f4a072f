/**
 * Writes client operations to a history file in the order in which they occur, in the format of
 * `docs/reference/formats.md`. When the same system runs again, the file is continued, because later reads return
 * values that were written earlier.
 */
import type { HeaderLine, OperationLine } from "../../../base/log/index.ts";
import { parseJson } from "../../../traces/input/index.ts";
import { keepCopy } from "../disk/keep-copy.ts";
import { openFile } from "../disk/storage.ts";
import type { Failure } from "../outside/failure.ts";
import { addConstants, isSameSystem } from "./extended-header.ts";

export interface HistoryWriter {
  add(line: OperationLine): void;
  close(): void;
}

/** Opens the file. With `continues`, its contents are kept; otherwise the system is new, and they move to a copy. */
export function openHistoryFile(path: string, header: HeaderLine, continues: boolean): HistoryWriter | Failure {
  const storage = openFile(path);
  const put = (line: object) => storage.append(Buffer.from(`${JSON.stringify(line)}\n`, "utf8"));
  const end = { end: {} };
  const known = storage.read();
  if (continues && known.length > 0) {
    const first = parseJson(known.subarray(0, known.indexOf(0x0a)).toString("utf8"));
    if (!("value" in first) || !isSameSystem(first.value, header)) {
      storage.close();
      return { about: "trace", failure: `\`${path}\` is not a history of this system`, hint: "choose another folder" };
    }
    const whole = known.lastIndexOf(0x0a) + 1;
    const ending = Buffer.from(`${JSON.stringify(end)}\n`, "utf8");
    const ended = known.subarray(whole - ending.length, whole).equals(ending);
    storage.truncate(ended ? whole - ending.length : whole);
    addConstants(storage, first.value, header);
  } else {
    if (known.length > 0) keepCopy(path, "earlier", known);
    storage.truncate(0);
    put(header);
  }
  return {
    add: put,
    close() {
      put(end);
      storage.close();
    },
  };
}
