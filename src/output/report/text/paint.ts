/**
 * Colours, by what they mean. chalk does not know `NO_COLOR`: whoever makes a `Paint` decides with `wantsColor`, and
 * nothing else in the reports asks the environment.
 */
import { Chalk } from "chalk";
import { printable, printableLines } from "./foreign.ts";
import type { Output } from "./output.ts";

export interface Paint {
  good(text: string): string;
  bad(text: string): string;
  warning(text: string): string;
  /** Names that the eye looks for: actions, rule ids. */
  strong(text: string): string;
  /** Details that may be skipped. */
  faint(text: string): string;
  /** What was sent and received. */
  message(text: string): string;
}

/**
 * Stands for the escape character of our own colours until they are written. It is drawn anew each time the program runs, so
 * that no text from outside can contain it.
 */
const own = `\ufdd0${Math.random().toString(36).slice(2)}\ufdd1`;
const escapeSign = "\u001b";
/** Takes the line away on which the cursor stands. */
export const eraseLine = `${own}\ufdd2`;

export function createPaint(color: boolean): Paint {
  const chalk = new Chalk({ level: color ? 1 : 0 });
  const paint = (style: (text: string) => string) => (text: string) =>
    style(printable(text).replaceAll(own, escapeSign)).replaceAll(escapeSign, own);
  return {
    good: paint(chalk.green),
    bad: paint(chalk.red),
    warning: paint(chalk.yellow),
    strong: paint(chalk.bold),
    faint: paint(chalk.dim),
    message: paint(chalk.cyan),
  };
}

/** What `guardOutput` makes of `eraseLine`. */
export const guardedEraseLine = `\r${escapeSign}[2K`;

/** An output that lets our own colours through, and nothing else that could command a terminal. */
export const guardOutput = (output: Output): Output => ({
  write: (text) =>
    output.write(printableLines(text).replaceAll(eraseLine, guardedEraseLine).replaceAll(own, escapeSign)),
  isTerminal: output.isTerminal,
  get columns() {
    return output.columns;
  },
});

/** https://no-color.org, and FORCE_COLOR as chalk reads it; otherwise colours go to terminals only. */
export function wantsColor(environment: Readonly<Record<string, string | undefined>>, isTerminal: boolean): boolean {
  if (environment.NO_COLOR !== undefined && environment.NO_COLOR !== "") return false;
  const forced = environment.FORCE_COLOR;
  if (forced !== undefined && forced !== "") return forced !== "0" && forced !== "false";
  return isTerminal && environment.TERM !== "dumb";
}
