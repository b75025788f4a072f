/**
 * Tunes V8 for a process that will probably end within a second. With the defaults, a small check spends a quarter of its CPU time
 * optimizing functions that will hardly run again, and a tenth collecting garbage in a heap that grows slowly. WebAssembly is not
 * affected.
 */

type Flag = readonly [name: string, forShortRun: number, byDefault: number];

const growHeapAtOnce: Flag = ["semi-space-growth-factor", 16, 2];
const delayTurbofan: Flag = ["invocation-count-for-turbofan", 60_000, 3000];

/** V8 prints an error for a flag that it does not know, so they are listed by its major version. Others keep their defaults. */
const flagsByVersion: Readonly<Record<number, readonly Flag[]>> = {
  11: [growHeapAtOnce, ["interrupt-budget", 2_000_000, 67_584]],
  12: [growHeapAtOnce, delayTurbofan],
  13: [growHeapAtOnce, delayTurbofan, ["invocation-count-for-maglev", 8000, 400]],
};

/** The CPU time after which a run is no longer short, in microseconds. */
const shortRun = 800_000;

let isTuned = false;

/** Sets the flags of a short run, or the defaults. */
export function setTuned(wanted: boolean): void {
  if (wanted === isTuned) return;
  isTuned = wanted;
  // Node 21 has V8 11.8, whose flags differ from those of 11.3.
  if (process.versions.node.startsWith("21.")) return;
  for (const [name, forShortRun, byDefault] of flagsByVersion[Number.parseInt(process.versions.v8, 10)] ?? [])
    process.getBuiltinModule("node:v8").setFlagsFromString(`--${name}=${wanted ? forShortRun : byDefault}`);
}

/** Sets the flags, and restores the defaults if the process lasts longer after all. `spent` microseconds do not count. */
export function tuneForShortRun(spent = 0): void {
  setTuned(true);
  const timer = setInterval(() => {
    if (process.cpuUsage().user - spent >= shortRun) endShortRun();
  }, 100).unref();
  const endShortRun = (): void => {
    setTuned(false);
    clearInterval(timer);
  };
  // `workers.ts` calls it. An import would move this module to a shared chunk, which the fast start must not need.
  Reflect.set(globalThis, Symbol.for("lockstep.endShortRun"), endShortRun);
}

/** Runs `work` with the flags of a short run. Cached bytecode is valid only for the flags with which it was saved. */
export function withShortRunFlags(work: () => void): void {
  const before = isTuned;
  setTuned(true);
  work();
  setTuned(before);
}
