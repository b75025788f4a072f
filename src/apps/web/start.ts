/**
 * The first script that the browser runs. It starts the worker and fetches the files before the large main bundle loads
 * and blocks the main thread.
 */
import { fetchSite } from "./host/site.ts";
import { startService } from "./host/workers.ts";

const worker = startService("checker");
const site = fetchSite();
(await import("./main.tsx")).openPlayground(worker, site);
