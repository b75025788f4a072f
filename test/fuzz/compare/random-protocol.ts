/**
 * Generates a random model together with an implementation of it. Both are made from one list of rules, so most pairs
 * conform. Some implementations get a bug, which may or may not be reachable.
 *
 * The rules also read and write what only the model has: global variables, other processes and sent messages. These
 * are the dependencies that a transition table must not overlook.
 */
import type { Process, Protocol, Step } from "lockstep";
import type { Dice } from "../soundness/dice.ts";

type Kind = "A" | "B";
interface Memory {
  d: number;
  v: number;
}

/** An integer in 0..2, as model text and as code. `x` is the field of the received message. */
interface Term {
  text: string;
  of(memory: Memory, x: number): number;
}

interface Rule {
  kind: Kind;
  /** An action, or the message that a handler receives. */
  name: string;
  isHandler: boolean;
  guard?: { term: Term; value: number };
  d?: Term;
  v?: Term;
  /** A write to shared memory. */
  flag?: Term;
  send?: { type: string; term: Term };
  /** Text that only the model has. */
  hiddenGuard?: string;
  bound?: string;
  hiddenBody?: string;
}

const messages = [
  { type: "Peer", from: "A", to: "A" },
  { type: "Down", from: "A", to: "B" },
  { type: "Up", from: "B", to: "A" },
] as const;

function termOf(dice: Dice, isHandler: boolean): Term {
  const constant = dice.between(0, 2);
  const terms: Term[] = [
    { text: `${constant}`, of: () => constant },
    { text: "d", of: ({ d }) => d },
    { text: "v", of: ({ v }) => v },
    { text: "min(d + 1, 2)", of: ({ d }) => Math.min(d + 1, 2) },
    { text: "(v + 1) mod 2", of: ({ v }) => (v + 1) % 2 },
  ];
  return isHandler && dice.chance(50) ? { text: "msg.x", of: (_memory, x) => x } : dice.one(terms);
}

function ruleOf(dice: Dice, kind: Kind, name: string, isHandler: boolean, features: Features): Rule {
  const maybe = <T>(percent: number, make: () => T) => (dice.chance(percent) ? make() : undefined);
  const term = () => termOf(dice, isHandler);
  const bounds = ["g < 2", "g ≠ 1"];
  if (features.hasShared) bounds.push("∀ p ∈ B: p.flag < 2", "∃ p ∈ B: p.flag = 0");
  if (features.isSet) bounds.push("¬sent(Up { x: 1 })");
  const bodies = ["g := min(g + 1, 2)", "g := d"];
  if (features.isNondeterministic) bodies.push("pick n in 0..1; g := n");
  return {
    kind,
    name,
    isHandler,
    guard: isHandler ? undefined : { term: termOf(dice, false), value: dice.between(1, 2) },
    d: maybe(50, term),
    v: maybe(50, term),
    flag: features.hasShared && kind === "B" ? maybe(60, term) : undefined,
    send: maybe(isHandler ? 35 : 80, () => ({
      type: dice.one(messages.filter(({ from }) => from === kind)).type,
      term: term(),
    })),
    hiddenGuard: features.isNondeterministic && !isHandler ? maybe(15, () => "g ≠ 1") : undefined,
    bound: maybe(30, () => dice.one(bounds)),
    hiddenBody: maybe(35, () => dice.one(bodies)),
  };
}

function ruleText({ name, isHandler, guard, hiddenGuard, bound, d, v, flag, send, hiddenBody }: Rule): string {
  const conditions = [guard && `${guard.term.text} ≠ ${guard.value}`, hiddenGuard].filter(Boolean);
  const body = [
    d && `d := ${d.text}`,
    v && `v := ${v.text}`,
    flag && `flag := ${flag.text}`,
    send && `broadcast ${send.type} { x: ${send.term.text} }`,
    hiddenBody,
  ];
  const when = conditions.length > 0 ? ` when ${conditions.join(" ∧ ")}` : "";
  const head = `${isHandler ? "on" : "action"} ${name}${when}${bound ? ` bound ${bound}` : ""}`;
  return `  ${head} { ${body.filter(Boolean).join("; ")} }`;
}

/** With `bug`, a node in that state forgets to store `d`, or sends the wrong value. */
function codeOf(rules: readonly Rule[], hasPayload: boolean, bug?: Memory & { isInSend: boolean }): Process {
  return {
    recover: ({ d = 0 }) => ({ d, v: 0 }),
    step(before: Memory, { type, x }, me): Step | undefined {
      const rule = rules.find(({ name }) => name === type);
      if (!rule || (rule.guard && rule.guard.term.of(before, x) === rule.guard.value)) return undefined;
      const isWrong = bug?.d === before.d && bug.v === before.v;
      const state = { ...before };
      state.d = rule.d?.of(state, x) ?? state.d;
      state.v = rule.v?.of(state, x) ?? state.v;
      const store = state.d === before.d || (isWrong && !bug.isInSend) ? {} : { store: { d: state.d } };
      const share = rule.flag && { share: { [me.name]: { flag: rule.flag.of(state, x) } } };
      if (!rule.send) return { state, ...store, ...share };
      const { to } = messages.find((one) => one.type === rule.send!.type)!;
      const value = isWrong && bug.isInSend ? 2 : rule.send.term.of(state, x);
      const payload = hasPayload && rule.send.type === "Peer" ? { twice: value * 2 } : {};
      const send = { type: rule.send.type, to: me.nodes[to]!.filter((name) => name !== me.name), x: value, ...payload };
      return { state, ...store, ...share, send };
    },
  };
}

interface Features {
  isSet: boolean;
  hasShared: boolean;
  isNondeterministic: boolean;
}

export interface RandomProtocol extends Features {
  text: string;
  definition: Omit<Protocol, "model">;
}

export function randomProtocol(dice: Dice): RandomProtocol {
  const discipline = dice.one(["unordered", "fifo", "set"]);
  const features = { isSet: discipline === "set", hasShared: dice.chance(30), isNondeterministic: dice.chance(25) };
  const capacity = `capacity ${dice.one(["2", "3", "1 each", "2 each", "3 each"])} overflow ${dice.one(["block", "drop", "bound"])}`;
  const rules = (["A", "B"] as const).flatMap((kind) => [
    ...Array.from({ length: dice.between(1, 2) }, (_, at) => ruleOf(dice, kind, `act${kind}${at}`, false, features)),
    ...messages.filter(({ to }) => to === kind).map(({ type }) => ruleOf(dice, kind, type, true, features)),
  ]);
  const isReset = !features.isSet && dice.chance(30);
  if (isReset)
    for (const kind of dice.some(["A", "B"] as const, 75)) {
      const term = termOf(dice, false);
      rules.push({
        ...ruleOf(dice, kind, "disconnect", false, features),
        guard: undefined,
        hiddenGuard: undefined,
        isHandler: true,
        v: term,
      });
    }
  const isByzantine = dice.chance(15);
  const faults = [
    dice.one(["", "fault crash { total: 1 }", "fault restart { total: 1 }"]),
    ...dice.some(["fault partition { total: 1 }", "fault pause { total: 1 }"], 12),
    ...(features.isSet
      ? []
      : [dice.one(["", "fault loss", "fault loss { total: 1 }", "fault duplication { total: 1 }"])]),
    isReset ? "fault disconnect { total: 1 }" : "",
    isByzantine ? "fault byzantine { of: B, atOnce: 1 }" : "",
  ];
  const rulesOf = (kind: Kind) => rules.filter((rule) => rule.kind === kind);
  const processText = (kind: Kind, count: number) =>
    `process ${kind} as ${kind.toLowerCase()}[1..${count}] {\n  durable d: 0..2 = 0\n  volatile v: 0..2 = 0\n${features.hasShared && kind === "B" ? "  shared flag: 0..2 = 0\n" : ""}${rulesOf(kind).map(ruleText).join("\n")}\n}`;
  const text = [
    "model Random",
    ...messages.map(({ type, from, to }) => `message ${type} { x: 0..2 } from ${from} to ${to}`),
    `network ${discipline} ${features.isSet ? "" : capacity}`,
    "state g: 0..2 = 0",
    processText("A", 2),
    processText("B", dice.between(1, 2)),
    ...faults,
    dice.chance(20) ? "constraint sum(p.d for p in A) ≤ 2" : "",
    "reachable Both: ∀ p ∈ A: p.d = 1",
    "terminal when True\n",
  ].join("\n");
  const hasPayload = dice.chance(30);
  const bug = dice.chance(35) ? { d: dice.between(0, 2), v: dice.between(0, 2), isInSend: dice.chance(50) } : undefined;
  const isComplete = dice.chance(60);
  const processes = { A: codeOf(rulesOf("A"), hasPayload, bug), ...(isComplete && { B: codeOf(rulesOf("B"), false) }) };
  const outside = dice.one([false, "edge"] as const);
  const total = (states: ReadonlyMap<string, Memory>) => [...states.values()].reduce((sum, { v }) => sum + v, 0);
  const definition = {
    processes,
    accept: messages.map(({ type }) => `unsent-message ${type}`),
    ...(hasPayload && { messages: { Peer: ({ x }: { x: number }) => ({ x }) } }),
    ...(dice.chance(25) && { within: (states: ReadonlyMap<string, Memory>) => total(states) < 3 || outside }),
    ...(isComplete &&
      dice.chance(30) && {
        goal: { missing: (states: ReadonlyMap<string, Memory>) => (total(states) < 4 ? undefined : "too large") },
      }),
  };
  return { ...features, text, definition };
}
