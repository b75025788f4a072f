/** Merges the logs of several nodes into a temporary one, which `conform` can read many times. */

import type { Spool } from "../host/spool.ts";
import { withCheckpoints } from "../traces/input/index.ts";
import type { LineOrigins } from "../traces/logs/index.ts";
import type { LogFile } from "../traces/logs/keys/index.ts";
import { type Merged, mergeTraces, notOneRun } from "../traces/logs/merge/index.ts";

const chunkLength = 64 * 1024;

/** Adds the merged lines to `spool`, and their places to `origins`. */
export function mergeInto(
  spool: Spool,
  origins: LineOrigins,
  files: readonly LogFile[],
  checkpoint: () => void,
): Merged {
  const logs = files.map(({ path, open }) => ({ path, open: withCheckpoints(open, checkpoint) }));
  const merged = mergeTraces(logs, (lines) => {
    let chunk = "";
    for (const { text, file, line } of lines) {
      origins.add(file, line);
      chunk += text;
      if (chunk.length < chunkLength) continue;
      spool.append(Buffer.from(chunk));
      chunk = "";
    }
    spool.append(Buffer.from(chunk));
  });
  const [missing] = merged.missing;
  if (missing) throw notOneRun(`the vector clocks refer to events of ${missing}, but no file has them`);
  return merged;
}
