/** Warns of a run that may pass only because Lockstep has guessed which numbers of the model grow. */
import type { GuessWarning } from "../../traces/logs/index.ts";
import type { ProtocolWarning } from "../compare/index.ts";

export const guessWarning = ({ reason, advice }: GuessWarning): ProtocolWarning => ({
  rule: "widened-type",
  call: "widened-type",
  message: reason,
  hint: advice,
});
