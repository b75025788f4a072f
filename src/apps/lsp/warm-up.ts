/**
 * Warms up the JIT compiler at startup. Cold code is several times slower, which would otherwise delay the first
 * keystroke.
 */
import { setPriority } from "node:os";
import { join } from "node:path";
import { createLibrary, type Files, readSource } from "../../host/files.ts";
import type { Host } from "../../host/host.ts";
import { openDocument } from "./language/index.ts";

export function warmUpServer(host: Host): void {
  lowerOtherThreads(host);
  simulateTyping(host);
}

/**
 * Lowers the priority of V8's four compiler threads, which compete with the main thread on a machine with few cores.
 * Works only on Linux, which lists threads in /proc.
 */
function lowerOtherThreads({ list }: Host): void {
  try {
    for (const thread of list("/proc/self/task").map(Number)) if (thread !== process.pid) setPriority(thread, 10);
  } catch {
    // The whole process already has a lower priority, and raising it is not permitted.
  }
}

/** Simulates typing the start of a property into a bundled model. */
function simulateTyping(files: Files): void {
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
