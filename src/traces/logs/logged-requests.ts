/** Applies the rule for requests to the events in a log of steps, and records where it fails. */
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

/** An event that has a match which breaks the rule. */
export interface LooseEvent extends LooseMatch {
  readonly line: number;
}

interface RuledEvent {
  readonly line: number;
  readonly input: StepInput;
  readonly sequences: Sequences;
  readonly state: State;
  readonly targets: readonly TargetValue[];
  readonly isCut: boolean;
}

/** The state of the rule in the check of one log. */
export class LoggedRequests {
  /** Set once a check that is not strict has failed with the rule. */
  isRelaxed = false;
  /** The undeclared matches that the input's name does not imply, by their text. */
  readonly sequences = new Map<string, readonly string[]>();
  #unmatched: LooseEvent | undefined;
  #narrowed: LooseEvent | undefined;

  /** The furthest event that the rule has left without a match, or else the latest that it has cost one. */
  get looseEvent(): LooseEvent | undefined {
    return this.#unmatched ?? this.#narrowed;
  }

  /** Calls `find` with the rule for an event. If the rule leaves no match, the result's `problem` says why. */
  match<Matches extends EventMatches>(
    { line, input, sequences, state, targets, isCut }: RuledEvent,
    find: (rule: RequestRule) => Matches,
  ): Matches {
    let loose: LooseEvent | undefined;
    const onBreach = (describe: () => LooseMatch): void => {
      loose ??= { ...describe(), line };
    };
    const rule = new RequestRule(input, { sequences, onBreach }, targets, isCut);
    const matches = find(rule);
    const [first] = matches.explanations;
    const sequence = first && rule.undeclaredSequenceOf(first.steps, state);
    if (sequence) this.sequences.set(sequence.join(), sequence);
    this.#narrowed = loose ?? this.#narrowed;
    if (first || !loose) return matches;
    if (line > (this.#unmatched?.line ?? 0)) this.#unmatched = loose;
    const problem = `${looseMatchText(loose)}; ${declarationHint(loose, "the mapping or the protocol definition")}`;
    return { ...matches, mismatches: [], problem };
  }
}

export const looseMatchText = ({ steps, why }: LooseMatch): string =>
  `the step matches only ${steps.map(({ label }) => label.action.name).join(", ")}: ${why}`;

/** `place` is where the user can declare sequences. */
export const declarationHint = ({ declaration }: LooseMatch, place: string): string =>
  `if the step is intended, add \`sequences: [${sequenceText(declaration)}]\` to ${place}`;
