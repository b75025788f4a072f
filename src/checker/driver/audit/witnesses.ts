/** Confirms with the interpreter that each `reachable` claim is true in the state in which the engine found it so. */

import type { SlicedWork } from "../../../base/support/index.ts";
import type { AuditedSearch } from "./audited-search.ts";
import { abandonAtLimit, type Budget } from "./budget.ts";
import { disagree, evaluationText } from "./disagreement.ts";

type Witness = AuditedSearch["witnesses"][number];

/** Returns the names of the claims that are beyond the interpreter's limits. */
export function* confirmWitnesses(search: AuditedSearch, budget: Budget): SlicedWork<readonly string[]> {
  const skipped: string[] = [];
  // A claim may have several witnesses.
  for (const [id, witness] of new Map(search.witnesses.map((event) => [event.id, event]))) {
    const confirmed = yield* budget.each([witness], 0, () => confirm(search, witness), 1);
    if (confirmed === 0) skipped.push(search.machine.model.properties[id]!.name);
  }
  return skipped;
}

function confirm({ machine, engine }: AuditedSearch, { id, expanding, words }: Witness): void {
  const [property, state] = [machine.model.properties[id]!, engine.decode(words)];
  // A successor that fails the constraints is not stored, so the event has its predecessor. So has
  // the event of a claim about a step.
  const expansion = expanding ? machine.expand(state) : undefined;
  const candidates = expansion?.steps.map(({ target }) => target) ?? [state];
  const results = candidates.map((candidate) => machine.property(property, candidate, expansion && state));
  if (results.some((result) => "value" in result && result.value)) return;
  for (const result of [...results, ...(expansion?.failures ?? [])])
    if ("failure" in result) abandonAtLimit(result.failure);
  disagree(machine, state, {
    subject: `the \`reachable\` claim \`${property.name}\``,
    interpreter: [expanding ? "True in no successor" : evaluationText(results[0]!)],
    engine: [expanding ? "True in a successor" : "True"],
  });
}
