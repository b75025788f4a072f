/**
 * The entry point of the child process in which `asyncProcess` runs a service. Its arguments are the service's file, the
 * name of its export, and whether idle states are merged. It answers each line of its input with one line.
 */

import { pathToFileURL } from "node:url";
import { type AsyncService, refusalAnswer, ServiceServer, validateService } from "../explore/async-process/index.ts";
import { NodeError, withRuntime } from "../explore/runtime/index.ts";
import { preloadFetchClasses } from "./fetch-classes.ts";

const [file = "", name = "default", mergesIdle] = process.argv.slice(2);
const write = process.stdout.write.bind(process.stdout);
// What the service prints must not be taken for an answer.
process.stdout.write = process.stderr.write.bind(process.stderr) as typeof write;

/** Loads TypeScript, for which Node would ignore `tsconfig.json`, and what Node cannot load. It takes a while to start. */
async function loadTranspiled(): Promise<unknown> {
  const { createLoader } = await import("./user-module.ts");
  return (await createLoader(file)).import(file);
}

/** Returns the service, or why it cannot be used. */
async function load(): Promise<AsyncService | string> {
  let exports: { readonly [name: string]: unknown };
  try {
    exports = Object(
      await (/\.[cm]?tsx?$/.test(file) ? loadTranspiled() : import(pathToFileURL(file).href).catch(loadTranspiled)),
    );
  } catch (problem) {
    return `cannot be loaded: ${String(problem).split("\n")[0]}`;
  }
  const what = name === "default" ? "default export" : `export \`${name}\``;
  // A CommonJS module may be the service itself.
  const found = exports[name] ?? (name === "default" && "start" in exports ? exports : Object(exports.default)[name]);
  if (found === undefined) return `the module has no ${what}`;
  const problem = validateService(found);
  return problem === undefined ? (found as AsyncService) : `its ${what} is not a service: ${problem}`;
}

preloadFetchClasses();
const service = await load();
if (typeof service === "string") {
  console.error(service);
  process.exit(1);
}
await withRuntime(async (runtime) => {
  runtime.prepare({ service });
  const server = new ServiceServer(runtime, service, mergesIdle === "true");
  let unfinished = "";
  for await (const text of process.stdin.setEncoding("utf8")) {
    const lines = `${unfinished}${text}`.split("\n");
    unfinished = lines.pop()!;
    const answers: object[] = [];
    try {
      await runtime.turn(() => {
        for (const line of lines) answers.push(server.answer(line));
      });
    } catch (problem) {
      if (!(problem instanceof NodeError)) throw problem;
      while (answers.length < lines.length) answers.push(refusalAnswer(problem));
    }
    write(answers.map((answer) => `${JSON.stringify(answer)}\n`).join(""));
  }
});
// The service's module may have left handles open.
process.exit();
