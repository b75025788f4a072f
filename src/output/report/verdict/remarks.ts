/** The remarks on a counterexample, without layout, shared by the terminal and the web UI. */
import { positionAt, type Span } from "../../../base/source/index.ts";
import { groupBy } from "../../../base/support/index.ts";
import type {
  Explanation,
  FairnessViolation,
  FullNetwork,
  RefinementExplanation,
  Snapshot,
  StepDecisions,
} from "../../../checker/counterexample/index.ts";
import { plural } from "../text/numbers.ts";
import type { Paint } from "../text/paint.ts";
import { originRemarks } from "./origins.ts";

export interface Remark {
  /** An empty label continues the previous remark. */
  readonly label: string;
  readonly style: keyof Paint;
  readonly text: string;
  /** A parenthetical, such as `(line 38: p = r1)`. */
  readonly aside?: string;
  readonly span?: Span;
  /** The start of `text` that refers to a step. */
  readonly link?: { readonly text: string; readonly step: number };
  /** Source text to quote under the remark. */
  readonly quoted?: Span;
  readonly values?: readonly string[];
  /** A table with a header row and one row per owner. Each cell is a list of values. */
  readonly states?: readonly (readonly (readonly string[])[])[];
}

const strong = (label: string, text: string, more?: Partial<Remark>): Remark => ({
  label,
  text,
  style: "strong",
  ...more,
});
/** Returns one faint remark, or none if `texts` is empty. */
const faint = (label: string, texts: readonly string[]): readonly Remark[] =>
  texts.length === 0 ? [] : [{ label, text: texts.join(" · "), style: "faint" }];

/** Formats a location as `line 12` if it is in the file at `path`, and as `other/path:12` otherwise. */
export function lineName({ source, start }: Span, path: string): string {
  const { line } = positionAt(source, start);
  return source.path === path ? `line ${line}` : `${source.path}:${line}`;
}

/** Describes the length of a trace: `7 steps, shortest`. */
export function extentText({ lasso, steps = 0 }: Explanation, shortest: boolean | "doubtful"): string {
  const remark = shortest === "doubtful" ? "may not be the shortest" : shortest && "shortest";
  if (!lasso) return `${plural(steps, "step")}${remark ? `, ${remark}` : ""}`;
  const then = lasso.length === 0 ? "no further steps" : `a loop of ${plural(lasso.length, "step")}`;
  return `${plural(lasso.prefix, "step")}${remark ? ` (${remark})` : ""}, then ${then}`;
}

/** `isFull` adds the details of `--trace full`. */
export function remarksOf(explanation: Explanation, path: string, isFull = false): readonly Remark[] {
  const { cause, others } = remarkGroupsOf(explanation, path, isFull);
  return [...cause, ...others];
}

/** The terminal shows the `cause` before the steps, and the `others` after them. */
export function remarkGroupsOf(
  explanation: Explanation,
  path: string,
  isFull: boolean,
): Record<"cause" | "others", readonly Remark[]> {
  const { lasso, image, owed, failure, unexplained, reason, unreached, advice, caller } = explanation;
  const remarks: Remark[] = [];
  const others: Remark[] = [];
  const hasSteps = explanation.formattedTrace?.rows.some(({ number }) => number > 0);
  const originLines = ({ origins }: Pick<Explanation, "origins">) =>
    originRemarks(hasSteps ? origins : origins && { ...origins, writes: [] }, isFull);
  if (explanation.blocked.length > 0)
    (lasso ? others : remarks).push(
      ...originLines(explanation).map((one, at) => (at === 0 ? { ...one, label: "values" } : one)),
    );
  if (lasso) others.push(...loopRemarks(lasso, isFull));
  if (image) remarks.push(...refinementRemarks(image, path));
  if (image?.nearest)
    remarks.push(...originRemarks({ writes: image.nearest.lastChanges, forged: [] }, isFull, "changed the abstract"));
  if (owed) remarks.push(...abstractFairnessRemarks(owed, path));
  if (failure)
    remarks.push(strong("why", failure.message, { quoted: failure.span }), ...faint("values", failure.values));
  if (failure || image) remarks.push(...originLines(explanation));
  if (caller) remarks.push(strong("in", caller.name, { aside: `(${lineName(caller.span, path)})`, span: caller.span }));
  if (explanation.fullNetwork) others.push(...fullNetworkRemarks(explanation.fullNetwork));
  if (unexplained)
    remarks.push(
      strong("why", unexplained.why),
      ...(unexplained.stale ? [strong("stale", unexplained.stale)] : []),
      ...faint("before", [unexplained.before]),
    );
  else if (reason) remarks.push(reasonRemark("why", "", reason, path), ...originLines(explanation));
  if (unreached) remarks.push(strong("wanted", unreached));
  const timedReasons = explanation.timedReasons?.filter(({ isConstant }) => isFull || !isConstant);
  const timed = (unexplained ? [] : (timedReasons ?? [])).flatMap((one, at) => [
    reasonRemark(at === 0 ? "why" : "", `${one.when}: `, one, path),
    ...originLines(one),
  ]);
  remarks.push(...timed);
  if (explanation.isFinitePrefix) {
    const text = `the formula is ${explanation.isWitness ? "true" : "false"} for every continuation of these steps`;
    remarks.push(strong(timed.length > 0 ? "" : "why", text));
  } else if (timedReasons?.length === 0 && !unexplained)
    remarks.push(
      strong(
        "why",
        owed
          ? `this behaviour is fair in this model, but not in ${owed.model}`
          : "the formula is false for this behaviour",
      ),
    );
  if (explanation.unread?.length) others.push(...unreadRemarks(explanation.unread, isFull));
  if (explanation.missingFairness) others.push(...missingFairnessRemarks(explanation.missingFairness));
  if (advice) others.push(...faint("hint", [advice]));
  return { cause: remarks, others };
}

/** The remarks on why a step was allowed, and on the branches that it took. */
export function decisionRemarks({ received, decisions, isPartial }: StepDecisions, path: string): readonly Remark[] {
  return [
    ...originRemarks(received && { writes: [received], forged: [] }, true).map((one) => ({ ...one, label: "on" })),
    ...decisions.flatMap(({ kind, text, span, details, origins }) => [
      strong(kind, text, { aside: `(${lineName(span, path)})`, span, values: details }),
      ...originRemarks(origins, true),
    ]),
    ...faint("…", isPartial ? ["the later branches of this step are not shown"] : []),
  ];
}

const maxUnread = 4;

/** Outside `--trace full`, the latest message stands for all that its receiver refuses for the same reason. */
function unreadRemarks(all: NonNullable<Explanation["unread"]>, isFull: boolean): readonly Remark[] {
  const groups = [...groupBy(all, ({ to, reason }) => `${to} ${reason}`).values()];
  const shown = isFull ? all : groups.slice(0, maxUnread).map((group) => group[0]!);
  const share = shown.length < all.length ? ` (${shown.length} of ${all.length}, see --trace full)` : "";
  return [
    ...faint("unread", [`never received, and blocked at the end${share}:`]),
    ...shown.map(
      ({ step, text, reason }): Remark => ({
        label: "",
        style: "faint",
        text: `step ${step}: ${text}: ${reason}`,
        link: { text: `step ${step}`, step },
      }),
    ),
  ];
}

function reasonRemark(label: string, when: string, reason: NonNullable<Explanation["reason"]>, path: string): Remark {
  const { facts, bindings, boundAt, span, values } = reason;
  const byLine = new Map<string, readonly string[]>([[lineName(span, path), []]]);
  for (const [at, binding] of bindings.entries()) {
    const line = lineName(boundAt?.[at] ?? span, path);
    byLine.set(line, [...(byLine.get(line) ?? []), binding]);
  }
  const aside = `(${[...byLine].map(([line, names]) => (names.length === 0 ? line : `${line}: ${names.join(", ")}`)).join("; ")})`;
  return strong(label, when + facts.join(" ∧ "), { aside, span, values });
}

/** Remarks on the loop of a lasso: which steps repeat, and how each fairness condition is met. */
function loopRemarks(
  { prefix, length, changing, fairness }: NonNullable<Explanation["lasso"]>,
  isFull: boolean,
): readonly Remark[] {
  const repeated = length === 1 ? `step ${prefix + 1}` : `steps ${prefix + 1} to ${prefix + length}`;
  const text =
    length === 0 ? "no further steps: the system may stay in this state forever" : `${repeated}, repeated forever`;
  const lines = isFull
    ? fairness.map((one) => `${one.strength} ${instanceText(one, length)}`)
    : briefFairnessLines(fairness, length);
  return [
    { label: "loop", style: "warning", text, values: changing },
    ...lines.flatMap((line, at) => faint(at === 0 ? "fair" : "", [line])),
  ];
}

type FairnessInstance = NonNullable<Explanation["lasso"]>["fairness"][number];

const instanceText = (one: FairnessInstance, length: number): string =>
  `${one.name}: ${fairnessStatusText(one, length)}`;

/** At most one line for each declaration, and one for all the instances that are never enabled. */
function briefFairnessLines(fairness: readonly FairnessInstance[], length: number): readonly string[] {
  const idle = fairness.filter(
    ({ how, changesNothing, needsForgery }) => how === "never" && !changesNothing && !needsForgery,
  );
  const folded = new Set(idle.length > 1 ? idle : []);
  const listed = fairness.filter((one) => !folded.has(one));
  const lines = Array.from(groupBy(listed, ({ declaration }) => declaration).values(), (instances) => {
    const groups = groupBy(instances, (one) => `${one.declared} ${one.how} ${one.changesNothing} ${one.needsForgery}`);
    const texts = Array.from(groups.values(), ([first, ...alike]) => {
      const more =
        alike.length > 0 ? ` (and ${alike.length} more${first!.at === undefined ? "" : " at some step"})` : "";
      return instanceText(first!, length) + more;
    });
    return `${instances[0]!.strength} ${texts.join(" · ")}`;
  });
  if (folded.size === 0) return lines;
  return [
    ...lines,
    `no ${lines.length > 0 ? "other " : ""}fair step is enabled ${length === 0 ? "here" : "in the loop"}`,
  ];
}

const maxListed = 6;

type MissingFairness = NonNullable<Explanation["missingFairness"]>;

function obstacleText(obstacle: NonNullable<MissingFairness["obstacle"]>): string {
  switch (obstacle.kind) {
    case "cut":
      return "a bound can cut such steps, so fairness for them could hide failures";
    case "constraint":
      return "a constraint can cut any step, so more fairness could hide failures";
    case "fairActionCut":
      return `a bound can cut the fair action \`${obstacle.action}\`, so more fairness could hide failures`;
    case "sameChannel":
      return "fairness is satisfied by any message with the same type, sender and receiver. If the real system guarantees this delivery, give the message its own type";
  }
}

function missingFairnessRemarks({ strength, steps, targets, obstacle }: MissingFairness): readonly Remark[] {
  const often = strength === "weak" ? "enabled forever" : "enabled again and again";
  const more = steps.length > maxListed ? ` · and ${steps.length - maxListed} more` : "";
  const lines = targets.slice(0, maxListed).map((target) => `\`fair ${strength} ${target}\``);
  const fact = faint("hint", [`${often}, but never taken: ${steps.slice(0, maxListed).join(" · ")}${more}`]);
  if (obstacle) return [...fact, ...faint("", [obstacleText(obstacle)])];
  return [
    ...fact,
    ...faint("", [
      `the failure is real, unless the real system guarantees such a step. Only then add ${lines.length > 1 ? "one of these assumptions" : "this assumption"}:`,
    ]),
    ...lines.flatMap((line) => faint("", [line])),
  ];
}

function fairnessStatusText({ how, at, changesNothing, needsForgery }: FairnessInstance, length: number): string {
  const reason = needsForgery ? "waits for a silent Byzantine process" : changesNothing && "would change nothing";
  const [here, inLoop] = reason ? [reason, reason] : ["not enabled", "never enabled"];
  switch (how) {
    case "taken":
      return `taken in step ${at}`;
    case "disabled":
      return `${here} ${length === 0 ? "here" : at === 0 ? "at the start" : `after step ${at}`}`;
    case "never":
      return length === 0 ? `${here} here` : `${inLoop} in the loop`;
    case "unmet":
      return "not met";
  }
}

/**
 * Remarks on the step that violates a refinement: the step as the abstract model sees it, and the guard that blocks it
 * there.
 */
function refinementRemarks(
  { model, before, after, changes, nearest }: RefinementExplanation,
  path: string,
): readonly Remark[] {
  const seen = before ? `no step of ${model} matches the last step` : `this is not an initial state of ${model}`;
  const remarks = [
    strong("image", `under this mapping, ${seen}`, {
      states: after.groups.length + after.inFlight.length > 0 ? sideBySide(before, after, "start") : [],
    }),
    ...faint("change", changes),
  ];
  if (!before) return remarks;
  if (!nearest) return [...remarks, strong("near", `no action of ${model} makes any of these changes`)];
  const { action, refusal, instead, sends } = nearest;
  const { span } = refusal ?? nearest;
  const does =
    instead.length === 0 ? "would make this change" : `would make a different change: ${instead.join(" · ")}`;
  const text = `${action} ${sends ? `can send ${sends}` : does}${refusal ? `, but ${refusal.reason}` : ""}   (${lineName(span, path)})`;
  return [...remarks, strong("near", text, { span, values: refusal?.values })];
}

/** Remarks on a fairness condition of the abstract model that the loop does not meet. */
function abstractFairnessRemarks(
  { model, strength, condition, span, here, enabled }: FairnessViolation,
  path: string,
): readonly Remark[] {
  const often = strength === "weak" ? "always enabled" : "enabled infinitely often";
  const text = `under this mapping, ${model}'s ${strength} fairness of ${condition} is violated: it is ${often} but never taken`;
  const states = here && sideBySide(undefined, here, "in the loop");
  return [strong("image", `${text}   (${lineName(span, path)})`, { span, states }), ...faint("allows", enabled)];
}

/** Builds a before/after table. If there is no `before`, the only column is headed `alone`. */
const sideBySide = (before: Snapshot | undefined, after: Snapshot, alone: string): Remark["states"] => [
  before ? [[""], ["before"], ["after"]] : [[""], [alone]],
  ...after.groups.map(({ owner, values }) => {
    const old = before && (before.groups.find((group) => group.owner === owner)?.values ?? []);
    return [[owner === "" ? "model" : owner], ...(old ? [old] : []), values];
  }),
  ...(after.inFlight.length > 0 ? [[["sent"], ...(before ? [before.inFlight] : []), after.inFlight]] : []),
];

/** Remarks on a full network: its declaration, its contents, and the `overflow` clauses that the model could use. */
const fullNetworkRemarks = ({
  declaration,
  line,
  inFlight,
  refused,
  remedy,
  choices,
}: FullNetwork): readonly Remark[] => [
  { label: "full", style: "faint", text: declaration, aside: line === undefined ? "(the default)" : `(line ${line})` },
  { label: "", style: "faint", text: "holds these messages in flight:", values: inFlight },
  ...faint("", [`${refused} does not fit`]),
  ...faint("hint", ["raise the capacity, or declare what happens when the network is full:"]),
  ...faint("", [remedy]),
  ...Object.entries(choices).flatMap(([word, meaning]) => faint("", [`${word}: ${meaning}`])),
];
