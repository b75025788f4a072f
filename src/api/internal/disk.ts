/** The options `disk` and `resume` of the `check` function. */
import { fileURLToPath } from "node:url";
import type { Diagnostic, Phase } from "../../base/source/index.ts";
import {
  type CheckerEnvironment,
  checkJob,
  identityOf,
  isResumable,
  type Job,
  type JobRequest,
  type JobResult,
  Supervisor,
} from "../../checker/driver/index.ts";
import { openDiskFolder } from "../../host/disk/disk-folder.ts";

interface DiskOptions {
  readonly disk?: string | URL;
  readonly resume?: boolean;
  readonly checkpointEvery?: number;
  readonly memory?: number;
}

/** Returns a usage error if these options are invalid. They may come from JavaScript, so their types are checked too. */
export function diskOptionError({ disk, resume, checkpointEvery, memory }: DiskOptions): Diagnostic | undefined {
  const usage = (message: string): Diagnostic => ({ rule: "usage", message });
  const isAtLeast = (value: unknown, min: number) => value === undefined || (typeof value === "number" && value >= min);
  if (!isAtLeast(memory, 2 ** 20)) return usage("`memory` must be a number of bytes, and at least 2 ** 20");
  if (!isAtLeast(checkpointEvery, 0)) return usage("`checkpointEvery` must be a number of seconds");
  if (resume !== undefined && typeof resume !== "boolean") return usage("`resume` must be true or false");
  if (disk === undefined) {
    if (resume) return usage("`resume` requires `disk`");
    return checkpointEvery === undefined ? undefined : usage("`checkpointEvery` requires `disk`");
  }
  const isFolder = disk instanceof URL ? disk.protocol === "file:" : typeof disk === "string" && disk !== "";
  return isFolder ? undefined : usage("`disk` must be the path or file URL of a folder");
}

/** Checks one configuration in a folder. Returns diagnostics if the folder cannot be used. */
export async function checkJobOnDisk(
  job: Job,
  request: JobRequest & DiskOptions & { readonly disk: string | URL },
  environment: CheckerEnvironment,
): Promise<Phase<JobResult>> {
  const { disk, resume = false, checkpointEvery: checkpointSeconds } = request;
  const path = typeof disk === "string" ? disk : fileURLToPath(disk);
  const wanted = { path, resume, checks: [identityOf(job, request)], checkpointSeconds, resumeOption: "resume: true" };
  const watch = new Supervisor(environment, request);
  const { value: folder, diagnostics } = await openDiskFolder(wanted, watch).finally(() => watch.end());
  if (!folder) return { diagnostics };
  let isFinished = false;
  try {
    const result = await checkJob(job, { ...request, storageFolder: folder }, environment);
    isFinished = !isResumable(result.verdict.limit) && result.unfinished.length === 0;
    return { value: result, diagnostics };
  } finally {
    folder.close(isFinished);
  }
}
