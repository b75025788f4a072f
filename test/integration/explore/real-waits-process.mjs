// Runs all probes in a real process, each in the folder that the given JSON has for its name. Prints which ones yield.
import { probes } from "./wait-probes.mjs";
import { yieldsReally } from "./wait-watchers.mjs";

// Some probes leave the event loop without a handle while they wait.
setInterval(() => {}, 1000);
const results = {};
for (const [name, folder] of Object.entries(JSON.parse(process.argv[2])))
  results[name] = await yieldsReally(probes[name], folder).catch(String);
process.stdout.write(JSON.stringify(results), () => process.exit());
