/** Test settings for three-phase commit. */
import { plantedBugs } from "../../../../src/protocols/three-phase-commit/planted-bugs.ts";
import { equivalent, type Subject } from "../subject.ts";

export const threePhaseCommit: Subject = {
  code: ["coordinator.ts", "site.ts", "state.ts"],
  named: {
    small: 5272,
    "two-sites": 963,
    "four-sites": 26236,
  },
  searches: [[{ Sites: 2 }, 502], "small"],
  seeds: 2500,
  runs: [{ "crash.restart": false }, { Sites: 5 }],
  cluster: {
    script: "write account=ann balance=5 s2; run; kill s1; kill s3; run; kill s2; start s2; outcome s2",
    // `run` occasionally overdraws an account, so either outcome is possible.
    answers:
      /^(\w+)$[\s\S]*^\1$[\s\S]*^s2: outcome phase="(?=\1)(Committed" balances=\{"ann":5|Aborted" balances=\{\})/m,
  },
  bugs: plantedBugs,
  explained: {
    "site.ts move: drop field 5": equivalent(
      "only a repeated Prepare, Align or restart leaves the stable fields unchanged, and those change nothing else, because a site that obeys a coordinator has collected no answers",
    ),
  },
};
