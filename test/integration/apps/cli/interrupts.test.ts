/** Sends one real SIGINT to a process, at each place around its cancellable work. */
// @module-tag slow
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { buildSync } from "esbuild";
import { expect, it } from "vitest";

function outputOf(body: string): string {
  const contents = `import { cancellable } from "./cancellable.ts";
import { onInterrupt } from "./interrupts.ts";
const interrupt = () => require("node:child_process").spawnSync("sh", ["-c", "kill -s INT " + process.pid]);
const spin = () => { for (;;); };
const end = (how) => { console.log(how); process.exit(); };
const unsubscribe = onInterrupt(() => end("handled"));
setInterval(() => {}, 1000);
cancellable(() => {});
${body}`;
  const stdin = { contents, resolveDir: join(import.meta.dirname, "../../../../src/host") };
  const [bundle] = buildSync({ stdin, bundle: true, platform: "node", write: false }).outputFiles;
  const options = { input: bundle.text, encoding: "utf8", timeout: 60_000, killSignal: "SIGKILL" } as const;
  const { stdout, stderr, signal } = spawnSync(process.execPath, options);
  return signal ?? (stdout + stderr).trim();
}

it.each([
  ["before cancellable work", "interrupt(); end(cancellable(spin).ended);", "interrupted"],
  ["during it", "end(cancellable(() => spin(interrupt())).ended);", "interrupted"],
  ["after it", "interrupt();", "handled"],
  ["beside another listener", 'process.on("SIGINT", () => {}); cancellable(() => {}); interrupt();', "handled"],
  ["after another listener", 'process.on("SIGINT", spin).off("SIGINT", spin); interrupt();', "handled"],
  ["after the last handler", "unsubscribe(); interrupt();", "SIGINT"],
])("Ctrl-C %s takes effect", (_, body, output) => expect(outputOf(body)).toBe(output));
