// Runs SPIN and TLC on the benchmark models. Each returns the result of `measure` and the number of distinct states.
import { spawnSync } from "node:child_process";
import { copyFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { measure } from "./measure.js";

export const hasSpin = () => spawnSync("spin", ["-V"], { stdio: "ignore" }).error === undefined;
export const hasTlc = () => Boolean(process.env.TLA2TOOLS);

/** Says what to do for each tool that is missing. */
export const missingCheckers = () => [
  ...(hasSpin() ? [] : ["Install SPIN."]),
  ...(hasTlc() ? [] : ["Set TLA2TOOLS to the path of tla2tools.jar."]),
];

/** SPIN's options for speed: safety only, no index checks, and no compression of states. */
const spinFlags = ["-O3", "-march=native", "-DSAFETY", "-DNOFAIR", "-DNOBOUNDCHECK", "-DNOCOMP"];

/**
 * Compiles the verifier, and returns a function that runs it. Its result has the CPU seconds of the run as `cpu`, and
 * those of compiling as `compileCpu`. `depth` must cover its depth-first search. The default `flags` turn partial-order
 * reduction off, so that it visits the same states as Lockstep.
 */
export function spin({ file, defines, depth = 10_000, hashBits = 24, flags = ["-DNOREDUCE"] }, folder) {
  const cpuOf = (program, args) => {
    const { status, stdout, stderr, cpu } = measure(program, args, { cwd: folder });
    if (status !== 0) throw new Error(`${program} failed on ${file}:\n${stdout}${stderr}`);
    return cpu;
  };
  const compileCpu =
    cpuOf("spin", ["-a", ...defines, join(import.meta.dirname, "spin", `${file}.pml`)]) +
    cpuOf("gcc", [...spinFlags, ...flags, "-o", "pan", "pan.c"]);
  return () => {
    const result = measure("./pan", [`-m${depth}`, `-w${hashBits}`], { cwd: folder });
    if (!/errors: 0\b/.test(result.stdout) || result.stdout.includes("depth too small"))
      throw new Error(`SPIN did not verify ${file}:\n${result.stdout}`);
    return { ...result, compileCpu, states: Number(/(\S+) states, stored/.exec(result.stdout)?.[1]) };
  };
}

/** Runs TLC from the jar in `TLA2TOOLS`, with one worker and no checkpoints or deadlock check. */
export function tlc({ module, constants, invariant, symmetry }, folder) {
  copyFileSync(join(import.meta.dirname, "tla", `${module}.tla`), join(folder, `${module}.tla`));
  const configuration = [`CONSTANTS ${constants}`, "SPECIFICATION Spec", `INVARIANT ${invariant}`];
  if (symmetry) configuration.push(`SYMMETRY ${symmetry}`);
  writeFileSync(join(folder, `${module}.cfg`), `${configuration.join("\n")}\n`);
  const java = ["-XX:+UseParallelGC", "-Xms4g", "-Xmx4g", "-cp", resolve(process.env.TLA2TOOLS), "tlc2.TLC"];
  const options = ["-workers", "1", "-deadlock", "-checkpoint", "0", "-cleanup"];
  const result = measure("java", [...java, ...options, module], { cwd: folder });
  if (!result.stdout.includes("No error has been found"))
    throw new Error(`TLC did not verify ${module}:\n${result.stdout}${result.stderr}`);
  const states = Number(/^\d+ states generated, (\d+) distinct states found/m.exec(result.stdout)?.[1]);
  return { ...result, states };
}
