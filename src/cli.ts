/**
 * The entry point of the command line; the logic is in `apps/cli/main.ts`. Modules are imported dynamically, so that a plain check
 * does not load the whole program, and a process that runs this file many times loads each only once.
 */
// Without this function, the other modules fail while they load.
if (!process.getBuiltinModule) {
  const { runtimeAdvice, unsupportedRuntime } = await import("./base/source/index.ts");
  console.error(`error[usage] ${unsupportedRuntime()} is not supported; ${runtimeAdvice}`);
  process.exit(151);
}

const args = process.argv.slice(2);
const refusal =
  process.env.npm_command === "exec" && (await import("./apps/cli/npm-options.ts")).refusalOfNpm(args, process.env);
if (refusal) {
  const { printableLines } = await import("./output/report/index.ts");
  console.error(printableLines(refusal));
  process.exit(151);
}
const { requireWorkingFolder, tryPlainCheck } = await import("./apps/cli/fast-start.ts");
requireWorkingFolder();

if (!(await tryPlainCheck(args, import.meta.url))) {
  (await import("./host/startup/module-cache.ts")).enableModuleCache(args);
  const [{ mainOfProcess }, { createHost }] = await Promise.all([
    import("./apps/cli/main.ts"),
    import("./host/host.ts"),
  ]);
  await mainOfProcess(args, createHost(import.meta.url));
}
