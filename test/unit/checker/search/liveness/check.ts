/** Helpers that check a model's temporal properties with either engine and summarize the results. */

import { Supervisor } from "../../../../../src/base/support/index.ts";
import type { Finding, Verdict } from "../../../../../src/checker/counterexample/index.ts";
import type { SearchRequest } from "../../../../../src/checker/driver/request/request.ts";
import { checkModel } from "../../../../../src/checker/driver/search/check-model.ts";
import { createMachine, type Machine } from "../../../../../src/checker/interpreter/index.ts";
import type { Model } from "../../../../../src/language/ir/index.ts";
import { modelIn } from "../../../../fuzz/soundness/examine.ts";
import { createFakeHost } from "../../../apps/cli/fake-host.ts";

export interface Checked {
  readonly machine: Machine;
  readonly verdict: Verdict;
}

/** A full search with one worker of the compiled engine, without deadlock checking. */
export const usualRequest: SearchRequest = {
  continue: true,
  deadlock: false,
  engine: "compiled",
  workers: 1,
  exact: false,
};

export async function check(model: string | Model, request: Partial<SearchRequest> = {}): Promise<Checked> {
  const machine = createMachine(typeof model === "string" ? modelIn(model) : model);
  const host = createFakeHost(new Map());
  const verdict = await checkModel(machine, { ...usualRequest, ...request }, new Supervisor(host));
  return { machine, verdict };
}

/**
 * Summarizes the results, as in `Live: holds, Quick: violated 3+2, Late: holds, held up by tick`. `3+2` gives the
 * lengths of a lasso's prefix and loop, and `3…` is a finite prefix of three steps.
 */
export function summary({ verdict }: Checked): string {
  const wanted = verdict.properties.map(({ name, verdict: found, heldUp = [] }) => {
    const finding = verdict.findings.find((item) => item.kind === "liveness" && item.property.name === name);
    return `${name}: ${found}${finding?.kind === "liveness" ? ` ${lengths(finding)}` : ""}${heldUp.length > 0 ? `, held up by ${heldUp.join(" and ")}` : ""}`;
  });
  const failed = verdict.findings.filter(({ kind }) => kind === "error").map(() => "error");
  return [...wanted, ...failed].join(", ");
}

function lengths({ property, trace }: Extract<Finding, { readonly kind: "liveness" }>): string {
  const { steps, loop } = trace;
  if (loop === undefined && property.kind !== "invariant") return `${steps.length}…`;
  return `${loop ?? steps.length}+${steps.length - (loop ?? steps.length)}`;
}
