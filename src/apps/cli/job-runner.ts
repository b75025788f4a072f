/** Entry point of the child processes in which `check worker` runs jobs. */
import { exitWithParent } from "../../host/exit-with-parent.ts";
import { createHost } from "../../host/host.ts";
import { serveJobs } from "../../queue/serve-jobs.ts";
import { createExecutor } from "./jobs/execute.ts";

exitWithParent(Number(process.argv[2]), { withGroup: true });
await serveJobs(createExecutor(createHost(import.meta.url)));
