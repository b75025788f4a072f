/**
 * Semantic terminal colours. chalk ignores `NO_COLOR`, so the caller of `createPaint` decides with `wantsColor`. No
 * other report code reads the environment.
 */
import { Chalk } from "chalk";
import { printable, printableLines } from "./escape.ts";
import type { Output } from "./output.ts";

export interface Paint {
  good(text: string): string;
  bad(text: string): string;
  warning(text: string): string;
  /** Emphasis for names that readers scan for, such as actions and rule ids. */
  strong(text: string): string;
  /** Secondary details. */
  faint(text: string): string;
  /** Messages that were sent or received. */
  message(text: string): string;
}

/**
 * A placeholder for the escape character in our own colour codes, replaced on output. It is random for each run, so
 * that external text cannot contain it.
 */
const escapePlaceholder = `\ufdd0${Math.random().toString(36).slice(2)}\ufdd1`;
const escapeCharacter = "\u001b";
/** Erases the line that the cursor is on. */
export const eraseLine = `${escapePlaceholder}\ufdd2`;

export function createPaint(color: boolean): Paint {
  const chalk = new Chalk({ level: color ? 1 : 0 });
  const paint = (style: (text: string) => string) => (text: string) =>
    style(printable(text).replaceAll(escapePlaceholder, escapeCharacter)).replaceAll(
      escapeCharacter,
      escapePlaceholder,
    );
  return {
    good: paint(chalk.green),
    bad: paint(chalk.red),
    warning: paint(chalk.yellow),
    strong: paint(chalk.bold),
    faint: paint(chalk.dim),
    message: paint(chalk.cyan),
  };
}

/** The terminal sequence that `guardOutput` writes for `eraseLine`. */
export const guardedEraseLine = `\r${escapeCharacter}[2K`;

/**
 * Wraps an output so that our own colour codes pass through and all other terminal control characters are neutralized.
 */
export const guardOutput = (output: Output): Output => ({
  write: (text) =>
    output.write(
      printableLines(text).replaceAll(eraseLine, guardedEraseLine).replaceAll(escapePlaceholder, escapeCharacter),
    ),
  closed: output.closed,
  isTerminal: output.isTerminal,
  get columns() {
    return output.columns;
  },
});

/**
 * Whether to use colour. Honours `NO_COLOR` (https://no-color.org), then `FORCE_COLOR` as chalk does. By default, only
 * terminals get colour.
 */
export function wantsColor(environment: Readonly<Record<string, string | undefined>>, isTerminal: boolean): boolean {
  if (environment.NO_COLOR !== undefined && environment.NO_COLOR !== "") return false;
  const forced = environment.FORCE_COLOR;
  if (forced !== undefined && forced !== "") return forced !== "0" && forced !== "false";
  return isTerminal && environment.TERM !== "dumb";
}
