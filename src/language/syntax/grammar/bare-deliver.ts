/**
 * Tells `fair weak deliver` from `fair weak deliver M`. M may be on the next line, and most keywords are valid names, so
 * the word after `deliver` may be either a message type or the start of what follows.
 */
import type { IToken } from "chevrotain";
import { mayStartDeclaration } from "../lexer/balance.ts";

const clauseWords: readonly string[] = ["when", "for", "as"];
const startsEntry = (word: string): boolean => mayStartDeclaration(word) || word === "remove";
const followsTarget = (word: string): boolean => [...clauseWords, ",", "|", ")"].includes(word) || startsEntry(word);

/** Whether the token at index `at` is a `deliver` without a type. `startsLine` takes a distance from that token. */
export function isBareDeliver(
  tokens: readonly IToken[],
  at: number,
  startsLine: (distance: number) => boolean,
): boolean {
  const [word, next] = [tokens[at + 1]?.image ?? "", tokens[at + 2]?.image ?? ""];
  if (tokens[at]?.image !== "deliver" || !followsTarget(word) || next === "") return false;
  if (tokens.some(({ image }, index) => image === word && tokens[index - 1]?.image === "message")) return false;
  if (!followsTarget(next)) return true;
  // Both readings remain, as with `step invariant`. A variant may inherit such a message, so the layout decides.
  return startsLine(1) && !startsLine(2) && (startsEntry(next) || (word === "terminal" && next === "when"));
}
