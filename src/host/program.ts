/** Creates a process from an external command: splits the command into arguments, and sets its folder and timeout. */

import { programProcess } from "../conformance/compare/index.ts";
import type { Process } from "../conformance/protocol/definition/index.ts";
import { Coprocess } from "./coprocess.ts";

/** Long enough for a program to start on a busy machine. A slower one is assumed to hang. */
const answerTimeoutSeconds = 20;

/** Returns `undefined` if the command is invalid. The program starts on the first call. */
export function programIn(folder: string, command: string): Process | undefined {
  const words = splitCommand(command);
  return words && programOf(command, words, folder);
}

/** `name` stands for the program in messages. */
export function programOf(name: string, words: readonly [string, ...string[]], folder: string): Process {
  return programProcess(
    name,
    (seconds = answerTimeoutSeconds, cancellable) => new Coprocess(words, folder, seconds, cancellable),
  );
}

const oneWord = /(?:[^\s"']|"[^"]*"|'[^']*')+/g;

/** Splits a command into arguments. Returns `undefined` if it is empty or has an unclosed quote. */
export function splitCommand(command: string): readonly [string, ...string[]] | undefined {
  if (command.replace(oneWord, "").trim() !== "") return undefined;
  const words = command.match(oneWord) ?? [];
  const [file, ...given] = words.map((word) => word.replace(/"([^"]*)"|'([^']*)'/g, "$1$2"));
  return file === undefined ? undefined : [file, ...given];
}
