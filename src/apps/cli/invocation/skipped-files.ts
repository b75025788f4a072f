/** Reports the files of a folder that `check` and `prove` leave out. */
import type { Host } from "../../../host/host.ts";
import { type Checked, omissionFacts, omissions, printable } from "../../../output/report/index.ts";

/** Prints a note for the partial proofs that `expandPaths` has skipped, and returns their items. */
export function reportSkippedFiles(files: readonly string[], host: Host): readonly Checked[] {
  const reason = "it is a partial proof. To include it, name the file";
  const checks = files.flatMap((file) => omissions({ suite: "input", file }, [[file, reason]]));
  for (const fact of omissionFacts(checks)) host.errors.write(`left out: ${printable(fact)}\n`);
  return checks;
}
