/** Formats what `--grow` has found at larger sizes, below the verdict of the configuration or of the violation. */
import { groupBy } from "../../../base/support/index.ts";
import type { GrowthTrial, JobResult } from "../../../checker/driver/index.ts";
import { allHold, undecidedCheckLines, verdictMark } from "../checks/conclusion.ts";
import { noteLines } from "../text/lists.ts";
import { duration, plural } from "../text/numbers.ts";
import type { Paint } from "../text/paint.ts";
import {
  checkOfTrial,
  otherTrials,
  raisedText,
  reasonOf,
  violatedSizesText,
  walksTakenText,
} from "../verdict/growth-checks.ts";
import { blocksOf, defaultBlockOf } from "./blocks.ts";

export interface GrowthTextOptions {
  readonly paint: Paint;
  readonly width: number;
  /** Returns the command, or the options, that repeat a trial alone. */
  readonly again: (trial: GrowthTrial) => string;
  /** The option that turns off the walks beyond the bounds. */
  readonly withoutWalks: string;
}

/** Returns no lines for a result without `growth`. Blocks and commands are never wrapped, so that they can be pasted. */
export function growthLines(result: JobResult, options: GrowthTextOptions): readonly string[] {
  const { growth } = result;
  if (!growth) return [];
  const { paint, width, again } = options;
  const trials = otherTrials(result);
  const ofOutcome = (wanted: GrowthTrial["outcome"]) => trials.filter(({ outcome }) => outcome === wanted);
  const notesOf = (some: readonly GrowthTrial[]) =>
    undecidedCheckLines(
      some.map((trial) => checkOfTrial(trial, result)),
      paint,
      width,
    );
  const unfinished = groupBy(
    ofOutcome("unfinished").filter(({ limit }) => limit),
    (trial) => reasonOf(trial, result.job.model.path),
  );
  return [
    ...headline(result, options),
    ...trials.filter(({ walks }) => walks > 0).flatMap((trial) => noteLines(walksTakenText(trial), paint.faint, width)),
    ...[...unfinished].flatMap(([reason, some]) =>
      noteLines(`unfinished: ${some.map(progressText).join(", ")}: ${reason}`, paint.warning, width),
    ),
    ...ofOutcome("error").flatMap((trial) => [...notesOf([trial]), `    ${again(trial)}`]),
    ...notesOf(ofOutcome("skipped")),
    ...blockLines(result, paint),
    ...(result.verdict.isBeyondBounds ? noteLines(limitText(result, options), (line) => line, width) : []),
  ];
}

/** A `bound` may be meant as a limit of the design, such as a budget of faults. Only the user can tell. */
function limitText({ job, growth }: JobResult, { withoutWalks }: GrowthTextOptions): string {
  const parameters = growth!.sizes.filter(({ name }) => job.model.parameters.some((one) => one.name === name));
  const lines = parameters.map(({ name, value }) => `\`assume ${name} <= ${value}\``).join(" or ");
  const declaration = `If the size is a limit of the design, such as a budget of faults, declare it with ${lines}. `;
  return `${lines && declaration}To check only within the bounds, use \`${withoutWalks}\`.`;
}

function headline(result: JobResult, { paint, width }: GrowthTextOptions): readonly string[] {
  const { job, growth } = result;
  const violated = violatedSizesText(result);
  if (violated) return noteLines(violated, (line) => line, width);
  const neighbours = otherTrials(result).filter(({ method }) => method === "search");
  const held = neighbours.filter(({ outcome }) => outcome === "passed").length;
  const checks = growth!.trials.map((trial) => checkOfTrial(trial, result));
  const sizes = held === neighbours.length ? "each named size" : `${held} of ${plural(neighbours.length, "size")}`;
  const text =
    allHold(checks) && held > 0 ? ` also holds with ${sizes} raised by one` : ": no violation found at larger sizes";
  return ["", `${verdictMark(checks, paint)} ${job.name}${text}  ${paint.faint(duration(growth!.seconds))}`];
}

const progressText = (trial: GrowthTrial): string =>
  trial.method === "walks"
    ? "the walks"
    : `${raisedText(trial)}${trial.states > 0 ? ` (${plural(trial.states, "state")})` : ""}`;

function blockLines({ growth }: JobResult, paint: Paint): readonly string[] {
  const blocks = [...blocksOf(growth!)];
  if (blocks.length === 0) return [];
  const kept = defaultBlockOf(growth!);
  const commented: readonly (readonly [string, string])[] = [
    ...(kept ? [[kept, "keeps the default sizes"] as const] : []),
    ...blocks.map(
      ([{ outcome, states }, block]) => [block, outcome === "violated" ? "fails" : plural(states, "state")] as const,
    ),
  ];
  return [
    "  To keep checking these sizes, add to the model:",
    ...commented.flatMap(([block, comment]) => `    ${block}  ${paint.faint(`// ${comment}`)}`.split(/\r?\n/)),
  ];
}
