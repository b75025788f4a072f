/**
 * Generates a model in which something grows up to a limit, and code that knows no such limit. The pairs differ in what
 * grows, in how the limit is written, and in what stops the action there.
 */
import type { Process } from "lockstep";
import type { Dice } from "../soundness/dice.ts";

/** In these texts, `LIMIT` stands for the limit and `RANGE` for the type `0..LIMIT`. `c` counts the steps taken. */
interface Growth {
  readonly type: string;
  readonly initial: string;
  readonly body: string;
  /** The code's value of `x` after `c` steps. */
  x(c: number, limit: number): unknown;
  readonly parameters?: string;
  readonly guard?: string;
  readonly declarations?: string;
  readonly actions?: string;
  /** The field of the message that each step sends. */
  sent?(c: number): unknown;
  /** Whether an action enumerates up to the limit, so that a longer run may be inconclusive. */
  readonly isEnumerated?: boolean;
  /** Whether the code passes a number that no parameter moves, given whether the limit is a parameter. */
  passesLiteral?(isNamed: boolean): boolean;
}

const upTo = (c: number) => Array.from({ length: c }, (_, at) => at + 1);
const ones = (c: number) => upTo(c).map(() => 1);
const counts = (c: number, limit: number) =>
  Object.fromEntries([0, ...upTo(Math.max(c, limit))].map((key) => [key, Number(key > 0 && key <= c)]));
const counter = { type: "RANGE", initial: "0", body: "x += 1", x: (c: number) => c };
const log = { type: "Seq<0..1, LIMIT>", initial: "[]", body: "append 1 to x", x: ones };
const sink = (field: string, network: string) =>
  `message Note { v: ${field} } from Node to Sink\nnetwork ${network}\nprocess Sink as sink { on Note {} }`;
const sender = { ...counter, type: "0..999", body: "x += 1; send Note { v: x } to sink", sent: (c: number) => c };
const total = { type: "Map<RANGE, 0..1>", initial: "{k: 0 for k in RANGE}", body: "x[c] += 1", x: counts };
const descending = { ...counter, type: "-LIMIT..0", x: (c: number) => 0 - c, isEnumerated: true };
const ids = {
  declarations: "type Id = symmetric v[1..LIMIT]",
  type: "Set<Id>",
  initial: "{}",
  body: "pick i in Id where i ∉ x { insert i into x }",
  x: (c: number) => upTo(c).map((n) => `v${n}`),
  isEnumerated: true,
};
const fresh = "pick i in fresh(Id) { insert i into x }";

export const growths: Readonly<Record<string, Growth>> = {
  integer: counter,
  "large step": { ...counter, type: "0..LIMIT * 1000", body: "x += 1000", x: (c) => 1000 * c },
  "lower bound": { ...counter, type: "-LIMIT..0", body: "x -= 1", x: (c) => 0 - c },
  "both directions": { ...counter, actions: "action undo { x -= 1; c -= 1 }" },
  sequence: log,
  "sequence item": { ...log, type: "Seq<RANGE, 99>", body: "append c to x", x: upTo },
  set: { type: "Set<0..99, LIMIT>", initial: "{}", body: "insert c into x", x: upTo },
  "set item": { type: "Set<RANGE>", initial: "{}", body: "insert c into x", x: upTo },
  bag: { type: "Bag<0..1, LIMIT>", initial: "{}", body: "insert 1 into x", x: ones },
  "map value": { type: "Map<0..0, RANGE>", initial: "{[0]: 0}", body: "x[0] += 1", x: (c) => ({ 0: c }) },
  "key of a map to options": {
    type: "Map<RANGE, Option<Bool>>",
    initial: "{k: None for k in RANGE}",
    body: "x[c] := Some(True)",
    x: (c) => Object.fromEntries(upTo(c).map((key) => [key, true])),
  },
  "key of a total map": total,
  "key of a map in a map": {
    type: `Map<0..0, ${total.type}>`,
    initial: `{j: ${total.initial} for j in 0..0}`,
    body: "x[0][c] += 1",
    x: (c, limit) => ({ 0: counts(c, limit) }),
  },
  "key of a map in a sequence": {
    type: `Seq<${total.type}, 1>`,
    initial: `[${total.initial}]`,
    body: "x[1][c] += 1",
    x: (c, limit) => [counts(c, limit)],
  },
  "key of a computed map": {
    ...total,
    declarations: "define all(n: 0..1) = {k: n for k in RANGE}",
    initial: "all(0)",
    isEnumerated: true,
  },
  "key of a local map": { ...total, body: "let m = x; x[c] := m[c] + 1" },
  "key of a rebuilt map": { ...total, body: "x := {k: if k = c then 1 else x[k] for k in RANGE}", isEnumerated: true },
  "key that is only read": {
    ...counter,
    type: "0..999",
    declarations: "state g: Map<RANGE, 0..1> = {k: 1 for k in RANGE}",
    body: "x += g[c]",
  },
  "nested record": {
    type: "{ a: { b: RANGE } }",
    initial: "{ a: { b: 0 } }",
    body: "x.a.b += 1",
    x: (b) => ({ a: { b } }),
  },
  tuple: { type: "(Bool, RANGE)", initial: "(True, 0)", body: "x := (True, c)", x: (c) => [true, c] },
  option: { type: "Option<RANGE>", initial: "None", body: "x := Some(c)", x: (c) => c || null },
  variant: { type: "Idle | At(n: RANGE)", initial: "At(0)", body: "x := At(c)", x: (c) => ({ At: [c] }) },
  "key of a nested map": {
    type: "{ m: Map<RANGE, Option<Bool>> }",
    initial: "{ m: {k: None for k in RANGE} }",
    body: "x.m[c] := Some(True)",
    x: (c) => ({ m: Object.fromEntries(upTo(c).map((key) => [key, true])) }),
  },
  "integer, with crashes": { ...counter, declarations: "fault crash { total: 1 }" },
  local: { ...counter, type: "0..999", body: "let next: RANGE = c; x := next" },
  global: { ...counter, type: "0..999", body: "g += 1; x := g", declarations: "state g: RANGE = 0" },
  ghost: { ...counter, body: "g += 1; x += 1", declarations: "ghost g: RANGE = 0" },
  "message field": { ...sender, declarations: sink("RANGE", "fifo capacity 9") },
  ...Object.fromEntries(
    ["", " overflow block", " overflow bound", " overflow drop"].map((overflow) => [
      `network${overflow}`,
      { ...sender, declarations: sink("0..LIMIT + 4", `fifo capacity LIMIT${overflow}`) },
    ]),
  ),
  "slice elsewhere": { ...log, actions: "action drop when x != [] { x := x[2..LIMIT] }", isEnumerated: true },
  "slice in the step": {
    ...log,
    body: "append 1 to x; send Note { v: len(x[1..LIMIT]) } to sink",
    declarations: sink("0..999", "fifo capacity 9"),
    sent: (c) => c,
    isEnumerated: true,
    passesLiteral: (isNamed) => !isNamed,
  },
  parameter: { ...counter, parameters: "(b in RANGE)", guard: "b > x", body: "x := b", isEnumerated: true },
  pick: { ...counter, body: "pick b in RANGE where b > x { x := b }", isEnumerated: true },
  "pick below zero": { ...descending, body: "pick b in -LIMIT..0 where b < x { x := b }" },
  "pick down to zero": {
    ...descending,
    type: "RANGE",
    initial: "LIMIT",
    body: "pick b in RANGE where b < x { x := b }",
    x: (c, limit) => limit - c,
    passesLiteral: () => true,
  },
  "symmetric member": ids,
  "ordered member": { ...ids, declarations: "type Id = v[1..LIMIT] ordered" },
  "member by index": { ...ids, declarations: "type Id = v[1..LIMIT] ordered", body: "insert Id[c] into x" },
  "fresh member": { ...ids, body: fresh },
  "fresh number": { ...ids, declarations: "type Id = 1..LIMIT", body: fresh, x: upTo },
};

/** The text of the limit, and the declarations that it needs. `#` stands for its value. */
const spellings = [
  ["#", ""],
  ["most", "define most = #"],
  ["Most", "param Most = #"],
  ["Most", "param Most = #\ndefine isLarge = Most > 5"],
  ["Most", "param Base = #\nparam Most = Base + 0"],
] as const;

export type Bug = "ignored guard" | "wrong value";

export function limitedProtocol(dice: Dice, growth: Growth, bug?: Bug) {
  const limit = dice.between(2, 3);
  const [spelling, declared] = dice.one(spellings);
  const isAlias = dice.chance(50);
  const guards = [growth.guard, bug === "ignored guard" && "c < LIMIT"].filter(Boolean);
  const bound = dice.one(["", "bound c < LIMIT", "bound hasRoom"]);
  const text = [
    "model Limited",
    declared,
    isAlias ? "type Count = 0..LIMIT" : "",
    growth.declarations ?? "",
    "process Node as node {",
    `volatile x: ${growth.type} = ${growth.initial}`,
    "volatile c: 0..999 = 0",
    "volatile mark: 0..2 = 0",
    bound.includes("hasRoom") ? "define hasRoom = c < LIMIT" : "",
    `action grow${growth.parameters ?? ""} ${guards.length > 0 ? `when ${guards.join(" ∧ ")}` : ""} ${bound} {`,
    `c += 1; mark := 1; ${growth.body} }`,
    growth.actions ?? "",
    "}\nterminal when True\n",
  ]
    .join("\n")
    .replaceAll("RANGE", isAlias ? "Count" : "0..LIMIT")
    .replaceAll("LIMIT", spelling)
    .replaceAll("#", `${limit}`);
  // The step that exceeds the limit is compared too, if the type can be widened.
  const wrongStep = bug === "wrong value" ? limit + Number(!growth.isEnumerated && dice.chance(70)) : -1;
  const stateAt = (c: number) => ({ x: growth.x(c, limit), c, mark: c === wrongStep ? 2 : Math.min(c, 1) });
  const code: Process = {
    recover: () => stateAt(0),
    inputs: () => [{ type: "next" }],
    step: ({ c }, { type }) =>
      type === "next" && c < 20
        ? { state: stateAt(c + 1), ...(growth.sent && { send: { type: "Note", to: "sink", v: growth.sent(c + 1) } }) }
        : undefined,
  };
  const action = dice.one(["grow", null]);
  const events = upTo(20).map((c) => ({
    node: "node",
    action,
    set: stateAt(c),
    msg: { sent: growth.sent ? [{ message: "Note", from: "node", to: "sink", fields: { v: growth.sent(c) } }] : [] },
  }));
  return { text, code, events, nodes: growth.sent ? ["node", "sink"] : ["node"] };
}
