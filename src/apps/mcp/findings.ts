/** Converts the results of a command to the fields of a tool answer. */

import { type Finding, fullNetworkHint, fullNetworkOf } from "../../checker/counterexample/index.ts";
import type { ReplayedJob } from "../../checker/driver/index.ts";
import type { DivergenceExplanation } from "../../conformance/compare/index.ts";
import type { SystemOutcome } from "../../conformance/system/index.ts";
import type { Model } from "../../language/ir/index.ts";
import {
  type ComparisonRecord,
  comparisonRecord,
  firstUndecidedReason,
  runName,
  runsRecord,
  type SearchExtent,
  searchAlone,
  simulatedChecks,
} from "../../output/report/conformance/index.ts";
import { type Exploration, explorationRecord, exploredTrace } from "../../output/report/explore/index.ts";
import {
  allHold,
  checkFields,
  checkItems,
  checksOfReplay,
  isProblem,
  jsonDiagnostic,
  plural,
  type ResultRecord,
  resultRecord,
  summarizeReplay,
  verdictTone,
  warningsField,
} from "../../output/report/index.ts";
import type { MutationResult } from "../../output/report/mutation/index.ts";
import { historyRecord, type LogRecord, logSummary, logsName } from "../../output/report/traces/index.ts";
import type { CodeResultEvent, CommandEvent, ModelResultEvent, ProofEvent } from "../../runs/listener.ts";
import { answerLocation, fitsWhole, type ToolAnswer } from "./answer.ts";
import { suspectsOf } from "./repair/index.ts";

/**
 * `next` is the advice to give if this part is the first failure. If `verdict` is `holds` or `inconclusive`, the advice
 * applies only if the whole call has that verdict.
 */
export type AnswerPart = Partial<Omit<ToolAnswer, "results">> & {
  readonly results?: readonly AnswerResult[];
  /** Whether `next` asks for more work, although the check passes. */
  readonly needsReview?: boolean;
};

/** An entry of `results`. The answer does not have its `summary`. */
export type AnswerResult = ResultRecord & { readonly name: string };

/** Selects the fields of a result that an agent needs. `more` has those that only an answer has. */
function entryOf<Result extends ResultRecord>(
  name: string,
  record: Result,
  fields: readonly (keyof Result)[],
  more: object = {},
): AnswerResult {
  const { verdict, summary } = record;
  const within = ("within" in record ? record.within : summary.within.join(", ")) || "the sizes in the model";
  return {
    ...{ name, verdict, strength: summary.strength, why: summary.cause, within, summary },
    ...Object.fromEntries(fields.map((field) => [field, record[field]])),
    ...more,
  };
}

/** A sample passes, but an agent must not report more than that. */
const afterSample = (next: string): AnswerPart => ({ verdict: "holds", needsReview: true, next });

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
function savingOf({ file, nextOptions, record }: ProofEvent): { readonly fields?: object; readonly advice: string } {
  if (!file) return { advice: "" };
  const { path, text, isComplete, change } = file;
  const nextCall = { path, ...nextOptions };
  const round =
    record.verdict === "proved"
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

function partOfReplay(file: string, replayed: ReplayedJob): AnswerPart {
  const { job, origin, result, outcome, answer } = replayed;
  const summary = summarizeReplay(file, replayed, checksOfReplay(file, replayed), {});
  const span = result.kind === "impossible" ? result.span : undefined;
  const part = (verdict: NonNullable<ToolAnswer["verdict"]>, next: string, more = {}): AnswerPart => ({
    verdict,
    results: [{ name: job.name, verdict, summary, ...{ why: answer, ...more } }],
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
      const passed = part("holds", afterReplay, isExpected ? { search: "violated", asExpected: true } : {});
      return { ...passed, needsReview: true, ...(isExpected && expectedViolation) };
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
        notChecked:
          verdictTone(event.conclusion.checks) === "bad" ? [] : checkFields(event.conclusion.checks).notChecked,
        ...warningsField(event.conclusion.warnings ?? []),
      };
    case "family":
    case "scenario":
      return {};
    case "replay":
      return partOfReplay(event.file, event.replayed);
    case "mutation":
      return partOfMutation(event.result);
    case "errors":
      return { diagnostics: event.diagnostics.map(jsonDiagnostic) };
    case "model":
      return modelPart(event);
    case "proof": {
      const { record } = event;
      const { model, verdict, scope, claims } = record;
      const { fields, advice } = savingOf(event);
      const proved = claims.filter(({ status }) => status === "proved").map(({ name }) => name);
      const gaps = claims.flatMap(({ name, missing }) => (missing ? [[name, missing]] : []));
      const missing = gaps.length > 0 ? Object.fromEntries(gaps) : undefined;
      const caveat = verdict === "proved" && scope.caveat ? ` Also report that ${scope.caveat}.` : "";
      return {
        verdict: verdict === "proved" ? "holds" : verdict === "not proved" ? "inconclusive" : undefined,
        results: [entryOf(model, record, ["config", "obstacles"], { proved, missing, within: scope, ...fields })],
        next: `${adviceOnProof[verdict]}${caveat}${advice}`,
      };
    }
    case "code":
      return searchPart(event);
    case "searches": {
      const { decisive, skipped } = event.total;
      const record = comparisonRecord(event.total);
      const more = { ...unusedFields(record), within: undefined, notRun: skipped.map(({ name }) => name) };
      return {
        results: [entryOf(`${decisive.code} against ${record.model}, all searches`, record, ["pairs", "limit"], more)],
      };
    }
    case "runs": {
      const record = runsRecord(event.runs);
      const { violation, summary, verdict } = record;
      const { failure } = event.runs.result;
      const within = [...summary.within, ...summary.sampled].join("; ");
      const more = { why: violation?.title, seed: violation?.seed, set: failure?.size?.set, within };
      const results = [
        entryOf(record.code, record, [], { ...more, limit: firstUndecidedReason(simulatedChecks(event.runs)) }),
      ];
      if (!failure)
        return { results, ...afterSample(nothingFound), ...(verdict !== "holds" && { verdict: "inconclusive" }) };
      return {
        results,
        differences: differencesOf(failure.explanation.kind === "walk" ? failure.explanation.walk : undefined),
        next:
          verdict === "error"
            ? fixProblem
            : `Fix the code at the last step of \`report\`, and rerun ${runName(failure.seed, failure.size)}. The \`lockstep\` tool may find a shorter trace and suggest edits.`,
      };
    }
    case "exploration":
      return explorationPart(event.exploration);
    case "log": {
      const { conformance, path: file } = event;
      const {
        rejection,
        path: { broken },
      } = conformance;
      const blocked = rejection?.prefixes[0]?.blocked ?? [];
      const record = logSummary(event).record();
      const { verdict } = record;
      return {
        results: [logEntry(file, record)],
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
      const { results } = event.conformance;
      return {
        results: [logEntry(logsName(event.paths), logSummary(event).record())],
        places: results.failures.flatMap(({ cause: { span }, example: { failure } }) => [
          { role: "not explained", file: failure.event.file.path, line: failure.event.line },
          ...(span ? [answerLocation({ role: "blocking condition", span })] : []),
        ]),
        next: results.failures.length > 0 ? fixLoggedCode : undefined,
      };
    }
    case "history": {
      const { path: file, object, events, result } = event.explanation;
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
          entryOf(`${file} as ${object}`, historyRecord(event.explanation), ["limit"], {
            within: `this history of ${plural(events, "event")}`,
          }),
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

const logEntry = (logs: string, record: LogRecord): AnswerResult =>
  entryOf(`${logs} against ${record.model}`, record, ["property"], {
    within: `this log of ${plural(record.events, "event")}`,
  });

type Cuts = Pick<SearchExtent, "fullNetworks"> & Partial<Pick<SearchExtent, "cutBy">>;

const cutFields = ({ cutBy, fullNetworks }: Cuts): object => ({
  cutBy: cutBy?.map(({ bound, steps }) => ({ bound, steps })),
  fullNetworks: fullNetworks?.map(({ bound, overflow }) => ({ bound, overflow })),
});

const unusedFields = ({
  verdict,
  never,
  reachable,
}: Pick<ComparisonRecord, "verdict" | "never"> & Pick<SearchExtent, "reachable">): object =>
  verdict === "violated" || verdict === "error" ? {} : { neverTaken: never, neverReached: reachable?.unreached };

function modelPart({ result, checks }: ModelResultEvent): AnswerPart {
  const { job, simulation, runs, growth } = result;
  const [finding] = result.verdict.findings;
  const isFine = allHold(checks);
  const passFields = finding ? expectedViolation : {};
  // The report already summarizes the members of a family.
  if (isFine && job.member.length > 0) return passFields;
  const record = resultRecord(result, { checks, warnings: [], failing: [] });
  const entry = entryOf(
    job.name,
    record,
    [
      ...([
        "property",
        "proofsNotRun",
        "cannotFail",
        "vacuous",
        "inferredQuorums",
        "states",
        "queue",
        "limit",
      ] as const),
      ...(["partialOrder", "partialOrderUnused", "growth", "beyondBounds"] as const),
      finding ? "search" : "otherConfigurations",
    ],
    { only: job.wanted, asExpected: result.expectation?.met, ...(!finding && cutFields(record)) },
  );
  const part = { results: [entry] };
  if (isFine) return { ...part, ...passFields };
  if (record.verdict === "warning") return part;
  if (growth && record.verdict === "inconclusive") return { ...part, verdict: "inconclusive", next: adviceOnGrowth };
  if (simulation && !finding && !runs.some(({ failure }) => failure))
    return { ...part, verdict: "inconclusive", next: nothingFound };
  return { ...part, places: suspectsOf(result).map(answerLocation), next: finding && adviceOn(finding, job.model) };
}

function searchPart({ result, divergenceContext }: CodeResultEvent): AnswerPart {
  const { code, name, explanation, search, design, system } = result;
  const record = comparisonRecord(searchAlone(result));
  const more = { search: search?.name, why: (explanation ?? design?.violation)?.title };
  const entry = (fields: readonly (keyof ComparisonRecord)[], own: object) =>
    entryOf(`${code} against ${name}`, record, fields, { ...more, ...own });
  if (system) return systemPart([entry(["limit"], { coverage: system.coverage })], system);
  const { repairs } = explanation ?? {};
  const extent = { ...(!explanation && cutFields(record)), ...(!search?.isOneOfSeveral && unusedFields(record)) };
  return {
    results: [entry(["pairs", "limit"], extent)],
    differences: differencesOf(explanation),
    places: divergenceContext?.places.map(answerLocation),
    next:
      record.verdict === "error"
        ? fixProblem
        : repairs
          ? `If the model is right, ${repairs.code}. If the code is right, ${repairs.model}.`
          : explanation && (explanation.rows.length > 0 ? "Fix the code at the last step of `report`." : startupAdvice),
  };
}

function systemPart(results: readonly AnswerResult[], { coverage, failure }: SystemOutcome): AnswerPart {
  const isSample = results[0]!.verdict === "holds" && coverage.method === "walks";
  if (!failure) return { results, ...(isSample && afterSample(nothingFound)) };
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
  const { name, outcome, showPath } = exploration;
  const trace = exploredTrace(outcome, showPath);
  const entry = entryOf(name, explorationRecord(exploration), [], {
    why: trace?.title,
    seed: outcome.verdict === "violated" ? outcome.counterexample.seed : undefined,
    assumes: outcome.assumptions,
    states: outcome.statistics.states,
    limit: outcome.verdict === "inconclusive" ? outcome.reason : undefined,
  });
  const unproved =
    "No violation was found, which proves nothing. Explore fewer nodes or faults without `seeds`, or raise the limit named in `report`.";
  const parts: Readonly<Record<typeof outcome.verdict, AnswerPart>> = {
    holds: outcome.mode === "random" ? afterSample(unproved) : {},
    violated: {
      verdict: "violated",
      next: "Find the first step in `report` that the code does not handle correctly, and fix it. Do not weaken the condition or remove a fault.",
    },
    error: { verdict: "rejected", next: fixProblem },
    inconclusive: { verdict: "inconclusive", next: unproved },
  };
  const source = trace?.source;
  const places = source ? [{ role: "throws", file: showPath(source.file), line: source.line }] : [];
  return { ...parts[outcome.verdict], results: [entry], places };
}

const nothingFound =
  "No violation was found, which proves nothing. Try another `seed` or more `runs`, and call `check` or `lockstep` with small parameters.";

const startupAdvice =
  'The failure is at startup. Fix `recover`, or how `step` handles the input { type: "start" } (return undefined to ignore it).';

const fixLoggedCode =
  "Fix the code that wrote this log line (see `places`), or the model if the code is right. `report` shows how they differ.";
