/** The workloads of Maelstrom and Jepsen that the package has no object for, recognised by the names of their operations. */
import type { Diagnostic } from "../../base/source/index.ts";
import type { Operation } from "./operation.ts";

const workloads: readonly { readonly name: string; readonly operations: readonly string[]; readonly why: string }[] = [
  { name: "Maelstrom's `broadcast`", operations: ["broadcast"], why: "it guarantees only eventual delivery" },
  { name: "Maelstrom's `echo`", operations: ["echo"], why: "it has no shared state" },
  { name: "Maelstrom's `unique-ids`", operations: ["generate"], why: "it guarantees only distinct results" },
  {
    name: "Maelstrom's `kafka`",
    operations: ["send", "poll", "assign", "subscribe"],
    why: "a poll may lag behind the log",
  },
  { name: "Jepsen's `bank`", operations: ["transfer"], why: "the history does not give the initial balances" },
];

export function unsupportedWorkload(path: string, operations: readonly Operation[]): Diagnostic | undefined {
  const names = new Set(operations.filter(({ isJepsen }) => isJepsen).map(({ call }) => call.name));
  const found = workloads.find((workload) => workload.operations.some((name) => names.has(name)));
  if (!found) return undefined;
  return {
    rule: "history-operation",
    message: `\`${path}\` looks like ${found.name} workload, for which there is no object: ${found.why}`,
    hint: "`--object FILE.spec` checks it against an object of your own (`lockstep explain code/history`)",
  };
}
