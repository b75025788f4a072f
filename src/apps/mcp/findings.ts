/** Converts the results of a command to the fields of a tool answer. */

import { type Finding, fullNetworkHint, fullNetworkOf } from "../../checker/counterexample/index.ts";
import type { ReplayedJob } from "../../checker/driver/index.ts";
import type { DivergenceExplanation } from "../../conformance/compare/index.ts";
import type { SystemOutcome } from "../../conformance/system/index.ts";
import type { Model } from "../../language/ir/index.ts";
import {
  type ComparisonResult,
  extentOf,
  failureTitle,
  firstUndecidedReason,
  reportedKind,
  runName,
  simulatedChecks,
  sizeText,
  validatedRuns,
} from "../../output/report/conformance/index.ts";
import { type Exploration, explorationContent, exploredTrace } from "../../output/report/explore/index.ts";
import {
  allHold,
  checkItems,
  compactBoundsText,
  growthFields,
  isProblem,
  jsonDiagnostic,
  plural,
  quorumFields,
  resultVerdict,
  uncheckedItems,
  verdictTone,
  warningsField,
} from "../../output/report/index.ts";
import type { MutationResult } from "../../output/report/mutation/index.ts";
import { historyVerdict, verdictName } from "../../output/report/traces/histories/history-outcome.ts";
import { keysVerdict, logsName, logVerdict } from "../../output/report/traces/index.ts";
import type { CommandEvent, ProofEvent } from "../../runs/listener.ts";
import { answerLocation, fitsWhole, type ToolAnswer } from "./answer.ts";
import { suspectsOf } from "./repair/index.ts";

/**
 * `next` is the advice to give if this part is the first failure. If `verdict` is `holds` or `inconclusive`, the advice
 * applies only if the whole call has that verdict.
 */
export type AnswerPart = Partial<ToolAnswer> & {
  /** Whether `next` asks for more work, although the check passes. */
  readonly needsReview?: boolean;
};

const adviceFor = {
  violated:
    "Find the first step in `report` that the real system would not take, and fix its guard or statement (see `places`). Do not weaken the property.",
  unreached:
    "No state satisfies the `reachable`. Look for a guard that is too strict (see `places`), a missing statement, or a bound that is too low.",
  deadlock:
    "`places` shows what blocks each action. Fix that, or the step that should have enabled an action. Add `terminal when` only if the system is meant to stop there.",
  liveness:
    "First fix what blocks the fair actions (see `blocked` in `report`, and `places`). A `fair` line is an assumption that the real system would have to provide: never add one for an optional step, and report any that you add.",
  impossible: "No fair behaviour satisfies the `possible`. Look for a guard that is too strict (see `places`).",
  error:
    "Guard the failing expression (see `places`), or widen its type. Use `bound` to limit values that grow without bound.",
};

/** The server writes no files, so the agent gets the text to save. */
function savingOf({ file, nextOptions, summary }: ProofEvent): { readonly fields?: object; readonly advice: string } {
  if (!file) return { advice: "" };
  const { path, text, isComplete, change } = file;
  const nextCall = { path, ...nextOptions };
  const round =
    summary.verdict === "proved"
      ? "To prove the other claims of `file`, call `prove` with `nextCall`."
      : "Add your lemmas to `file`, and call `prove` with `nextCall`.";
  if (!isComplete && change === "none") return { fields: { file: path, nextCall }, advice: ` ${round}` };
  if (!fitsWhole(text))
    return {
      advice: " The proof is too long for an answer; to keep it, run `lockstep prove` with `--save` in a shell.",
    };
  return isComplete
    ? { fields: { file: path, variant: text }, advice: " To keep the proof, write `variant` to `file`." }
    : {
        fields: { file: path, partial: text, nextCall },
        advice: ` With the model saved, write \`partial\` to \`file\`. ${round}`,
      };
}

const adviceOnProof = {
  proved: "The proof covers only what `within` states; include that when you report it.",
  violated:
    "The trace in `report` is a real run. Fix the model, or the lemma if a lemma is false. Do not weaken a property.",
  error: "The trace in `report` is a real run. Guard the failing expression, widen its type, or add an `assume`.",
  "not proved":
    "The claims in `checks` are not proved, but may be true. Follow the hints in `report`: usually, add a `lemma` that excludes the state shown, or `decreases` if a rank is `missing`. If the time limit was reached, call again with a higher `maxTime`; finished queries are cached.",
};

const expectedViolation: AnswerPart = {
  verdict: "holds",
  next: "The file expects a violation, and it was found, so the model does not hold there. Report that, with the bounds and notes in `report`.",
};

const afterReplay = "A replay tries only the saved steps. Call `check` without `replay` to rule out other violations.";

function partOfReplay({ job, origin, result, outcome, answer }: ReplayedJob): AnswerPart {
  const span = result.kind === "impossible" ? result.span : undefined;
  const part = (verdict: ToolAnswer["verdict"], next: string): AnswerPart => ({
    verdict,
    results: [{ name: job.name, verdict, why: answer }],
    places: span ? [answerLocation({ role: "stops the trace", span })] : [],
    next,
  });
  switch (outcome.kind) {
    case "violated": {
      const { finding } = outcome;
      const isError = finding.kind === "error" && finding.failure.kind !== "assertion";
      return part(
        finding.kind === "deadlock" ? "deadlock" : isError ? "error" : "violated",
        adviceOn(finding, job.model),
      );
    }
    case "missed":
      return part(
        "unexpected",
        "The trace no longer shows what the file expects. If that is a fix, change the `expect` clause.",
      );
    case "undecided":
      return part("inconclusive", "The replay decides nothing (see `report`). Call `check` without `replay`.");
    case "passed": {
      const isExpected = result.kind === "confirmed" && origin.kind !== "witness";
      const results = [{ name: job.name, verdict: "violated", asExpected: true, why: answer }];
      return { ...part("holds", afterReplay), needsReview: true, ...(isExpected && { ...expectedViolation, results }) };
    }
  }
}

function adviceOn(finding: Finding, model: Model): string {
  if (finding.kind === "error" && finding.failure.kind === "assertion") return adviceFor.violated;
  const network = finding.kind === "error" && fullNetworkOf(finding.failure, model);
  if (!network) return adviceFor[finding.kind];
  return `The network is full. Unless a bug makes messages pile up (see \`report\`), ${fullNetworkHint(network)}.`;
}

const adviceOnGrowth =
  "No violation was found, but not every size in `growth` is decided. Report which passed. For an `error`, call again with its `set` and without `grow`. For the `unfinished` ones, raise `maxTime` or grow fewer sizes.";

const adviceOnSurvivors =
  "No property notices the edits in `report`. For each that would be a bug in the real system, add a property that forbids it, and call again. Leave harmless ones, and never remove a rule because its edit survives.";

function partOfMutation({ edits, limit }: MutationResult): AnswerPart {
  if (limit)
    return {
      verdict: "inconclusive",
      next: `The check passes, but the mutation needs a higher \`maxTime\` to finish. ${adviceOnSurvivors}`,
    };
  const hasSurvivors = edits.some(
    ({ verdict, accepted, effect }) => verdict === "survived" && !accepted && effect !== "fewer-steps",
  );
  return hasSurvivors
    ? {
        verdict: "holds",
        needsReview: true,
        next: `${adviceOnSurvivors} Report the verdict with the bounds in \`within\`.`,
      }
    : {};
}

const differencesOf = (account: DivergenceExplanation | undefined) =>
  account?.differences.map(({ what, code, model }) => ({ field: what, code, model }));

export function answerPartOf(event: CommandEvent): AnswerPart {
  switch (event.kind) {
    case "conclusion":
      return {
        checks: checkItems(event.conclusion.checks.filter((check) => isProblem(check) && check.verdict !== "error")),
        notChecked: verdictTone(event.conclusion.checks) === "bad" ? [] : uncheckedItems(event.conclusion.checks),
        ...warningsField(event.conclusion.warnings ?? []),
      };
    case "family":
    case "scenario":
      return {};
    case "replay":
      return partOfReplay(event.replayed);
    case "mutation":
      return partOfMutation(event.result);
    case "errors":
      return { diagnostics: event.diagnostics.map(jsonDiagnostic) };
    case "model": {
      const { job, verdict, expectation, simulation, runs } = event.result;
      const {
        findings: [finding],
        statistics,
        limit,
      } = verdict;
      const isFine = allHold(event.checks);
      const passFields = finding ? expectedViolation : {};
      // The report already summarizes the members of a family.
      if (isFine && job.member.length > 0) return passFields;
      const others = job.otherConfigurations.map(({ name }) => name);
      const result = {
        name: job.name,
        verdict: resultVerdict(verdict, event.checks),
        property: finding && "property" in finding ? finding.property?.name : undefined,
        within: compactBoundsText(job.model, statistics) || "the sizes in the model",
        only: job.wanted,
        cutBy:
          finding || !statistics.cutBy?.length
            ? undefined
            : statistics.cutBy.map(({ bound, steps }) => ({ bound, steps })),
        fullNetworks:
          finding || !statistics.fullNetworks?.length
            ? undefined
            : statistics.fullNetworks.map(({ bound, overflow }) => ({ bound, overflow })),
        otherConfigurations: finding || others.length === 0 ? undefined : others,
        proofsNotRun: job.proofsNotRun,
        cannotFail: event.result.cannotFail,
        ...quorumFields(job.model),
        asExpected: expectation?.met,
        states: statistics.states,
        partialOrder: verdict.partialOrder,
        partialOrderUnused: verdict.partialOrderUnused,
        queue: statistics.queue,
        limit,
        ...growthFields(event.result),
      };
      const part = { results: [result] };
      if (isFine) return { ...part, ...passFields };
      if (result.verdict === "warning") return part;
      if (result.growth && result.verdict === "inconclusive")
        return { ...part, verdict: "inconclusive", next: adviceOnGrowth };
      if (simulation && !finding && !runs.some(({ failure }) => failure))
        return { ...part, verdict: "inconclusive", next: nothingFound };
      const places = suspectsOf(event.result).map(answerLocation);
      return { ...part, places, next: finding && adviceOn(finding, job.model) };
    }
    case "proof": {
      const { model, config, verdict, scope, claims, obstacles } = event.summary;
      const { fields, advice } = savingOf(event);
      const proved = claims.filter(({ status }) => status === "proved").map(({ name }) => name);
      const gaps = claims.flatMap(({ name, missing }) => (missing ? [[name, missing]] : []));
      const missing = gaps.length > 0 ? Object.fromEntries(gaps) : undefined;
      const caveat = verdict === "proved" && scope.caveat ? ` Also report that ${scope.caveat}.` : "";
      return {
        verdict: verdict === "proved" ? "holds" : verdict === "not proved" ? "inconclusive" : undefined,
        results: [{ name: model, config, verdict, proved, missing, obstacles, within: scope, ...fields }],
        next: `${adviceOnProof[verdict]}${caveat}${advice}`,
      };
    }
    case "code": {
      if (event.result.system) return systemPart(event.result, event.result.system);
      const { code, name, model, statistics, limit, explanation, search, design } = event.result;
      const kind = reportedKind(event.result);
      const bounds = compactBoundsText(model, statistics) || "the sizes in the model";
      const { repairs } = explanation ?? {};
      const { cutBy, fullNetworks, reachable } = extentOf([statistics]);
      return {
        results: [
          {
            name: `${code} against ${name}`,
            search: search?.name,
            verdict: kind === "error" ? "rejected" : kind,
            why: (explanation ?? design?.violation)?.title,
            within: bounds,
            pairs: statistics.pairs,
            neverTaken: search?.isOneOfSeveral ? undefined : explanation ? [] : statistics.never,
            cutBy: explanation ? undefined : cutBy.map(({ bound, steps }) => ({ bound, steps })),
            fullNetworks: explanation ? undefined : fullNetworks?.map(({ bound, overflow }) => ({ bound, overflow })),
            neverReached: search?.isOneOfSeveral || explanation ? undefined : reachable?.unreached,
            limit,
          },
        ],
        differences: differencesOf(explanation),
        places: event.divergenceContext?.places.map(answerLocation),
        next:
          kind === "error"
            ? fixProblem
            : repairs
              ? `If the model is right, ${repairs.code}. If the code is right, ${repairs.model}.`
              : explanation &&
                (explanation.rows.length > 0 ? "Fix the code at the last step of `report`." : startupAdvice),
      };
    }
    case "searches": {
      const { decisive, totals, extent, skipped, limit } = event.total;
      const kind = reportedKind(event.total);
      const result = {
        name: `${decisive.code} against ${decisive.model.name}, all searches`,
        verdict: kind === "error" ? "rejected" : kind,
        pairs: totals.pairs,
        neverTaken: kind === "violated" || kind === "error" ? [] : totals.never,
        neverReached: kind === "violated" || kind === "error" ? undefined : extent.reachable?.unreached,
        notRun: skipped.length > 0 ? skipped.map(({ name }) => name) : undefined,
        limit,
      };
      return { results: [result] };
    }
    case "runs": {
      const { code, from, result } = event.runs;
      const { failure, runs } = result;
      const others = result.sizes.filter((size) => size.runs > 0);
      const validated = validatedRuns(result);
      const verdict = !failure ? "inconclusive" : failure.violation.isUncheckable ? "rejected" : "violated";
      return {
        verdict,
        results: [
          {
            name: code,
            verdict,
            why: failure && failureTitle(failure),
            seed: failure?.seed,
            set: failure?.size?.set,
            within: [
              `${plural(runs, "seed")} from ${from}`,
              ...others.map((size) => `${size.runs} with ${sizeText(size)}`),
              ...(validated > 0 ? [`${validated} validated against the model`] : []),
            ].join("; "),
            limit: firstUndecidedReason(simulatedChecks(event.runs)),
          },
        ],
        differences: differencesOf(failure?.explanation.kind === "walk" ? failure.explanation.walk : undefined),
        next:
          verdict === "rejected"
            ? fixProblem
            : failure
              ? `Fix the code at the last step of \`report\`, and rerun ${runName(failure.seed, failure.size)}. The \`lockstep\` tool may find a shorter trace and suggest edits.`
              : nothingFound,
      };
    }
    case "exploration":
      return explorationPart(event.exploration);
    case "log": {
      const { conformance, path: file } = event;
      const {
        fitted,
        survey,
        rejection,
        path: { broken },
      } = conformance;
      const blocked = rejection?.prefixes[0]?.blocked ?? [];
      const verdict = logVerdict(event);
      return {
        results: [
          {
            name: `${file} against ${fitted.whole.name}`,
            verdict,
            property: broken?.property.name,
            within: `this log of ${plural(survey.events, "event")}`,
          },
        ],
        places: [
          ...(broken
            ? [
                { role: "violates the property", file, line: broken.place?.via?.item?.line },
                answerLocation({ role: "property", span: broken.property.span }),
              ]
            : []),
          ...blocked.flatMap(({ item, source, refusals }) => [
            { role: "not explained", file, line: item.line },
            ...refusals.map(({ span }) => answerLocation({ role: "blocking condition", span })),
            ...(source ? [answerLocation({ role: "the model's action", span: source })] : []),
          ]),
        ],
        next: verdict === "violated" || verdict === "rejected" ? fixLoggedCode : undefined,
      };
    }
    case "keys": {
      const { fitted, log, results } = event.conformance;
      const name = `${logsName(event.paths)} against ${fitted.whole.name}`;
      return {
        results: [{ name, verdict: keysVerdict(event), within: `this log of ${plural(log.events, "event")}` }],
        places: results.failures.flatMap(({ cause: { span }, example: { failure } }) => [
          { role: "not explained", file: failure.event.file.path, line: failure.event.line },
          ...(span ? [answerLocation({ role: "blocking condition", span })] : []),
        ]),
        next: results.failures.length > 0 ? fixLoggedCode : undefined,
      };
    }
    case "history": {
      const { path: file, object, events, result, limit } = event.explanation;
      const places = result.partitions.flatMap(({ violation, anomaly }) =>
        anomaly
          ? anomaly.transactions.map(({ name, operation, text }) => ({
              role: `${name} of ${anomaly.name}`,
              file,
              line: operation.lastLine ?? operation.firstLine,
              text,
            }))
          : violation
            ? {
                role: "cannot be linearized",
                file,
                line: violation.operation.lastLine ?? violation.operation.firstLine,
                text: violation.text,
              }
            : [],
      );
      return {
        results: [
          {
            name: `${file} as ${object}`,
            verdict: verdictName(historyVerdict(event.explanation), event.explanation),
            within: `this history of ${plural(events, "event")}`,
            limit,
          },
        ],
        places,
        next:
          places.length > 0
            ? "Check that `object` and `initial` are correct, then investigate why the system gave this response (see `places`)."
            : undefined,
      };
    }
  }
}

const fixProblem = "Fix the problem shown in `report` and call again.";

function systemPart(result: ComparisonResult, { coverage, failure }: SystemOutcome): AnswerPart {
  const { code, name, model, statistics, limit, search, design } = result;
  const kind = reportedKind(result);
  const isSample = kind === "holds" && coverage.method === "walks";
  const verdict = isSample ? "inconclusive" : kind;
  const within = compactBoundsText(model, statistics) || "the sizes in the model";
  const why = (failure?.explanation ?? design?.violation)?.title;
  const results = [{ name: `${code} against ${name}`, search: search?.name, verdict, why, within, coverage, limit }];
  if (!failure) return isSample ? { verdict, results, next: nothingFound } : { results };
  return {
    results,
    differences: differencesOf(failure.explanation),
    places: failure.span ? [answerLocation({ role: "the model's rule", span: failure.span })] : [],
    next: [
      failure.rule === "rejected-code" && failure.isRace
        ? "The calls with bars in `report` ran at the same time. Make them atomic in the system. If they need not be, list only the other actions in `overlap`. Timings are sampled, so one pass does not confirm a fix."
        : failure.rule === "rejected-code"
          ? "Fix the system, or its handler or `shows`, so that the calls in `report` give the model's result. An earlier call may have changed an uncompared variable."
          : "The model itself fails (see `places`). Fix it, and call `check` with the same parameters.",
      ...failure.optOuts.map((text) => `Only ${text}.`),
    ].join(" "),
  };
}

function explorationPart(exploration: Exploration): AnswerPart {
  const { name, outcome, showPath, failing = [] } = exploration;
  const trace = exploredTrace(outcome, showPath);
  const isSample = outcome.verdict === "holds" && outcome.mode === "random";
  const verdict = isSample ? "inconclusive" : outcome.verdict === "error" ? "rejected" : outcome.verdict;
  const result = {
    name,
    verdict: verdict === "holds" && failing.length > 0 ? "inconclusive" : verdict,
    why: trace?.title,
    seed: outcome.verdict === "violated" ? outcome.counterexample.seed : undefined,
    within: explorationContent(exploration).bounds,
    assumes: outcome.assumptions,
    states: outcome.statistics.states,
    limit: outcome.verdict === "inconclusive" ? outcome.reason : undefined,
  };
  const advice = {
    holds: undefined,
    violated:
      "Find the first step in `report` that the code does not handle correctly, and fix it. Do not weaken the condition or remove a fault.",
    rejected: fixProblem,
    inconclusive:
      "No violation was found, which proves nothing. Explore fewer nodes or faults without `seeds`, or raise the limit named in `report`.",
  };
  const source = trace?.source;
  return {
    verdict: verdict === "holds" ? undefined : verdict,
    results: [result],
    places: source ? [{ role: "throws", file: showPath(source.file), line: source.line }] : [],
    next: advice[verdict],
  };
}

const nothingFound =
  "No violation was found, which proves nothing. Try another `seed` or more `runs`, and call `check` or `lockstep` with small parameters.";

const startupAdvice =
  'The failure is at startup. Fix `recover`, or how `step` handles the input { type: "start" } (return undefined to ignore it).';

const fixLoggedCode =
  "Fix the code that wrote this log line (see `places`), or the model if the code is right. `report` shows how they differ.";
