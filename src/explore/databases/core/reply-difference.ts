/** Words the refusal of a request whose reply in a replay differs from the first one. It shows the first difference. */
import type { Reply, ReplyPart, WireProtocol } from "./server.ts";

const maxStatementLength = 300;
const maxValueLength = 100;
/** How much of a long value is shown before its first differing character. */
const contextLength = 30;

/** `statement` is the text of the request. */
export function nondeterminismText(protocol: WireProtocol, statement: string, first: Reply, next: Reply): string {
  const { texts, reordered } = differenceOf(protocol, first, next);
  const result = reordered ? `the same ${reordered}s in another order` : "another result";
  const advice =
    protocol.adviceOnDifference?.(statement, reordered) ??
    "Check whether this request or an earlier one reads something of the real server that is not your data";
  return (
    `\`${excerpt(statement, 0, maxStatementLength)}\` is not deterministic: after the same requests, it has ${result}.\n` +
    `  the first time, ${texts[0]}\n  the next time, ${texts[1]}\n${advice}`
  );
}

interface Difference {
  /** One clause for each reply. */
  readonly texts: readonly string[];
  /** The kind of the parts that have only changed places. */
  readonly reordered?: string | undefined;
}

function differenceOf(protocol: WireProtocol, first: Reply, next: Reply): Difference {
  const replies = [first, next];
  const progress = replies.map(({ isPaused, isBlocked, summary }) =>
    isPaused ? summary : isBlocked ? "waits for another session" : "ends",
  );
  if (progress[0] !== progress[1]) return { texts: excerpts(progress).map((text) => `it ${text}`) };
  const answersOf = ({ bytes }: Reply) => protocol.partsOf(bytes);
  const writesOf = ({ changes = [] }: Reply): ReplyPart[] =>
    changes.map(({ path, after = "removed" }) => ({ kind: "write", fields: [[path, after]] }));
  const propertiesOf = (reply: Reply): ReplyPart[] => [
    { kind: "reply", fields: Object.entries(reply).map(([name, value]) => [name, String(JSON.stringify(value))]) },
  ];
  const between = (partsOf: (reply: Reply) => readonly ReplyPart[]) => firstDifference(partsOf(first), partsOf(next));
  return between(answersOf) ?? between(writesOf) ?? between(propertiesOf)!;
}

function firstDifference(first: readonly ReplyPart[], next: readonly ReplyPart[]): Difference | undefined {
  const [firstKeys, nextKeys] = [first, next].map((parts) => parts.map((part) => JSON.stringify(part)));
  const at = mismatchOf(firstKeys!, nextKeys!);
  if (at === undefined) return undefined;
  const [one, other] = [first[at], next[at]];
  const isSameKind = one?.kind === other?.kind;
  const nameOf = (parts: readonly ReplyPart[], { kind }: ReplyPart) => {
    const isOnly = [first, next].every((all) => all.filter((part) => part.kind === kind).length <= 1);
    return isOnly ? `the ${kind}` : `${kind} ${parts.slice(0, at).filter((part) => part.kind === kind).length + 1}`;
  };
  const fields = [one, other].map((part) => part?.fields ?? []);
  const field = isSameKind ? mismatchOf(fields[0]!.map(String), fields[1]!.map(String))! : undefined;
  const shown = fields.map((all) => (field === undefined ? all : all.slice(field, field + 1)));
  const values = excerpts(shown.map((all) => all.map(([, value]) => value).join(", ")));
  const texts = [first, next].map((parts, side) => {
    const part = parts[at];
    if (!part) return "nothing follows";
    const name = isSameKind && shown[side]![0]?.[0];
    return `${nameOf(parts, part)} ${name ? `has ${name}:` : "is"} ${values[side] || "empty"}`;
  });
  const isReordered = isSameKind && mismatchOf(firstKeys!.sort(), nextKeys!.sort()) === undefined;
  return { texts, reordered: isReordered ? one!.kind : undefined };
}

/** The first index at which two lists or strings differ. */
function mismatchOf(one: ArrayLike<string>, other: ArrayLike<string>): number | undefined {
  for (let at = 0; at < Math.max(one.length, other.length); at++) if (one[at] !== other[at]) return at;
  return undefined;
}

/** Crops two texts to the place where they begin to differ. */
export function excerpts(texts: readonly string[]): string[] {
  const at = mismatchOf(texts[0]!, texts[1]!) ?? 0;
  const start = at + contextLength < maxValueLength ? 0 : at - contextLength;
  return texts.map((text) => excerpt(text, start, maxValueLength));
}

const excerpt = (text: string, start: number, length: number): string =>
  `${start > 0 ? "…" : ""}${text.slice(start, start + length)}${text.length > start + length ? "…" : ""}`;
