/** Entry point of the child processes in which `check worker` runs jobs. */
import { reportingVariables } from "../../host/environment-watch.ts";
import { exitWithParent } from "../../host/exit-with-parent.ts";
import { createHost } from "../../host/host.ts";
import type { RunnerMessage } from "../../queue/runner.ts";
import { serveJobs } from "../../queue/serve-jobs.ts";
import { createExecutor } from "./jobs/execute.ts";

exitWithParent(Number(process.argv[2]), { withGroup: true });
await reportingVariables(
  () => serveJobs(createExecutor(createHost(import.meta.url))),
  (variables) => ({ lockstep: { variables } }) satisfies RunnerMessage,
);
