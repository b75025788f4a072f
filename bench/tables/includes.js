/** The table about `include`: a model with two components beside its twin, in which they are written out. */
import { check, count, medianRun, rounded, settings } from "../measure.js";

const paths = ["bench/components/store.spec", "bench/components/store-copied.spec"];

export const includes = {
  columns: ["settings", "states", "CPU seconds with `include`", "written out", "ratio"],
  rows: ["MaxCalls=1", "MaxCalls=2"].map((text) => (build) => {
    const run = (path) => check(build, [path, "--workers", "1", "--grow", "", ...settings(text)]);
    const pairs = Array.from({ length: 3 }, () => paths.map(run));
    const [included, twin] = paths.map((_, at) => medianRun(pairs.map((pair) => pair[at])));
    if (included.states !== twin.states || included.transitions !== twin.transitions)
      throw new Error(`${text}: the counts differ`);
    const times = [included.cpu, twin.cpu, included.cpu / twin.cpu].map(rounded);
    return { cpu: included.cpu, cells: [`\`${text}\``, count(included.states), ...times] };
  }),
};
