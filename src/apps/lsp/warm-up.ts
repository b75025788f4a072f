/** Code is several times slower when it runs for the first time. That should be at the server's start, and not at the first key. */
import { setPriority } from "node:os";
import { join } from "node:path";
import { createLibrary, type Files, readSource } from "../../node/files.ts";
import type { Host } from "../../node/host.ts";
import { openDocument } from "./language/index.ts";

export function warmUpServer(host: Host): void {
  lowerOtherThreads(host);
  rehearse(host);
}

/** On few cores, V8's four compiler threads would take turns with the one that answers. Only Linux lists them. */
function lowerOtherThreads({ list }: Host): void {
  try {
    for (const thread of list("/proc/self/task").map(Number)) if (thread !== process.pid) setPriority(thread, 10);
  } catch {
    // The whole process runs at a lower priority.
  }
}

/** Types the beginning of a property into a model of the package. */
function rehearse(files: Files): void {
  const read = readSource(files, join(files.packageFolder, "models/two-phase-commit.spec"));
  if ("diagnostic" in read) return;
  const spec = openDocument(read.source, createLibrary(files));
  for (const typed of ["", "i", "invariant I: ", "invariant I: ∀ b ∈ Bool: (b"]) {
    const text = read.source.text + typed;
    spec.update(text);
    spec.completions(text.length);
    spec.hover(text.length);
    spec.diagnostics();
  }
}
