/** The form in which the events of a service's log are kept. */

import type { EventContent, ValidEvent } from "./event-reader.ts";
import type { LogFile, Position } from "./log-lines.ts";

export interface KeyEvent extends Position, Pick<ValidEvent, "content" | "time" | "version"> {
  readonly file: LogFile;
  /** Its index among the events of its line. */
  readonly part: number;
  /** Whether its line is a *batch*: one whose events, of any keys, do not all have the same time. */
  readonly isBatched?: boolean;
  /** Equal for the events whose lines the mapping declares to be in order. Undefined without `ordered`. */
  readonly sequence: number | undefined;
  /** A hash that is equal for the copies of an event. Undefined if copies cannot be recognised. */
  readonly identity: number | undefined;
  /** The container that wrote the line, if its prefix names one and the event has no `id`. */
  readonly container?: string;
  /** A hash of the time in the line's prefix, if it has one and the event has no `id`. */
  readonly stamp?: number;
  /** Whether it repeats an earlier line, including its `time`, after a prefix with another time. */
  readonly mayBeRedelivered?: boolean;
  /** Whether an equal `identity` proves a copy. Two real events can have identical lines if only a time differs. */
  readonly isUnique: boolean;
}

export const contentOf = ({ content }: KeyEvent): EventContent => JSON.parse(content) as EventContent;
