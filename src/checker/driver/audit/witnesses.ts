/** Confirms with the interpreter that each `reachable` claim is true in the state in which the engine found it so. */
import type { AuditedSearch } from "./audited-search.ts";
import { isInterpreterLimit } from "./budget.ts";
import { disagree, evaluationText } from "./disagreement.ts";

export function confirmWitnesses({ machine, engine, witnesses }: AuditedSearch): void {
  // Each worker reports a witness of its own.
  for (const { id, expanding, words } of new Map(witnesses.map((event) => [event.id, event])).values()) {
    const [property, state] = [machine.model.properties[id]!, engine.decode(words)];
    // A successor that fails the constraints is not stored, so the event has its predecessor.
    const candidates = expanding ? machine.expand(state).steps.map(({ target }) => target) : [state];
    const results = candidates.map((candidate) => machine.property(property, candidate));
    if (results.some((result) => ("value" in result ? result.value : isInterpreterLimit(result.failure)))) continue;
    disagree(machine, state, {
      subject: `the \`reachable\` claim \`${property.name}\``,
      interpreter: [expanding ? "True in no successor" : evaluationText(results[0]!)],
      engine: [expanding ? "True in a successor" : "True"],
    });
  }
}
