/** The results of one command, kept to be drawn at its end. */
import { classify } from "../../language/index.ts";
import * as ofCode from "../../view/conform/index.ts";
import {
  type Coloured,
  type LiveResult,
  liveFamily,
  liveReplay,
  liveResult,
  mermaid,
  playScenario,
  type ResultData,
  standalone,
} from "../../view/run/index.ts";
import type { Host } from "../host/host.ts";
import { pageAlone } from "../host/page-files.ts";

const view = { ...ofCode, liveFamily, liveReplay, liveResult, playScenario };
const ranks = { bad: 0, open: 1, good: 2 } as const;

/** The page has no parser. */
const coloursOf = (text: string): Coloured[] =>
  classify(text).flatMap(({ start, end, kind }): Coloured[] => {
    const colour = kind === "doc" ? "comment" : kind;
    return colour === "keyword" || colour === "comment" ? [[start, end, colour]] : [];
  });

export class Gallery {
  /** How much of a log has to be remembered. */
  readonly moves = ofCode.shownMoves;
  /** What is wrong comes first. */
  readonly #results: LiveResult[] = [];

  get isEmpty(): boolean {
    return this.#results.length === 0;
  }

  /** `make` is given the functions that it needs, so that no command has to load them. */
  add(make: (makers: typeof view) => LiveResult | ResultData): void {
    const made = make(view);
    this.#results.push("data" in made ? made : { data: made, runs: [], files: {} });
    this.#results.sort((a, b) => ranks[a.data.tone] - ranks[b.data.tone]);
  }

  /** Of the first result. */
  diagram(): string {
    const { data } = this.#results[0]!;
    return mermaid(data.runs.find(({ tone }) => tone === data.tone) ?? data.runs[0], data);
  }

  page(host: Host): string {
    const data = standalone(this.#results);
    const colours = Object.fromEntries(Object.entries(data.files).map(([path, text]) => [path, coloursOf(text)]));
    return pageAlone(host, { ...data, colours });
  }
}
