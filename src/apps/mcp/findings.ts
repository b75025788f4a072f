/** What a command has found, as the fields of an answer. */

import type { CommandNews } from "../../api/internal/listener.ts";
import { type Finding, fullNetworkHint, fullNetworkOf, verdictKind } from "../../checker/counterexample/index.ts";
import type { PartingAccount } from "../../conformance/lockstep/index.ts";
import type { Model } from "../../language/ir/index.ts";
import { historyVerdict } from "../../output/report/conform/history-outcome.ts";
import { failureTitle, firstOpenReason, logVerdict, simulatedChecks } from "../../output/report/conform/index.ts";
import { allHold, checkItems, isProblem, jsonDiagnostic, plural, within } from "../../output/report/index.ts";
import { answerPlace, type ToolAnswer } from "./answer.ts";
import { suspectsOf } from "./repair/index.ts";

/** `next`: what to do if this is what went wrong. */
export type AnswerPart = Partial<ToolAnswer>;

const adviceFor = {
  violated:
    "Find the first step in `report` that the real system would not take, and mend its guard or statement (`places`). Keep the property.",
  unreached:
    "No state is as the `reachable` says: look for a guard that is too strict (`places`), a missing statement, or a bound that is too low.",
  deadlock:
    "`places` has what blocks each action. Mend that, or the step that should have enabled one; only if stopping there is meant, add `terminal when`.",
  liveness:
    "If a step is enabled but never taken (`places`), add `fair weak` or `fair strong` for it; otherwise mend what blocks progress.",
  impossible: "No fair behaviour is as the `possible` says: look for a guard that is too strict (`places`).",
  error: "Guard what fails (`places`), or widen its type; `bound` cuts off what grows without end.",
};

function adviceOn(finding: Finding, model: Model): string {
  const network = finding.kind === "error" && fullNetworkOf(finding.failure, model);
  if (!network) return adviceFor[finding.kind];
  return `The network is full. Unless the messages pile up by mistake (\`report\`), ${fullNetworkHint(network)}.`;
}

const differencesOf = (account: PartingAccount | undefined) =>
  account?.differences.map(({ what, code, model }) => ({ field: what, code, model }));

export function answerPartOf(news: CommandNews): AnswerPart {
  switch (news.kind) {
    case "conclusion":
      return {
        checks: checkItems(news.conclusion.checks.filter((check) => isProblem(check) && check.verdict !== "error")),
      };
    case "family":
    case "replay":
    case "scenario":
      return {};
    case "diagnostics":
      return { [news.severity === "error" ? "diagnostics" : "warnings"]: news.diagnostics.map(jsonDiagnostic) };
    case "model": {
      const { job, verdict, warnings, expectation, simulation } = news.result;
      const {
        findings: [finding],
        statistics,
        limit,
      } = verdict;
      const isFine = allHold(news.checks);
      // The report sums up the members of a family.
      if (isFine && job.member.length > 0) return {};
      const result = {
        name: job.name,
        verdict: verdictKind(verdict),
        property: finding && "property" in finding ? finding.property?.name : undefined,
        within: within(job.model, statistics) || "the sizes in the model",
        only: job.wanted,
        asExpected: expectation?.met,
        states: statistics.states,
        limit,
      };
      const wrong = !isFine && {
        places: suspectsOf(news.result).map(answerPlace),
        next: finding ? adviceOn(finding, job.model) : simulation && nothingFound,
      };
      return { results: [result], warnings: warnings.map(jsonDiagnostic), ...wrong };
    }
    case "code": {
      const { code, name, kind, model, figures, limit, account } = news.result;
      const bounds = within(model, figures) || "the sizes in the model";
      const { repairs } = account ?? {};
      return {
        results: [
          {
            name: `${code} against ${name}`,
            verdict: kind,
            why: account?.title,
            within: bounds,
            pairs: figures.pairs,
            neverTaken: account ? [] : figures.never,
            limit,
          },
        ],
        differences: differencesOf(account),
        places: news.scene?.places.map(answerPlace),
        next: repairs
          ? `If the model is right, ${repairs.code}. If the code is, ${repairs.model}.`
          : account && (account.rows.length > 0 ? "Mend the code at the last step of `report`." : atStart),
      };
    }
    case "runs": {
      const {
        code,
        from,
        result: { failure, runs },
      } = news.runs;
      const verdict = failure ? "violated" : "inconclusive";
      return {
        verdict,
        results: [
          {
            name: code,
            verdict,
            why: failure && failureTitle(failure),
            seed: failure?.seed,
            within: `${plural(runs, "seed")} from ${from}`,
            limit: firstOpenReason(simulatedChecks(news.runs)),
          },
        ],
        differences: differencesOf(failure?.account.kind === "walk" ? failure.account.walk : undefined),
        next: failure
          ? `Mend the code at the last step of \`report\`, and repeat seed ${failure.seed}. \`lockstep\` may find a shorter way, and edits.`
          : nothingFound,
      };
    }
    case "log": {
      const { conformance, path: file } = news;
      const {
        fitted,
        survey,
        rejection,
        path: { broken },
      } = conformance;
      const blocked = rejection?.prefixes[0]?.blocked ?? [];
      const verdict = logVerdict(news);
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
                answerPlace({ role: "property", span: broken.property.span }),
              ]
            : []),
          ...blocked.flatMap(({ item, source, refusals }) => [
            { role: "not explained", file, line: item.line },
            ...refusals.map(({ span }) => answerPlace({ role: "forbids it", span })),
            ...(source ? [answerPlace({ role: "the model's action", span: source })] : []),
          ]),
        ],
        next:
          verdict === "violated" || verdict === "rejected"
            ? "Mend the code that wrote this line of the log (`places`), or the model if the code is right. `report` says how they differ."
            : undefined,
      };
    }
    case "history": {
      const { path: file, object, events, result, limit } = news.account;
      const places = result.partitions.flatMap(({ violation }) =>
        violation
          ? {
              role: "fits into no order",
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
            verdict: historyVerdict(news.account),
            within: `this history of ${plural(events, "event")}`,
            limit,
          },
        ],
        places,
        next:
          places.length > 0
            ? "Make sure that `object` and `initial` are right; then find out how the system came to answer so (`places`)."
            : undefined,
      };
    }
  }
}

const nothingFound =
  "Nothing bad was found, which proves nothing. Try another `seed` or more `runs`, and call `check` or `lockstep` with small sizes.";

const atStart =
  'It goes wrong at the start: mend `recover`, or what `step` does with the input { type: "start" } (undefined ignores it).';
