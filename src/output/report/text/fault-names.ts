/** The name of each fault, as the reports of checks, proofs and logs use it. */
import type { Fault } from "../../../language/ir/index.ts";

/** `forgery` is one message of an attacker or a Byzantine process. */
export type NamedFault = Exclude<Fault["kind"], "attacker"> | "forgery";

export const faultNouns: Readonly<Record<NamedFault, readonly [one: string, many: string]>> = {
  crash: ["crash", "crashes"],
  restart: ["restart", "restarts"],
  loss: ["lost message", "lost messages"],
  duplication: ["duplicated message", "duplicated messages"],
  disconnect: ["disconnection", "disconnections"],
  partition: ["partition", "partitions"],
  pause: ["pause", "pauses"],
  drift: ["clock drift", "clock drifts"],
  byzantine: ["Byzantine process", "Byzantine processes"],
  forgery: ["forgery", "forgeries"],
};

/** The name of a model's fault in a verdict, which says what kind of partitions were checked. */
export function nounsOfFault(kind: NamedFault, isPartial = false): readonly [one: string, many: string] {
  const [one, many] = faultNouns[kind];
  const adjective = isPartial ? "partial" : "two-sided";
  return kind === "partition" ? [`${adjective} ${one}`, `${adjective} ${many}`] : [one, many];
}
