/** Test settings for stream processing. */
import { plantedBugs } from "../../../../src/protocols/stream/planted-bugs.ts";
import type { Subject } from "../subject.ts";

export const stream: Subject = {
  code: ["coordinator.ts", "source.ts", "operator.ts", "windows.ts", "stages.ts", "reducer.ts"],
  named: {
    small: 137,
    restart: 3427,
    reset: 3218,
    late: 1475,
    delay: 472,
    "two-sources": 5336,
    idle: 3557,
    "idle-reset": 900,
    merge: 1662,
    stages: 993,
    predicates: 1605,
    parallel: 6136,
    "shared-reducer": 1109,
    "parallel-stages": 476,
    "parallel-restart": 1520,
    "two-reducers-restart": 18_472,
    "parallel-timeout": 2481,
  },
  searches: ["small", [{ Buffer: 1, DetectsIdle: true }, 556]],
  seeds: 100,
  cluster: {
    options: ["--set", "DetectsIdle=False"],
    script: "emit s1 12 a; emit s2 3 b; kill operator; start operator; emit s1 4 c; close; windows; late",
    answers: /^0\.\.9 b=1$[\s\S]*^10\.\.19 a=1$[\s\S]*^s1 4 c$/m,
  },
  bugs: plantedBugs,
};
