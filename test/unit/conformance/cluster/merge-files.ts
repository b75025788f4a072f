/** Runs `check merge` on files on disk, as a function for tests. */
import { mergeTraceFiles } from "../../../../src/apps/cli/cluster/merge.ts";
import { positionAt } from "../../../../src/base/source/index.ts";
import type { Failure } from "../../../../src/conformance/cluster/index.ts";
import { disk } from "../../../../src/host/host.ts";
import type { Merged } from "../../../../src/traces/logs/merge/index.ts";

export async function mergeTraces(files: readonly string[], out: string): Promise<Merged | Failure> {
  const result = await mergeTraceFiles(disk, files, out);
  if (!("diagnostic" in result)) return result;
  const { span, message } = result.diagnostic;
  const where = span ? `line ${positionAt(span.source, span.start).line} of \`${span.source.path}\`: ` : "";
  return { about: "trace", failure: where + message };
}
