// Runs SPIN, TLC and Rumur on the benchmark models. Each returns the result of `measure` and the number of distinct states.
import { spawnSync } from "node:child_process";
import { appendFileSync, copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { measure } from "./measure.js";

export const hasSpin = () => spawnSync("spin", ["-V"], { stdio: "ignore" }).error === undefined;
export const hasRumur = () => spawnSync("rumur", ["--version"], { stdio: "ignore" }).error === undefined;
export const hasTlc = () => Boolean(process.env.TLA2TOOLS);

/** Says what to do if SPIN or TLC is missing. */
export const missingCheckers = () => [
  ...(hasSpin() ? [] : ["Install SPIN."]),
  ...(hasTlc() ? [] : ["Set TLA2TOOLS to the path of tla2tools.jar."]),
];

/** Measures a program, and throws if it fails. */
function runIn(folder, program, args) {
  const result = measure(program, args, { cwd: folder });
  if (result.status !== 0)
    throw new Error(`\`${[program, ...args].join(" ")}\` failed:\n${result.stdout}${result.stderr}`);
  return result;
}

/** SPIN's options for speed: safety only, no index checks, and no compression of states. */
const spinFlags = ["-O3", "-march=native", "-DSAFETY", "-DNOFAIR", "-DNOBOUNDCHECK", "-DNOCOMP"];

/**
 * Compiles the verifier, and returns a function that runs it. Its result has the CPU seconds of the run as `cpu`, and
 * those of compiling as `compileCpu`. `depth` must cover its depth-first search. The default `flags` turn partial-order
 * reduction off, so that it visits the same states as Lockstep.
 */
export function spin({ file, defines, depth = 10_000, hashBits = 24, flags = ["-DNOREDUCE"] }, folder) {
  const compileCpu =
    runIn(folder, "spin", ["-a", ...defines, join(import.meta.dirname, "spin", `${file}.pml`)]).cpu +
    runIn(folder, "gcc", [...spinFlags, ...flags, "-o", "pan", "pan.c"]).cpu;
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

/** C code that prints the peak memory in KiB when the program exits. */
const reportMemory = `
#include <sys/resource.h>
__attribute__((destructor)) static void report_memory(void) {
  struct rusage usage;
  getrusage(RUSAGE_SELF, &usage);
  fprintf(stderr, "peak %ld\\n", usage.ru_maxrss);
}
`;

/**
 * Compiles and runs Rumur's verifier, with one thread and no deadlock check. `size` becomes the model's constant `N`. The result also
 * has `transitions`, the peak `mebibytes` of the run, and the CPU seconds of compiling as `compileCpu`.
 */
export function runRumur({ file, size, symmetry }, folder) {
  const model = readFileSync(join(import.meta.dirname, "murphi", `${file}.m`), "utf8");
  writeFileSync(join(folder, "model.m"), `const N: ${size};\n${model}`);
  const options = ["--threads=1", "--deadlock-detection=off", `--symmetry-reduction=${symmetry ? "heuristic" : "off"}`];
  const generated = runIn(folder, "rumur", [...options, "--output=verifier.c", "model.m"]);
  appendFileSync(join(folder, "verifier.c"), reportMemory);
  const compiled = runIn(folder, "gcc", [
    "-std=c11",
    "-O3",
    "-march=native",
    "-o",
    "verifier",
    "verifier.c",
    "-lpthread",
  ]);
  const result = runIn(folder, "./verifier", []);
  const [, states, transitions] = (/^\s*(\d+) states, (\d+) rules fired/m.exec(result.stdout) ?? []).map(Number);
  const mebibytes = /^peak (\d+)/m.exec(result.stderr)[1] / 1024;
  return { ...result, states, transitions, mebibytes, compileCpu: generated.cpu + compiled.cpu };
}
