/**
 * `node .github/site/run.js build|serve [--base PATH] [--port N]`: builds the documentation site from the Markdown in
 * the working directory, and serves it. Installs the site's tools first if they are missing or outdated.
 */
import { execSync } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";

const folder = import.meta.dirname;

function readArguments() {
  try {
    const options = { base: { type: "string", default: "/" }, port: { type: "string", default: "4173" } };
    const { positionals, values } = parseArgs({ options, allowPositionals: true });
    if (!/^(?:build|serve)$/.test(positionals.join(" "))) throw new Error("expected `build` or `serve`");
    if (!/^[\w./~-]*$/.test(values.base)) throw new Error("--base must be a path, such as /lockstep/");
    if (!/^\d+$/.test(values.port) || values.port > 65_535) throw new Error("--port must be from 0 to 65535");
    return { command: positionals[0], base: `/${values.base}/`.replace(/\/+/g, "/"), port: Number(values.port) };
  } catch ({ message }) {
    console.error(`${message}\nusage: npm run docs:build -- [--base PATH], npm run docs -- [--base PATH] [--port N]`);
    process.exit(2);
  }
}

function installTools() {
  const wanted = readFileSync(join(folder, "package-lock.json"), "utf8");
  const installed = join(folder, "node_modules/.installed-lock.json");
  if (existsSync(installed) && readFileSync(installed, "utf8") === wanted) return;
  execSync("npm ci --prefer-offline --ignore-scripts --no-audit --no-fund", { cwd: folder, stdio: "inherit" });
  writeFileSync(installed, wanted);
}

const { command, base, port } = readArguments();
installTools();
const { buildSite, output } = await import("./build.js");
const problems = await buildSite(base);
if (problems.length > 0) {
  console.error(problems.join("\n"));
  process.exit(1);
}
if (command === "build") console.log(`The site is in ${output}`);
else {
  const { serve } = await import("./server.js");
  console.log(`Serving at ${await serve(output, base, port)} (press Ctrl-C to stop)`);
}
