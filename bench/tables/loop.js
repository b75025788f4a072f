/** The table of the time from saving a model to its verdict, under `--watch`. It needs Linux. */
import { cpSync } from "node:fs";
import { join } from "node:path";
import { count, measure, medianRun, root, rounded } from "../measure.js";

export const saves = {
  columns: ["model", "wall seconds", "CPU seconds of the main thread", "waiting: MiB", "CPU seconds of preparation"],
  rows: ["raft.spec", "lease-lock.spec", "backend/outbox.spec"].map((name) => (build, folder) => {
    for (const copied of ["models", "spec"]) cpSync(join(root, copied), join(folder, copied), { recursive: true });
    const args = ["bench/time-saves.js", join(build, "dist/cli.js"), join(folder, "models", name)];
    const { status, stdout, stderr } = measure(process.execPath, args);
    if (status !== 0) throw new Error(`\`--watch\` failed on ${name}:\n${stderr}`);
    const { wall, cpu, mebibytes, preparation } = medianRun(JSON.parse(stdout));
    return { cpu, cells: [`\`${name}\``, rounded(wall), rounded(cpu), count(mebibytes), rounded(preparation)] };
  }),
};
