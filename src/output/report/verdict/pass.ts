/**
 * Formats a pass: the size at which the model holds, which properties hold, and what the search has left out. Lists are
 * shortened so that it takes about ten lines.
 */

import { checksProperty, type Family, type Job, type JobResult, sizeSetting } from "../../../checker/driver/index.ts";
import type { Checked } from "../checks/checked.ts";
import { omissionNotes, verdictMark } from "../checks/conclusion.ts";
import { factLines, firstItems, fittingLines, noteLines, packLines, separated } from "../text/lists.ts";
import { duration, plural } from "../text/numbers.ts";
import type { Paint } from "../text/paint.ts";
import { collisionRiskTexts, cutText } from "../text/statistics.ts";
import { crop, pad } from "../text/width.ts";
import { conditionalClaims } from "./conditions.ts";
import { exceptTexts } from "./growth-checks.ts";
import {
  cutBoundTexts,
  environmentTexts,
  fullNetworkText,
  heldProperties,
  mainParameters,
  usedParameters,
} from "./pass-scope.ts";
import { unselectedConfigurations } from "./search-omissions.ts";
import { passWording, statisticsText, visitedText } from "./verdict-line.ts";

export interface PassOptions {
  readonly paint: Paint;
  readonly width: number;
  /** `brief` is for one of many configurations. `full` shortens no list. */
  readonly detail: "brief" | "normal" | "full";
  /** The command that grows further sizes. It replaces the second line of the list of properties. */
  readonly growCommand?: string;
}

/** The columns before the text of a row: the indent and the label. */
const margin = 11;
/** The width to which a name or a value is cropped in a shortened list. */
const maxItemWidth = 48;
const verboseHint = "(see --verbose)";

function row(label: string, lines: readonly string[], style = (text: string) => text): readonly string[] {
  return lines.map((line, at) => `  ${style(pad(at === 0 ? label : "", margin - 2) + line)}`);
}

export function passLines(result: JobResult, checks: readonly Checked[], options: PassOptions): readonly string[] {
  const { paint, width, detail } = options;
  const [first, ...rest] = packLines(headline(result.job, checks, detail), width - 2);
  return [
    `${verdictMark(checks, paint)} ${first}`,
    ...rest.map((line) => `  ${line}`),
    ...(detail === "brief" ? briefLines(result, options) : rows(result, options)),
  ];
}

function headline(job: Job, checks: readonly Checked[], detail: PassOptions["detail"]): readonly string[] {
  const { name, model } = job;
  const listed = detail === "full" ? usedParameters(model) : mainParameters(job);
  const sizes = listed.map(({ name, shown }) => `${name}=${detail === "full" ? shown : crop(shown, maxItemWidth)}`);
  const omitted = usedParameters(model).length - listed.length;
  const { start, end } = passWording(name, checks);
  const pieces = [start, ...(sizes.length === 0 ? [] : ["for", ...separated(sizes)])];
  if (omitted > 0) pieces.push(`and ${plural(omitted, "more parameter")}`);
  if (omitted > 0 && detail === "normal") pieces.push(verboseHint);
  const environment = detail === "brief" ? environmentTexts(model) : [];
  const extended = environment.length === 0 ? pieces : [...pieces, "with", ...separated(environment)];
  const [punctuation, ...words] = end.split(" ");
  return [...extended.with(-1, extended.at(-1)! + punctuation), ...words];
}

function rows(result: JobResult, { paint, width, detail, growCommand }: PassOptions): readonly string[] {
  const { job, verdict, beyondBounds: beyond } = result;
  const { model } = job;
  const { cut, cutBy, fullNetworks = [] } = verdict.statistics;
  const [room, isFull] = [width - margin, detail === "full"];
  const isHintInHeadline = mainParameters(job).length < usedParameters(model).length;
  /** Lists as many items as fit in `maxLines`, between `before` and `after`. */
  const list = (items: readonly string[], maxLines: number, before: string[] = [], after: string[] = []) => {
    if (items.length === 0) return [];
    if (isFull) return packLines([...before, ...separated(items), ...after], room);
    const cropped = items.map((item) => crop(item, room - 1));
    const hint = (shown: number) => (shown < items.length && !isHintInHeadline ? [verboseHint] : []);
    const piecesOf = (shown: number) => [...before, ...firstItems(cropped, shown), ...hint(shown), ...after];
    return fittingLines(items.length, piecesOf, room, maxLines);
  };
  const { properties, claims } = heldProperties(result);
  const conditional = conditionalClaims(verdict);
  const except = exceptTexts(result);
  const counted = isFull ? cutBy?.map(({ bound, steps }) => `${bound} (${plural(steps, "step")})`) : undefined;
  counted?.push(...fullNetworks.map(fullNetworkText));
  // The number would not include the sends that a full network has affected.
  const total = counted || fullNetworks.length > 0 ? [] : [`· ${cutText(cut)}`];
  return [
    ...row("with", packLines(separated(environmentTexts(model)), room)),
    ...row("holds", list(properties, growCommand ? 1 : 2, [`${plural(properties.length, "property", "properties")}:`])),
    ...row(
      "holds",
      conditional.flatMap((text) => packLines(text.split(" "), room)),
    ),
    ...row(properties.length + conditional.length > 0 ? "also" : "holds", factLines(otherResults(result), room)),
    ...row("reached", isFull ? list(claims, 1) : []),
    ...row("cut by", list(counted ?? cutBoundTexts(model, verdict.statistics), 2, [], total)),
    ...row(
      "beyond",
      beyond
        ? list(
            beyond.raised.map(sizeSetting),
            except.length > 0 ? 2 : 1,
            [`${plural(beyond.walks, "walk")} with`],
            except,
          )
        : [],
    ),
    // The command is never wrapped, so that it can be pasted.
    ...row("try", growCommand ? [growCommand] : []),
    ...row("visited", factLines(searchTexts(result, isFull), room), paint.faint),
  ];
}

function briefLines(result: JobResult, { paint, width }: PassOptions): readonly string[] {
  const { model } = result.job;
  const { properties } = heldProperties(result);
  const named = (title: string, items: readonly string[]) => {
    const cropped = items.map((item) => crop(item, maxItemWidth));
    return items.length === 0 ? [] : [[title, ...firstItems(cropped, 3)].join(" ")];
  };
  const facts = [
    ...(properties.length === 0 ? [] : [plural(properties.length, "property holds", "properties hold")]),
    ...conditionalClaims(result.verdict).map((text) => `holds ${text}`),
    ...otherResults(result),
    ...named("cut by", cutBoundTexts(model, result.verdict.statistics)),
  ];
  const walks = result.beyondBounds
    ? [[`${plural(result.beyondBounds.walks, "walk")} beyond the bounds`, ...exceptTexts(result)].join(" ")]
    : [];
  const search = factLines([...searchTexts(result, false), ...walks], width - 2).map(paint.faint);
  return [...factLines(facts, width - 2), ...search].map((line) => `  ${line}`);
}

/** What has passed besides the properties. Scenarios that failed or were skipped have a note of their own. */
function otherResults(result: JobResult): readonly string[] {
  const { job, runs } = result;
  const { claims } = heldProperties(result);
  return [
    ...(checksProperty("deadlock", job) ? ["no deadlock"] : []),
    ...(claims.length === 0 ? [] : [`${plural(claims.length, "reachability claim")} met`]),
    ...(runs.length === 0 || runs.some(({ failure }) => failure) ? [] : [`${plural(runs.length, "scenario")} passed`]),
  ];
}

function searchTexts({ verdict }: JobResult, isFull: boolean): readonly string[] {
  const { statistics, audit } = verdict;
  return [
    ...(isFull
      ? statisticsText(statistics, verdict).split(" · ")
      : [visitedText(verdict), duration(statistics.seconds)]),
    ...collisionRiskTexts(statistics, isFull),
    ...(isFull && audit?.states ? [`${plural(audit.states, "state")} audited`] : []),
  ];
}

/**
 * Formats the note about the configurations that a run has left out, or nothing if there are none. `command` is the
 * command that checks the model, without an option that selects configurations.
 */
export function otherConfigurationLines(
  check: Job | Family,
  command: string,
  { paint, width, detail }: PassOptions,
): readonly string[] {
  const others = check.otherConfigurations;
  if (others.length === 0) return [];
  const names = others.map(({ name }) => name).join(", ");
  const quick = others.filter(({ isDeep }) => !isDeep).length;
  const which = quick > 0 && quick < others.length ? "all but `deep`" : others.length === 1 ? "it" : "them";
  const label =
    detail === "full" || names.length <= width / 3 ? undefined : plural(others.length, "other configuration");
  const [note] = omissionNotes(unselectedConfigurations(check).map((item) => ({ ...item, label })));
  return [
    ...noteLines(`${note}. To check ${which}:`, paint.warning, width),
    // The command is never wrapped, so that it can be pasted.
    `    ${command} ${quick > 0 ? "--all" : "--config deep"}`,
  ];
}
