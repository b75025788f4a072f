/** The code of a process as a program: what a command means, where it runs, and how long it may take to answer. */

import { programProcess } from "../conformance/lockstep/index.ts";
import type { Process } from "../conformance/protocol/definition/index.ts";
import { Coprocess } from "./coprocess.ts";

/** Enough to start on a busy computer; who takes longer is taken to hang. */
const secondsForAnswer = 20;

/** Nothing when it is no command. The first call of the process starts the program. */
export function programIn(folder: string, command: string): Process | undefined {
  const words = wordsOfCommand(command);
  return words && programProcess(command, () => new Coprocess(words, folder, secondsForAnswer));
}

const oneWord = /(?:[^\s"']|"[^"]*"|'[^']*')+/g;

/** Nothing when there is no word, or a quote is not closed. */
export function wordsOfCommand(command: string): readonly [string, ...string[]] | undefined {
  if (command.replace(oneWord, "").trim() !== "") return undefined;
  const words = command.match(oneWord) ?? [];
  const [file, ...given] = words.map((word) => word.replace(/"([^"]*)"|'([^']*)'/g, "$1$2"));
  return file === undefined ? undefined : [file, ...given];
}
