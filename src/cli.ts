/**
 * The program: arguments of the process in, its exit code out. Everything in between is `apps/cli/main.ts`. It is imported when
 * it runs, so that it is a file of its own in the bundle: whoever calls this one many times in a process loads that once.
 */
const [{ mainOfProcess }, { createHost }] = await Promise.all([import("./apps/cli/main.ts"), import("./node/host.ts")]);

await mainOfProcess(process.argv.slice(2), createHost(import.meta.url));
