/** Entry point of the child processes in which `check worker` runs jobs. */
import { exitWithParent } from "../../node/exit-with-parent.ts";
import { createHost } from "../../node/host.ts";
import { serveJobs } from "../../node/queue/serve-jobs.ts";
import { createExecutor } from "./jobs/execute.ts";

exitWithParent(Number(process.argv[2]), { withGroup: true });
await serveJobs(createExecutor(createHost(import.meta.url)));
