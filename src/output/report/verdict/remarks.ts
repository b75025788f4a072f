/** What a card says below its steps, before it is laid out for a terminal or a page. */
import { positionAt, type Span } from "../../../base/source/index.ts";
import type {
  Account,
  FullNetwork,
  ImageAccount,
  OwedAccount,
  Snapshot,
} from "../../../checker/counterexample/index.ts";
import { plural } from "../text/numbers.ts";
import type { Paint } from "../text/paint.ts";

export interface Remark {
  /** Empty: it goes on with the one before. */
  readonly label: string;
  readonly style: keyof Paint;
  readonly text: string;
  /** `(line 38: p = r1)`. */
  readonly aside?: string;
  readonly span?: Span;
  /** Source text to be shown with it. */
  readonly quoted?: Span;
  readonly values?: readonly string[];
  /** A table with a head, and a row for each owner; a cell is a list of values. */
  readonly states?: readonly (readonly (readonly string[])[])[];
}

const strong = (label: string, text: string, more?: Partial<Remark>): Remark => ({
  label,
  text,
  style: "strong",
  ...more,
});
/** Nothing where there is nothing to say. */
const faint = (label: string, texts: readonly string[]): readonly Remark[] =>
  texts.length === 0 ? [] : [{ label, text: texts.join(" · "), style: "faint" }];

/** Places in the file at `path` are given by line alone. */
export function lineName({ source, start }: Span, path: string): string {
  const { line } = positionAt(source, start);
  return source.path === path ? `line ${line}` : `${source.path}:${line}`;
}

/** `7 steps, shortest`. */
export function extentText({ lasso, steps = 0 }: Account, shortest: boolean): string {
  if (!lasso) return `${plural(steps, "step")}${shortest ? ", shortest" : ""}`;
  const then = lasso.length === 0 ? "nothing more" : `a loop of ${lasso.length}`;
  return `${plural(lasso.prefix, "step")}${shortest ? ", as few as can be," : ""} then ${then}`;
}

export function remarksOf(account: Account, path: string): readonly Remark[] {
  const { lasso, image, owed, failure, unexplained, reason, unreached, advice } = account;
  const remarks: Remark[] = [];
  if (lasso) remarks.push(...onLoop(lasso));
  if (image) remarks.push(...onImage(image, path));
  if (owed) remarks.push(...onOwed(owed, path));
  if (failure)
    remarks.push(strong("why", failure.message, { quoted: failure.span }), ...faint("values", failure.values));
  if (account.fullNetwork) remarks.push(...onFullNetwork(account.fullNetwork));
  if (unexplained) remarks.push(strong("why", unexplained.why), ...faint("before", [unexplained.before]));
  else if (reason) remarks.push(reasonRemark("why", "", reason, path));
  if (unreached) remarks.push(strong("wanted", unreached));
  const timed = (unexplained ? [] : (account.timedReasons ?? [])).map((one, at) =>
    reasonRemark(at === 0 ? "why" : "", `${one.when}: `, one, path),
  );
  remarks.push(...timed);
  if (account.isBeginning) {
    const text = `the formula is ${account.isGood ? "true" : "false"} whatever follows`;
    remarks.push(strong(timed.length > 0 ? "" : "why", text));
  } else if (account.timedReasons?.length === 0 && !unexplained)
    remarks.push(
      strong(
        "why",
        owed ? `this behaviour is fair here, and not fair in ${owed.model}` : "the formula is false on this behaviour",
      ),
    );
  if (advice) remarks.push(...faint("hint", [advice]));
  return remarks;
}

function reasonRemark(label: string, when: string, reason: NonNullable<Account["reason"]>, path: string): Remark {
  const { facts, bindings, span, values } = reason;
  const aside = `(${lineName(span, path)}${bindings.length === 0 ? "" : `: ${bindings.join(", ")}`})`;
  return strong(label, when + facts.join(" ∧ "), { aside, span, values });
}

/** How it goes on: what repeats, and why that is fair. */
function onLoop({ prefix, length, changing, fairness }: NonNullable<Account["lasso"]>): readonly Remark[] {
  const repeated = length === 1 ? `step ${prefix + 1}` : `steps ${prefix + 1} to ${prefix + length}`;
  const text = length === 0 ? "nothing happens any more: it may stop here" : `${repeated}, again and again`;
  return [
    { label: "loop", style: "warning", text, values: changing },
    ...fairness.flatMap((item, at) =>
      faint(at === 0 ? "fair" : "", [`${item.strength} ${item.name}: ${met(item, length)}`]),
    ),
  ];
}

function met({ how, at }: NonNullable<Account["lasso"]>["fairness"][number], length: number): string {
  switch (how) {
    case "taken":
      return `taken in step ${at}`;
    case "disabled":
      return length === 0 ? "not enabled here" : at === 0 ? "not enabled at the start" : `not enabled after step ${at}`;
    case "never":
      return length === 0 ? "not enabled here" : "not enabled on the loop";
    case "unmet":
      return "not met";
  }
}

/** The step that breaks a refinement, in the words of the abstract model: what it makes of it, and which guard is in the way. */
function onImage({ model, before, after, changes, nearest }: ImageAccount, path: string): readonly Remark[] {
  const seen = before ? `no step of ${model} does what the last step does` : `${model} does not start like this`;
  const remarks = [
    strong("image", `under this mapping, ${seen}`, { states: sideBySide(before, after, "start") }),
    ...faint("change", changes),
  ];
  if (!before) return remarks;
  if (!nearest) return [...remarks, strong("near", `no action of ${model} changes any of this`)];
  const { action, refusal, instead } = nearest;
  const { span } = refusal ?? nearest;
  const does = instead.length === 0 ? "would do this" : `would do something else: ${instead.join(" · ")}`;
  const text = `${action} ${does}${refusal ? `, but ${refusal.reason}` : ""}   (${lineName(span, path)})`;
  return [...remarks, strong("near", text, { span, values: refusal?.values })];
}

/** What the abstract model says is fair, and never happens on the loop. */
function onOwed({ model, strength, condition, span, here, enabled }: OwedAccount, path: string): readonly Remark[] {
  const often = strength === "weak" ? "enabled all the time" : "enabled again and again";
  const text = `under this mapping, ${model} owes a step: ${strength} fairness of ${condition}, ${often} and never taken`;
  const states = here && sideBySide(undefined, here, "on the loop");
  return [strong("image", `${text}   (${lineName(span, path)})`, { span, states }), ...faint("could", enabled)];
}

/** `alone`: the head of `after` where nothing is before it. */
const sideBySide = (before: Snapshot | undefined, after: Snapshot, alone: string): Remark["states"] => [
  before ? [[""], ["before"], ["after"]] : [[""], [alone]],
  ...after.groups.map(({ owner, values }, at) => {
    const old = before?.groups[at]?.values;
    return [[owner === "" ? "model" : owner], ...(old ? [old] : []), values];
  }),
];

/** Which network is full, what it holds, and the `overflow` clauses that the model can choose from. */
const onFullNetwork = ({ declaration, line, inFlight, refused, remedy, choices }: FullNetwork): readonly Remark[] => [
  { label: "full", style: "faint", text: declaration, aside: line === undefined ? "(the default)" : `(line ${line})` },
  { label: "holds", style: "faint", text: "these messages in flight:", values: inFlight },
  ...faint("next", [`${refused} does not fit`]),
  ...faint("hint", ["raise the capacity, or say what a full network does:"]),
  ...faint("", [remedy]),
  ...Object.entries(choices).flatMap(([word, meaning]) => faint("", [`${word}: ${meaning}`])),
];
