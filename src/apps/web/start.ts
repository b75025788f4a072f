/** What the browser runs first. The worker and the files are on their way while the large rest is loaded, and before that keeps the window busy. */
import { fetchSite } from "./host/site.ts";
import { startService } from "./host/workers.ts";

const worker = startService("checker");
const site = fetchSite();
(await import("./main.tsx")).openPlayground(worker, site);
