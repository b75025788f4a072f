/** Collects the results of a command, to render them as HTML or Mermaid when it ends. */

import { disk, type Host } from "../../../host/host.ts";
import { pageAlone } from "../../../host/page-files.ts";
import type { JudgedWarnings } from "../../../output/report/index.ts";
import {
  comparisonData,
  historyData,
  keysData,
  logData,
  maxMovesShown,
  searchesData,
  simulatedData,
} from "../../../output/view/conform/index.ts";
import {
  type Coloured,
  executeScenario,
  type LiveResult,
  liveFamily,
  liveResult,
  liveSavedTrace,
  mermaid,
  type ResultData,
  standalone,
  withWarnings,
} from "../../../output/view/run/index.ts";
import { explorationPage } from "../../../runs/exploration-files.ts";
import type { CommandEvent } from "../../../runs/listener.ts";
import { maskFor, maskOfLogs, ownFields } from "../../../runs/masking.ts";
import { classify } from "../../lsp/language/index.ts";

/** The pages of code and logs replay a run to show its states, which are not masked yet. */
function resultOf(event: CommandEvent): LiveResult | ResultData | undefined {
  switch (event.kind) {
    case "model":
      return event.result.job.member.length > 0
        ? undefined
        : liveResult(event.result, { ...event.asked, checks: event.checks });
    case "family":
      return liveFamily(event.summary, event.member && liveResult(event.member.result, event.member.asked));
    case "replay":
      return liveSavedTrace(event.file, event.replayed);
    case "scenario":
      return executeScenario(event).live;
    case "code":
      return maskFor(event.result.model, event.result.code).data(comparisonData(event.result), ownFields);
    case "searches":
      return maskFor(event.total.decisive.model, event.total.decisive.code).data(searchesData(event.total), ownFields);
    case "runs":
      return maskFor(event.runs.model, event.runs.code).data(simulatedData(event.runs), ownFields);
    case "exploration":
      return explorationPage(event.exploration, disk);
    case "log":
      return maskOfLogs(event).data(logData(event), ownFields);
    case "keys":
      return maskOfLogs(event).data(keysData(event), ownFields);
    case "history":
      return historyData(event.explanation);
    case "mutation":
    case "proof":
    case "conclusion":
    case "errors":
      return undefined;
  }
}

const ranks = { bad: 0, open: 1, good: 2 } as const;
const failuresFirst = (a: LiveResult, b: LiveResult): number => ranks[a.data.tone] - ranks[b.data.tone];

/** Computes the syntax highlighting in advance, because the standalone HTML report has no parser. */
const coloursOf = (text: string): Coloured[] =>
  classify(text).flatMap(({ start, end, kind }): Coloured[] => {
    const colour = kind === "doc" ? "comment" : kind;
    return colour === "keyword" || colour === "comment" ? [[start, end, colour]] : [];
  });

export class ResultRenderer {
  readonly moves = maxMovesShown;
  /** Sorted with failures first. */
  readonly #results: LiveResult[] = [];

  get isEmpty(): boolean {
    return this.#results.length === 0;
  }

  readonly add = (event: CommandEvent): void => {
    const made = resultOf(event);
    if (!made) return;
    this.#results.push("data" in made ? made : { data: made, runs: [], files: {} });
    this.#results.sort(failuresFirst);
  };

  /** Returns the Mermaid diagram of the first result. */
  diagram(): string {
    const { data } = this.#results[0]!;
    return mermaid(data.runs.find(({ tone }) => tone === data.tone) ?? data.runs[0], data);
  }

  html(host: Host, { warnings = [], failing }: Partial<JudgedWarnings> = {}): string {
    const results = this.#results.map((live) => {
      const { name, path } = live.data;
      const own = warnings.filter(
        (one) => one.listedIn !== "configuration" || (one.suite === name && one.file === path),
      );
      return withWarnings(live, own, failing);
    });
    const data = standalone(results.sort(failuresFirst));
    const models = Object.entries(data.files).filter(([path]) => !/\.[cm]?[jt]sx?$/.test(path));
    const colours = Object.fromEntries(models.map(([path, text]) => [path, coloursOf(text)]));
    return pageAlone(host, { ...data, colours });
  }
}
