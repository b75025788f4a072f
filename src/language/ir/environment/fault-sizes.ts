/** Records the limits of a fault when lowering for a proof. */
import type { Fault } from "../model/model.ts";
import type { Names } from "../names/names.ts";
import type { FaultSettings } from "../program/settings.ts";
import { operation } from "../program/size-expressions.ts";
import type { SizeRecorder } from "../program/size-recorder.ts";

export function recordLimits(
  sizes: SizeRecorder,
  names: Names,
  fault: Pick<Fault, "kind" | "total" | "atOnce">,
  { values }: FaultSettings,
): void {
  const { kind } = fault;
  const limit = (name: "total" | "atOnce") => {
    const node = values.get(name);
    if (!node || fault[name] === undefined) return undefined;
    const size = sizes.of(node, names);
    if (fault[name] === 0) sizes.pin(size, `a budget of 0 removes \`fault ${kind}\``);
    // A limit of 0 removes the fault. The model covers that case only if its code can also do without the fault.
    const coversZero =
      kind === "byzantine" ? !values.has("who") : name === "total" || ["crash", "pause", "drift"].includes(kind);
    sizes.assume(operation(">=", size, coversZero ? 0 : 1), node.span);
    if (kind === "partition" && name === "atOnce") sizes.pin(size, "only one partition can exist at a time");
    return size;
  };
  sizes.faults.set(kind, { total: limit("total"), atOnce: limit("atOnce") });
}
