/** `--disk` and `--resume`: holds the folder while a command's checks run, and builds the command that continues them. */
import { shellQuote } from "../../../base/options/index.ts";
import type { Diagnostic } from "../../../base/source/index.ts";
import {
  type CheckerSupervisor,
  type Family,
  identityOf,
  identityOfFamily,
  isJob,
  type Job,
} from "../../../checker/driver/index.ts";
import { openDiskFolder } from "../../../host/disk/disk-folder.ts";
import type { Host } from "../../../host/host.ts";
import { withProgressLine } from "../invocation/progress-host.ts";
import { type CheckRequest, hidesProgress, jobRequest } from "./requests.ts";
import type { Results } from "./results.ts";

/** The command that continues unfinished searches, alone and as text for the user. */
export interface Continuation {
  readonly command: string;
  readonly note: string;
}

interface DiskOutcome {
  /** Why the folder cannot be used. Nothing has been checked if there are any. */
  readonly errors: readonly Diagnostic[];
  /** Present if a search is unfinished. */
  readonly resume?: Continuation;
}

/** Locks the folder at `path`, and calls `work` with a request whose searches are stored there. */
export async function checkOnDisk(
  path: string,
  checks: readonly (Job | Family)[],
  request: CheckRequest,
  host: Host,
  watch: CheckerSupervisor,
  results: Results,
  work: (request: CheckRequest) => Promise<void>,
): Promise<DiskOutcome> {
  const opening = watch.child(request, withProgressLine(host, "checkpoint", hidesProgress(request, host)));
  const { value: folder, diagnostics } = await open(path, checks, request, opening).finally(opening.end);
  if (!folder) return { errors: diagnostics };
  let isFinished = false;
  try {
    await work({ ...request, storageFolder: folder });
    isFinished = results.limits.size === 0;
  } finally {
    folder.close(isFinished);
  }
  // The same command would only run out of memory again.
  if ([...results.limits].every((limit) => limit === "memory")) return { errors: [] };
  const command = resumeCommand(host.command, request.args, results.limits);
  const remedy = results.hasDamagedFile ? "check the disk for faults" : "free some disk space";
  const note = `To continue, ${results.limits.has("disk") ? `${remedy} and run` : "run"}:\n  ${command}`;
  return { errors: [], resume: { command, note } };
}

async function open(path: string, checks: readonly (Job | Family)[], request: CheckRequest, watch: CheckerSupervisor) {
  const asked = jobRequest(request);
  const identities = watch.cancellable(() =>
    checks.map((check) => (isJob(check) ? identityOf(check, asked) : identityOfFamily(check, asked))),
  );
  const { resume = false, checkpointEvery: checkpointSeconds } = request;
  return await openDiskFolder({ path, resume, checks: identities, checkpointSeconds, syntax: "flags" }, watch);
}

/** Returns the command line with `--resume`, and without the limits that were reached, except that on memory. */
function resumeCommand(command: string, args: readonly string[], limits: ReadonlySet<string>): string {
  const reached = [...limits].filter((limit) => limit !== "memory").map((limit) => `--max-${limit}`);
  const end = args.includes("--") ? args.indexOf("--") : args.length;
  const isDropped = (arg: string, at: number) =>
    arg === "--resume" || reached.some((flag) => arg.split("=")[0] === flag || args[at - 1] === flag);
  const options = args.slice(0, end).filter((arg, at) => !isDropped(arg, at));
  return [command, ...[...options, "--resume", ...args.slice(end)].map((word) => shellQuote(word))].join(" ");
}
