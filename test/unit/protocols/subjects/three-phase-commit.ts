/** How three-phase commit is tried. */
import { plantedBugs } from "../../../../src/protocols/three-phase-commit/planted-bugs.ts";
import { equivalent, type Subject } from "../subject.ts";

export const threePhaseCommit: Subject = {
  code: ["coordinator.ts", "site.ts", "state.ts"],
  searches: [
    [{ Sites: 2 }, 502],
    [{}, 5272],
  ],
  seeds: 2500,
  runs: [{ "crash.restart": false }, { Sites: 5 }],
  cluster: {
    script: "write account=ann balance=5 s2; run; kill s1; kill s3; run; kill s2; start s2; outcome s2",
    // Now and then `run` overdraws an account.
    answers:
      /^(\w+)$[\s\S]*^\1$[\s\S]*^s2: outcome phase="(?=\1)(Committed" balances=\{"ann":5|Aborted" balances=\{\})/m,
  },
  mistakes: plantedBugs,
  explained: {
    "site.ts move: drop field 5": equivalent(
      "only a second Prepare, Align or restart changes no stable field, and these change nothing else: who obeys has no answers",
    ),
  },
};
