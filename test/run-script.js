/** `node test/run-script.js NAME [ARGUMENT…]`: bundles and runs an `npm run` script that is written in TypeScript. */
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { build, stop } from "esbuild";

/** The bundles of each script, by their names in `node_modules/.cache`. The program has the name of the script. */
const scripts = {
  extended: { extended: "test/runner/extended.ts" },
  full: { full: "test/runner/full.ts" },
  histories: { histories: "test/integration/traces/histories/history-run.ts" },
  mutation: { mutation: "test/fuzz/mutation/run.ts", "mutation-worker": "test/fuzz/mutation/worker.ts" },
  oracle: { oracle: "test/e2e/oracle/run.ts" },
  page: { page: "bench/page.ts" },
  reference: { reference: "test/reference/run.ts" },
  soundness: { soundness: "test/fuzz/soundness/run.ts" },
  tiers: { tiers: "test/runner/tiers.ts" },
  walks: { walks: "bench/planted-walks.ts" },
};

const name = process.argv[2];
if (!Object.hasOwn(scripts, name)) {
  console.error(`usage: node test/run-script.js ${Object.keys(scripts).join("|")} [ARGUMENT…]`);
  process.exit(2);
}

const outdir = "node_modules/.cache";
await build({
  entryPoints: scripts[name],
  outdir,
  outExtension: { ".js": ".mjs" },
  bundle: true,
  platform: "node",
  format: "esm",
  packages: "external",
  logLevel: "warning",
});
await stop();

const program = resolve(outdir, `${name}.mjs`);
process.argv.splice(1, 2, program);
await import(pathToFileURL(program).href);
