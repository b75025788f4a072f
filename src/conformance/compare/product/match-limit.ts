/** Reports that the search for the model actions of a step reached its limit, which leaves conformance undecided. */
import { UndecidedError } from "../../protocol/runtime/index.ts";

export class MatchLimitReached extends UndecidedError {
  constructor(node: string, maxStates: number) {
    super(
      `the search for the model actions that match a step of ${node} reached its limit of ${maxStates.toLocaleString("en")} states; raise \`maxMatchStates\` in the definition, or name the actions in the step's \`action\``,
    );
  }
}

export class EvaluatorLimitReached extends UndecidedError {
  constructor(node: string, reason: string) {
    super(`the model actions that may match a step of ${node} cannot be evaluated: ${reason}`);
  }
}
