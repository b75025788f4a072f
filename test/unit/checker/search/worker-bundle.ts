/** Bundles the search worker into a temporary file for tests that need real threads. `end` deletes the file. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { build } from "esbuild";
import type { StartWorker } from "../../../../src/checker/search/index.ts";
import { createWorkerStarter } from "../../../../src/host/workers.ts";

export interface WorkerBundle {
  readonly startWorker: StartWorker;
  end(): void;
}

export async function bundleWorker(): Promise<WorkerBundle> {
  const folder = mkdtempSync(join(tmpdir(), "lockstep-"));
  const outfile = join(folder, "worker.mjs");
  const entryPoints = ["src/host/worker.ts"];
  await build({ entryPoints, outfile, bundle: true, platform: "node", format: "esm", logLevel: "error" });
  return {
    startWorker: createWorkerStarter(outfile),
    end: () => rmSync(folder, { recursive: true, force: true }),
  };
}
