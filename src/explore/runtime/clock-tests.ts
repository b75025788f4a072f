/**
 * Finds a step in which the user's code tests the time twice, as `cache.has(key)` and `cache.get(key)` do. The clock stands
 * still within a step, so both tests agree, which they need not in production. Timestamps and durations do not count.
 */
import { readFileSync } from "node:fs";
import { cached } from "../../base/support/index.ts";
import { type CallSite, fileOf } from "../../instrumentation/interception/index.ts";
import { parseFile, type Syntax, type TimeUse, timeUseIn } from "../../instrumentation/javascript/index.ts";
import { callerSite, currentFrames, isProgramFile, isUserFile } from "./errors/source-lines.ts";
import { attempt, outsideActivity } from "./step/activity.ts";

/** The stack of one reading of the clock, without the frames of Node and Lockstep. */
type Reading = readonly NodeJS.CallSite[];

/** Each reading costs a stack trace, so only this many of one step are examined. */
const maxReadings = 200;

const positionOf = (frame: NodeJS.CallSite): string =>
  `${fileOf(frame)}:${frame.getLineNumber()}:${frame.getColumnNumber()}`;
const isUsers = (frame: NodeJS.CallSite): boolean => isUserFile(fileOf(frame));
const pathOf = (reading: Reading): string => reading.filter(isUsers).map(positionOf).join();

export class ClockTests {
  /** For each file, the first line at which a step has tested the time again. */
  readonly repeated = new Map<string | undefined, { readonly node: string; readonly site: CallSite }>();
  readonly #countsEveryReading: boolean;
  readonly #files = new Map<string, Syntax | false>();
  readonly #uses = new Map<string, TimeUse>();

  /** A search of the clock's jumps counts every reading, also those of loggers and drivers. */
  constructor(countsEveryReading: boolean) {
    this.#countsEveryReading = countsEveryReading;
  }

  /** Returns the function to call for each reading of one step. */
  watch(node: string): () => void {
    const readings: Reading[] = [];
    const note = (): void => {
      const reading = currentFrames().filter((frame) => !frame.isAsync() && isProgramFile(fileOf(frame)));
      if (readings.some((earlier) => this.#countsEveryReading || this.#repeats(earlier, reading))) {
        const site = callerSite(reading);
        if (!this.repeated.has(site.file)) this.repeated.set(site.file, { node, site });
      }
      if (reading.some(isUsers) || this.#countsEveryReading) readings.push(reading);
    };
    let count = 0;
    return () =>
      void (++count <= maxReadings && (this.#countsEveryReading || this.repeated.size === 0) && outsideActivity(note));
  }

  /** A package's text is not analysed. It tests the time again if another call of the user's reaches the same reading. */
  #repeats(earlier: Reading, later: Reading): boolean {
    if (!later.some(isUsers) || !this.#isTested(earlier) || pathOf(earlier) === pathOf(later)) return false;
    return this.#isTested(later) || (!isUsers(later[0]!) && positionOf(later[0]!) === positionOf(earlier[0]!));
  }

  #isTested(reading: Reading): boolean {
    for (const [at, frame] of reading.entries()) {
      if (!isUsers(frame)) continue;
      const use = cached(this.#uses, positionOf(frame), () => this.#useAt(frame, reading[at - 1]));
      if (use !== "returned") return use === "tested";
    }
    return false;
  }

  #useAt(frame: NodeJS.CallSite, called: NodeJS.CallSite | undefined): TimeUse {
    const { file = "", line = 0 } = callerSite([frame]);
    const syntax = cached(this.#files, file, () => {
      const parsed = attempt(() => parseFile(readFileSync(file, "utf8"), file));
      return (parsed.ok && parsed.value) || false;
    });
    const name = called && (called.getFunctionName() ?? "").split(".").at(-1);
    return syntax ? timeUseIn(syntax, line, name) : "other";
  }
}
