/** Reports that the search for the model actions of a step reached its limit, which leaves conformance undecided. */
import { ImplementationError } from "../../protocol/runtime/index.ts";

/**
 * It is an `ImplementationError` so that it ends the search at the step in question, with the trace that leads there.
 * It must not be reported as a violation.
 */
export class MatchLimitReached extends ImplementationError {
  constructor(node: string, maxStates: number) {
    super(
      `the search for the model actions that match a step of ${node} reached its limit of ${maxStates.toLocaleString("en")} states; raise \`maxMatchStates\` in the definition, or name the actions in the step's \`action\``,
    );
  }
}
