/** The options `disk` and `resume` of the `check` function. */
import { fileURLToPath } from "node:url";
import type { Phase } from "../base/source/index.ts";
import type { TimeLimit } from "../base/support/index.ts";
import {
  type CheckerSupervisor,
  checkJob,
  identityOf,
  isResumable,
  type Job,
  type JobRequest,
  type JobResult,
  type StoredSearches,
} from "../checker/driver/index.ts";
import { openDiskFolder, storedSearchesIn } from "../host/disk/disk-folder.ts";

interface DiskOptions {
  readonly disk?: string | URL;
  readonly resume?: boolean;
  readonly checkpointEvery?: number;
}

const pathOf = (disk: string | URL): string => (typeof disk === "string" ? disk : fileURLToPath(disk));

/** Describes the searches that the options resume, if any. */
export const resumedSearches = ({ disk, resume }: DiskOptions): StoredSearches | undefined =>
  resume && disk !== undefined ? storedSearchesIn(pathOf(disk)) : undefined;

/** Checks one configuration in a folder. Returns diagnostics if the folder cannot be used. */
export async function checkJobOnDisk(
  job: Job,
  request: JobRequest & TimeLimit & DiskOptions & { readonly disk: string | URL },
  watch: CheckerSupervisor,
): Promise<Phase<JobResult>> {
  const { disk, resume = false, checkpointEvery: checkpointSeconds } = request;
  const path = pathOf(disk);
  const wanted = { path, resume, checks: [identityOf(job, request)], checkpointSeconds, syntax: "options" as const };
  const { value: folder, diagnostics } = await openDiskFolder(wanted, watch.child(request));
  if (!folder) return { diagnostics };
  let isFinished = false;
  try {
    const result = await checkJob(job, { ...request, storageFolder: folder }, watch.child(request));
    isFinished = !isResumable(result.verdict.limit) && result.unfinished.length === 0;
    return { value: result, diagnostics };
  } finally {
    folder.close(isFinished);
  }
}
