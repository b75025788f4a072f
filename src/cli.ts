/**
 * The entry point of the command line; the logic is in `apps/cli/main.ts`. That module is imported dynamically so that
 * it becomes a separate chunk, which a process that runs this file many times loads only once.
 */
const [{ mainOfProcess }, { createHost }] = await Promise.all([import("./apps/cli/main.ts"), import("./node/host.ts")]);

await mainOfProcess(process.argv.slice(2), createHost(import.meta.url));
