/** A batch program that adds up the integers in a file. Its tasks find malformed input themselves, and then fail. */
import { cutText, InputError, type Program, quoted, resultOnly } from "./program.ts";

/** A split starts with a line that holds the number of its first line in the file. */
function total(split: string): bigint {
  const [first, ...lines] = split.split("\n");
  let result = 0n;
  for (const [at, line] of lines.entries())
    for (const [word] of line.matchAll(/\S+/g)) {
      if (!/^[-+]?\d+$/.test(word))
        throw new InputError(`line ${Number(first) + at}: ${quoted(word)} is not an integer`);
      result += BigInt(word);
    }
  return result;
}

export const sum: Program = {
  kind: "Batch",
  split(text, tasks) {
    let line = 1;
    const splits = cutText(text, tasks, /\s/).map((piece) => {
      const split = `${line}\n${piece}`;
      line += piece.split("\n").length - 1;
      return split;
    });
    return { splits, context: "" };
  },
  run: (input) => resultOnly(input, String(total(input.split))),
  format: (results) => [String(results.reduce((all, result) => all + BigInt(result), 0n))],
};
