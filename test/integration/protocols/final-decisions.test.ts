/** Tests that no input changes a decision of a commit protocol, even one that only a peer with a lost disk would send. */
import { expect, it } from "vitest";
import type { Process, Step } from "../../../src/index.ts";
import { coordinator as saga } from "../../../src/protocols/saga/coordinator.ts";
import { site } from "../../../src/protocols/three-phase-commit/site.ts";
import { coordinator } from "../../../src/protocols/two-phase-commit/coordinator.ts";
import { manager } from "../../../src/protocols/two-phase-commit/resource-manager.ts";

const names = ["s1", "s2", "s3"];
const plain = (types: string) => types.split(" ").map((type) => ({ type }));
const siteInputs = [
  ...plain("begin Transaction Prepare Ack Aligned Recovered restart repeat"),
  { type: "write", account: "a", balance: -1 },
  ...[true, false].flatMap((yes) => [
    { type: "Vote", yes },
    { type: "Decision", commit: yes },
  ]),
  ...["Initial", "Waiting", "Prepared"].map((phase) => ({ type: "Align", phase })),
];

it.each<[string, string, object, string, readonly object[]]>([
  ["a two-phase manager", "s1", manager, "vote", plain("prepare chooseToAbort inquiry restart Commit Abort")],
  ["a two-phase coordinator", "s1", coordinator, "decision", plain("patience restart Ready")],
  ["a three-phase coordinator", "s1", site, "phase", siteInputs],
  ["a three-phase backup", "s2", site, "phase", siteInputs],
  ["a saga", "s1", saga, "status", plain("beginSaga Executed Refuse abortSaga deadline Undone retry restart")],
])("%s keeps its decision after any sequence of inputs", (_, name, code, field, inputs) => {
  const { recover, step } = code as Required<Process>;
  const peers = names.filter((other) => other !== name);
  const me = { name, peers, nodes: { Site: names, ResourceManager: peers, Service: peers } } as never;
  const states = new Set([JSON.stringify(recover({}, me))]);
  const outcomes = new Set<string>();
  for (const text of states)
    for (const input of peers.flatMap((from) => inputs.map((one) => ({ ...one, from })))) {
      const before = JSON.parse(text);
      const after = (step(before, input as never, me) as Step | undefined)?.state ?? before;
      states.add(JSON.stringify(after));
      if (["Committed", "Aborted"].includes(before[field])) outcomes.add(`${before[field]} → ${after[field]}`);
    }
  expect([...outcomes].sort()).toEqual(["Aborted → Aborted", "Committed → Committed"]);
});
