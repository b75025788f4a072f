/** Applies the rule for requests to the events in a log of steps. */
import type { State } from "../../checker/interpreter/index.ts";
import {
  type LooseMatch,
  RequestRule,
  type Sequences,
  type StepInput,
  sequenceText,
  type TargetValue,
} from "../matching/index.ts";
import type { EventMatches } from "./implementation-steps.ts";

interface RuledEvent {
  readonly input: StepInput;
  readonly sequences: Sequences;
  readonly state: State;
  readonly targets: readonly TargetValue[];
  readonly isCut: boolean;
}

/** The state of the rule in the check of one log. */
export class LoggedRequests {
  /** The undeclared matches that the input's name does not imply, by their text. */
  readonly sequences = new Map<string, readonly string[]>();

  /** Calls `find` with the rule for an event. If the rule leaves no match, the result's `problem` says why. */
  match<Matches extends EventMatches>(
    { input, sequences, state, targets, isCut }: RuledEvent,
    find: (rule: RequestRule) => Matches,
  ): Matches {
    let loose: LooseMatch | undefined;
    const onBreach = (describe: () => LooseMatch): void => {
      loose ??= describe();
    };
    const rule = new RequestRule(input, { sequences, onBreach }, targets, isCut);
    const matches = find(rule);
    const [first] = matches.explanations;
    const sequence = first && rule.undeclaredSequenceOf(first.steps, state);
    if (sequence) this.sequences.set(sequence.join(), sequence);
    if (first || !loose) return matches;
    const problem = `${looseMatchText(loose)}; ${declarationHint(loose, "the mapping or the protocol definition")}`;
    return { ...matches, mismatches: [], problem };
  }
}

const looseMatchText = ({ steps, why }: LooseMatch): string =>
  `the step matches only ${steps.map(({ label }) => label.action.name).join(", ")}: ${why}`;

/** `place` is where the user can declare sequences. */
export const declarationHint = ({ declaration }: LooseMatch, place: string): string =>
  `if the step is intended, add \`sequences: [${sequenceText(declaration)}]\` to ${place}`;
