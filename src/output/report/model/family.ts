/**
 * Summarizes the results of a family of configurations. A small family gets one line per member; a large one gets a
 * count and examples per verdict. Only one row per member is kept, because there may be thousands.
 */

import { type Diagnostic, isAboutUnusedPart, positionAt, vacuityRules } from "../../../base/source/index.ts";
import { countsRepresentatives, verdictKind } from "../../../checker/counterexample/index.ts";
import { checksProperty, type Expectation, type Family, type JobResult } from "../../../checker/driver/index.ts";
import type { Checked } from "../checks/checked.ts";
import { allHold, outcomeCell, type Tone } from "../checks/conclusion.ts";
import { openWarnings, untestedText, type Warning } from "../checks/warnings.ts";
import { holdsEverywhere, omissionFacts, propertiesFact, stepsBeyondFact } from "../summary/facts.ts";
import { type VerdictSummary, verdictSummary } from "../summary/summary.ts";
import { markOf, type TextStyle } from "../summary/text.ts";
import { count, duration, plural } from "../text/numbers.ts";
import { collisionRiskText, cutText, notableRiskText, statesText } from "../text/statistics.ts";
import { displayWidth, pad, wrap } from "../text/width.ts";
import { conditionalClaims } from "../verdict/conditions.ts";
import { outcomeText, verdictText } from "../verdict/expectation.ts";
import { jsonWarning } from "../verdict/json.ts";
import {
  boundNames,
  environmentFacts,
  heldProperties,
  mainParameters,
  type Untested,
  untestedProperties,
} from "../verdict/pass-scope.ts";
import { omissionsOfResult, omissionsOfUnused, untestedChecks } from "../verdict/search-omissions.ts";
import { boundTexts, limitTexts } from "../verdict/verdict-line.ts";
import { fallbackNotes, restartReason } from "./disk.ts";
import { notWalkedFact, type ResultWording } from "./result-summary.ts";
import { partialOrderNotes } from "./search-notes.ts";

/**
 * `lines`: the largest family that gets one line per member. `unexpected`: in larger families, how many members are
 * listed for each unexpected verdict.
 */
const listLimits = { lines: 12, unexpected: 5 };

interface Row {
  readonly member: string;
  readonly found: string;
  readonly met: Expectation["met"];
}

/**
 * It is normal that an individual member never takes some action, or has no process that a fault could affect. But a
 * property that is `held-up` in one member may be false there, whatever the other members show.
 */
const needsEveryMember = (warning: Diagnostic): boolean =>
  isAboutUnusedPart(warning) || (warning.rule in vacuityRules && warning.rule !== "held-up");

const isAmong = (one: Diagnostic, others: readonly Diagnostic[]): boolean =>
  others.some(({ rule, span }) => rule === one.rule && span?.start === one.span?.start);

export const toneOfExpectation = (met: Expectation["met"]): Tone => (met === true ? "good" : met ? "open" : "bad");

export class FamilySummary {
  /** The limit that left some family members unchecked, if any. */
  limit: "time" | "memory" | "interrupted" | undefined;
  /** The warnings of the members, each once. One about an unused part is kept only if every member has it. */
  warnings: readonly Diagnostic[] = [];
  hasRepresentatives = false;
  readonly #family: Family;
  readonly #rows: Row[] = [];
  readonly #total = { states: 0, cut: 0, collision: 0, retraced: 0, audited: 0, walked: 0, seconds: 0 };
  readonly #cutBy = new Set<string>();
  /** What the walks beyond the bounds of any member have left out. */
  readonly #unwalked = new Set<string>();
  /** The properties that hold in every member so far. */
  #held: readonly string[] = [];
  /** The claims that hold in some member only with a condition. They say nothing unless all members pass. */
  #conditional: readonly string[] = [];
  readonly #notes = new Set<string>();
  /** What any member leaves out, by name and reason. */
  readonly #omissions = new Map<string, Checked>();
  #withoutCheckpoint = 0;
  #first: JobResult | undefined;
  /** The bounds common to all members. */
  #bounds: readonly string[] = [];
  /** Those of them that a verdict lists. */
  #limits: readonly string[] = [];
  /** The faults and capacities that differ between members, with their values in the last one. */
  #varyingLimits: readonly string[] = [];
  /** The properties that no member has tested so far. */
  #untested: Required<Untested> = { cannotFail: [], vacuous: [] };

  constructor(family: Family) {
    this.#family = family;
  }

  get listsEach(): boolean {
    return this.#family.members.length <= listLimits.lines;
  }

  add(result: JobResult): void {
    const { job, verdict, expectation, warnings } = result;
    const kind = verdictKind(verdict);
    const met = expectation?.met ?? (kind === "inconclusive" ? "unchecked" : kind === "holds");
    this.#rows.push({ member: job.member.join(", "), found: verdictText(verdict, expectation?.outcomes ?? []), met });
    for (const statistic of ["states", "cut", "collision"] as const)
      this.#total[statistic] += verdict.statistics[statistic] ?? 0;
    this.hasRepresentatives ||= countsRepresentatives(verdict);
    // The value of a parameter may differ between members.
    const { cutBy = [], fullNetworks = [] } = verdict.statistics;
    for (const name of [...cutBy, ...fullNetworks].flatMap(boundNames)) this.#cutBy.add(name);
    const held = kind === "holds" ? heldProperties({ ...result, cannotFail: [], vacuous: [] }).properties : [];
    this.#held = this.#first ? this.#held.filter((name) => held.includes(name)) : held;
    const before = this.#first ? this.#untested : result;
    this.#untested = {
      cannotFail: (result.cannotFail ?? []).filter((name) => before.cannotFail?.includes(name)),
      vacuous: untestedProperties(result).filter((name) => untestedProperties(before).includes(name)),
    };
    this.#total.audited += verdict.audit?.states ?? 0;
    if (result.beyondBounds) this.#total.walked += 1;
    for (const name of result.beyondBounds?.except ?? []) this.#unwalked.add(name);
    if (verdict.isRetraced) this.#total.retraced += 1;
    for (const note of [...fallbackNotes(result), ...partialOrderNotes(result)]) this.#notes.add(note);
    for (const item of omissionsOfResult(result)) this.#omissions.set(`${item.name} ${outcomeCell(item)}`, item);
    this.#conditional = [...new Set([...this.#conditional, ...conditionalClaims(verdict)])];
    if (result.disk?.isRestarted)
      this.#notes.add(`some family members started again: the checkpoint of each ${restartReason}`);
    const keptIn = result.disk?.keptFolder?.replace(/[\\/][^\\/]*$/, "");
    if (keptIn) this.#notes.add(`the earlier searches of family members are kept in \`${keptIn}\``);
    if (result.disk?.isCheckpointMissing) this.#withoutCheckpoint += 1;
    const bounds = boundTexts(job.model);
    this.#bounds = this.#first ? this.#bounds.filter((one) => bounds.includes(one)) : bounds;
    const limits = [...mainParameters(job, [], {}), ...environmentFacts(job.model)];
    this.#limits = this.#first ? this.#limits.filter((one) => limits.includes(one)) : limits;
    const varying = environmentFacts(job.model).filter((one) => !this.#limits.includes(one));
    if (varying.length > 0) this.#varyingLimits = [`for ${job.member.join(", ")}: ${varying.join(", ")}`];
    const kept = this.warnings.filter((one) => !needsEveryMember(one) || isAmong(one, warnings));
    const added = warnings.filter((one) => !this.#first || !(needsEveryMember(one) || isAmong(one, kept)));
    this.warnings = [...kept, ...added];
    this.#first ??= result;
  }

  end(seconds: number, limit: FamilySummary["limit"]): void {
    this.#total.seconds = seconds;
    if (this.#left === 0) return;
    this.limit = limit;
    this.warnings = this.warnings.filter((one) => !needsEveryMember(one));
  }

  get #left(): number {
    return this.#family.members.length - this.#rows.length;
  }

  get met(): Row["met"] {
    if (this.#rows.some(({ met }) => met === false)) return false;
    return this.#left > 0 || this.#rows.some(({ met }) => met !== true) ? "unchecked" : true;
  }

  get #expected(): string {
    return this.#first?.expectation?.outcomes.map(outcomeText).join(", ") ?? "holds";
  }

  get #leftText(): string {
    return `${plural(this.#left, "family member")}: ${this.limit ? limitTexts[this.limit] : "the run ended early"}`;
  }

  get #groups(): readonly (readonly [Row, ...Row[]])[] {
    const groups = new Map<string, [Row, ...Row[]]>();
    for (const row of this.#rows) {
      const key = `${row.met} ${row.found}`;
      if (groups.has(key)) groups.get(key)?.push(row);
      else groups.set(key, [row]);
    }
    return [...groups.values()];
  }

  /** The members by verdict, to print below the headline. */
  memberLines({ paint, width }: TextStyle): readonly string[] {
    const mark = (met: Row["met"]) => markOf(toneOfExpectation(met), paint);
    if (this.listsEach) {
      const column = Math.max(...this.#rows.map(({ found }) => displayWidth(found)));
      return this.#rows.map(
        ({ member, found, met }) =>
          `  ${mark(met)} ${pad(found, column)}  ${wrap(member, Math.max(20, width - column - 6)).join(`\n${" ".repeat(column + 6)}`)}`,
      );
    }
    return this.#groups.flatMap((rows) => {
      const [{ found, met }] = rows;
      const named = rows.slice(0, met === true ? 1 : listLimits.unexpected);
      return [
        `  ${mark(met)} ${found}: ${plural(rows.length, "member")}${named.length < rows.length ? ", such as" : ""}`,
        ...named.flatMap(({ member }) => wrap(member, width - 6, "  ").map((line) => `      ${line}`)),
      ];
    });
  }

  /** `checks` are those of the family, with its failing warnings. `again` repeats the first member that has failed. */
  summary(checks: readonly Checked[], wording: Pick<ResultWording, "verbose" | "again" | "afterPass">): VerdictSummary {
    const { states, cut, seconds, retraced, audited, walked } = this.#total;
    const { name, members } = this.#family;
    const isWhole = this.#left === 0;
    const isSearched = !this.#rows.every(({ found }) => found.startsWith("violates"));
    const untested = this.met === true && untestedText(checks);
    const isPass = this.met === true && this.#rows.every(({ found }) => found.startsWith("holds"));
    const failed = this.#rows.find(({ met }) => met === false);
    const started = `${plural(this.#withoutCheckpoint, "family member")} had no checkpoint to resume, and started from the beginning`;
    const statistics = [
      cut > 0 && cutText(cut),
      retraced > 0 && `${count(retraced)} refuted by another member's counterexample`,
      isSearched && collisionRiskText(this.#total),
      audited > 0 && `${plural(audited, "state")} audited`,
    ];
    return verdictSummary(checks, {
      headline: untested
        ? `${name} is not fully tested: ${untested}`
        : this.headline +
          (isPass ? `, ${holdsEverywhere([...this.#limits, ...this.#varyingLimits, ...this.#cutBy])}` : ""),
      ...(isPass && { strength: "every state" }),
      figures: [
        `${statesText(states, wording.verbose && this.hasRepresentatives)} in total`,
        duration(seconds),
        ...(wording.verbose ? statistics : []),
      ],
      checked: [
        isWhole &&
          propertiesFact(
            this.#held.filter((one) => !untestedProperties(this.#untested).includes(one)),
            wording,
          ),
        ...(isPass ? this.#conditional : []),
        isPass && checksProperty("deadlock", this.#first!.job) && "no deadlock",
        ...this.#notes,
        this.#withoutCheckpoint > 0 && started,
      ],
      within: [this.#limits.join(", "), ...this.#varyingLimits],
      sampled: [
        walked > 0 &&
          `random walks beyond the bounds of ${count(walked)} of ${plural(members.length, "member")}: no violation`,
      ],
      leftOut: [
        !isWhole && this.#leftText,
        this.#first &&
          this.#first.job.member.length < this.#family.configuration.family!.binders.length &&
          "the other members: excluded by `--set`",
        isSearched && stepsBeyondFact([...this.#cutBy]),
        notWalkedFact([...this.#unwalked], wording),
        isSearched && notableRiskText(this.#total),
        ...omissionFacts(checks, wording),
      ],
      cause: failed && `${failed.found} for ${failed.member}`,
      next: allHold(checks) ? wording.afterPass : [],
      again: failed && wording.again,
    });
  }

  get family(): Family {
    return this.#family;
  }

  get rows(): readonly Row[] {
    return this.#rows;
  }

  /** The bounds that all members have, if all were checked. */
  get bounds(): readonly string[] {
    return this.#left === 0 ? this.#bounds : [];
  }

  get headline(): string {
    const { name, members } = this.#family;
    const all = plural(members.length, "family member");
    if (this.met === true) return `${name} ${this.#expected} for ${members.length > 1 ? "all" : "its"} ${all}`;
    const others = this.#rows.filter(({ met }) => met === this.met).length;
    return this.met === false
      ? `${name}: \`${this.#expected}\` is false for ${count(others)} of ${all}`
      : `${name} is inconclusive for ${count(others + this.#left)} of ${all}`;
  }

  /** Builds an item of `families` in the JSON document. The members themselves are listed in `results`. */
  json(warnings: readonly Warning[]): object {
    const { path, configuration, members } = this.#family;
    const { source, start } = configuration.span;
    return {
      file: path,
      model: this.#first?.job.model.name,
      config: configuration.name,
      source: `${source.path}:${positionAt(source, start).line}`,
      members: members.length,
      checked: this.#rows.length,
      met: this.met,
      limit: this.limit,
      verdicts: this.#groups.map((rows) => ({ found: rows[0].found, met: rows[0].met, members: rows.length })),
      warnings: openWarnings(warnings).map(jsonWarning),
    };
  }

  /** The checks that belong to the family as a whole. */
  checks(): readonly Checked[] {
    const { name: suite, path: file, configuration } = this.#family;
    const omitted = [...this.#omissions.values()];
    if (this.#left === 0)
      return [
        ...omitted,
        ...untestedChecks(this.#first!.job, this.#untested),
        ...omissionsOfUnused({ job: this.#first!.job, warnings: this.warnings, ...this.#untested }),
      ];
    const cause = this.limit === "interrupted" ? "interrupt" : undefined;
    const place = configuration.span;
    return [
      { suite, file, name: "remaining members", place, verdict: "undecided", reason: this.#leftText, cause },
      ...omitted,
    ];
  }
}
