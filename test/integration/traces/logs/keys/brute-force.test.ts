/**
 * Compares `window` and `lost` with a brute force over the interpreter's states: every short sequence of events is a key,
 * which is possible if it can follow some reachable state, with some further steps in between.
 */
import { describe, expect, it } from "vitest";
import { createMachine, type State, type Step } from "../../../../../src/checker/interpreter/index.ts";
import { lower } from "../../../../../src/language/ir/index.ts";
import { checkModel, linesOf, outcomes } from "../../../../unit/traces/logs/keys/order-logs.ts";
import { requestOf } from "../../../../unit/traces/logs/logs.ts";

const order = (refund: string, more = "") => `param Max = 3
  state status: Absent | Pending | Paid | Shipped | Refunded = Absent
  state total: 0..Max = 0
  state refunded: 0..Max = 0
  action create(cents in 1..Max) when status = Absent { status := Pending; total := cents }
  action pay when status = Pending { status := Paid }
  action ship when status = Paid { status := Shipped }
  ${more}
  action refund(cents in 1..Max) when status = Shipped and refunded + cents <= total { refunded += cents; ${refund} }`;
const orderEvents = "create:2 pay ship refund:1 refund:2";

interface Subject {
  readonly model: string;
  readonly events: string;
  /** Whether `Max` is in `grow`. The brute force then gives it room for every sum of the events. */
  readonly grows?: true;
}

const growing = (refund: string, more?: string): Subject => ({
  model: order(refund, more),
  events: orderEvents,
  grows: true,
});
const subjects: Record<string, Subject> = {
  "an `if`": growing("if refunded = total { status := Refunded }"),
  "a conditional value": growing("status := if refunded = total then Refunded else Shipped"),
  "a definition": growing("status := after()", "define after() = if refunded < total then Shipped else Refunded"),
  "a `match`": growing(`let rest: Option<0..Max> = if refunded < total then Some(total - refunded) else None
    match rest {
      None { status := Refunded }
      Some(_) { }
    }`),
  "a `return`": growing("if refunded < total { return }; status := Refunded"),
  "a procedure with `return`": growing(
    "settle(total - refunded)",
    "procedure settle(rest: 0..Max) { if rest > 0 { return }; status := Refunded }",
  ),
  "a loop": growing("for part in 1..total { if part = refunded and part = total { status := Refunded } }"),
  "fixed amounts": { model: order("if refunded = total { status := Refunded }"), events: `${orderEvents} refund:3` },
  "comparisons of a large number": {
    model: `state n: 0..100 = 0
      state isOn: Bool = False
      action up when n < 100 { n += 1 }
      action down when 0 < n { n -= 1 }
      action high when n >= 5 { isOn := True }
      action low { require 2 > n; isOn := False }
      action edge { isOn := n + 1 > 5 }
      action wipe when isOn { n := 0 }`,
    events: "high low edge wipe",
  },
  "comparisons with a size": {
    model: `param Max = 3
      state n: 0..Max = 0
      action up when n < Max { n += 1 }
      action room when n < Max { }
      action full when Max <= n { }`,
    events: "room full",
    grows: true,
  },
  "flags that imply each other": {
    model: `state isPaid: Bool = False
      state isPacked: Bool = False
      state isSent: Bool = False
      action pay when not isPaid { isPaid := True }
      action pack when isPaid and not isPacked { isPacked := True }
      action post when not isSent { isSent := True }
      action track when isSent { }
      invariant PackedFirst: isSent => isPacked`,
    events: "pay pack post track",
  },
  "a queue and a pick": {
    model: `state queue: Seq<1..2, 2> = []
      state mode: Idle | Fast | Slow = Idle
      action put(cents in 1..2) when len(queue) < 2 and mode != Slow { append cents to queue }
      action take(cents in 1..2) when len(queue) > 0 and head(queue) = cents { queue := tail(queue) }
      action tune when mode = Idle and len(queue) = 2 { pick fast in Bool; mode := if fast then Fast else Slow }
      action rest when mode = Slow and queue = [] { mode := Idle }`,
    events: "put:1 take:1 take:2 tune rest",
  },
  "two processes": {
    model: `state isOpen: Bool = False
      process Worker as w[1..2] {
        durable phase: Idle | Busy | Done = Idle
        action begin when phase = Idle and isOpen { phase := Busy }
        action finish when phase = Busy { phase := Done }
      }
      action open when not isOpen { isOpen := True }`,
    events: "open begin finish",
  },
};

/** The sequences of up to `length` events. */
const sequencesOf = (events: readonly string[], length: number): readonly string[] =>
  length === 1
    ? events
    : [...events, ...sequencesOf(events, length - 1).flatMap((start) => events.map((last) => `${start} ${last}`))];

/** Returns whether a key is possible with at most `lost` further steps, from an initial state or any reachable one. */
function bruteForce({ model, grows }: Subject): (key: string, hasWindow: boolean, lost: number) => boolean {
  const { program, unit, settings } = requestOf(`model M\n${model}`, "", grows ? { settings: "Max = 8" } : {});
  const machine = createMachine(lower(program, unit, settings).value!);
  const holds = ({ target }: Step) =>
    machine.model.properties.every((one) => (machine.property(one, target) as { value: boolean }).value);
  const eventOf = ({ label: { action, parameters } }: Step) => [action.name, ...parameters.map(({ value }) => value)];
  const initial = machine.initialStates().states;
  const states = new Map<string, State>(initial.map((state) => [machine.key(state), state]));
  const edges = new Map<string, readonly (readonly [string, string])[]>();
  for (const [key, state] of states) {
    const steps = machine.expand(state).steps.filter(holds);
    for (const { target } of steps) states.set(machine.key(target), target);
    edges.set(
      key,
      steps.map((step) => [eventOf(step).join(":"), machine.key(step.target)]),
    );
  }
  return (key, hasWindow, lost) => {
    const after = (from: Iterable<string>, event?: string) =>
      [...from].flatMap((state) => edges.get(state)!.flatMap(([name, to]) => ((event ?? name) === name ? to : [])));
    /** By the number of lost lines. */
    let reached = [new Set(hasWindow ? states.keys() : initial.map((state) => machine.key(state)))];
    for (const event of key.split(" ")) {
      for (let count = 1; count <= lost; count++)
        reached[count] = new Set([...(reached[count] ?? []), ...after(reached[count - 1]!)]);
      reached = reached.map((from) => new Set(after(from, event)));
    }
    return reached.some(({ size }) => size > 0);
  };
}

/** More lines than any key lacks, so that `lost`, which is a total, decides nothing. */
const [lost, gap] = [1000, 16];

async function compare(subject: Subject, length: number, mapping: { window?: number; lost?: number }): Promise<void> {
  const keys = sequencesOf(subject.events.split(" "), length);
  const isPossible = bruteForce(subject);
  const impossible = keys.filter((key) => !isPossible(key, "window" in mapping, mapping.lost ? gap : 0));
  const lines = linesOf(Object.fromEntries(keys.map((key) => [key, key])));
  const grow = subject.grows ? ["Max"] : [];
  const result = await checkModel(subject.model, lines, { ...mapping, grow, required: false }, { gap });
  expect(result.undecided).toEqual([]);
  expect(result.failures.flatMap((one) => one.keys).sort()).toEqual(impossible.sort());
  expect(result.unchecked).not.toEqual([]);
}

describe.each(Object.entries(subjects))("a model with %s fails exactly the impossible keys", (_, subject) => {
  it("with `window`", () => compare(subject, 3, { window: Infinity }));
  it("with `window` and `lost`", () => compare(subject, subject.grows ? 2 : 3, { window: Infinity, lost }));
  it("with `lost`", { tags: "slow" }, () => compare(subject, subject.grows ? 2 : 3, { lost }));
});

it("fails exactly the impossible orders of three events, with `window` and `lost`", { tags: "slow" }, () =>
  compare(subjects["an `if`"]!, 3, { window: Infinity, lost }),
);

it("names the condition of a first event that is false in every start", async () => {
  const model = order("", "action tip(cents in 1..Max) when status = Shipped and cents > 1 { }");
  const { failures } = await checkModel(model, linesOf({ a: "tip:1" }), { window: Infinity, grow: ["Max"] });
  expect(failures).toMatchObject([{ cause: "`tip` is not enabled: cents > 1 is false" }]);
});

it("forgets a comparison once its variable changes", async () => {
  const model = `state n: 0..100 = 0
    action up when n < 100 { n += 1 }
    action low when n < 50 { }
    action high when n >= 50 { }`;
  const lines = linesOf({ changed: "high", later: "low up high", same: "low high", back: "high low" });
  const result = await checkModel(model, lines, { window: Infinity });
  expect(outcomes(result)).toEqual({
    changed: "began earlier",
    later: "began earlier",
    same: "rejected",
    back: "rejected",
  });
});

describe("a limit of the search", () => {
  const window = { window: Infinity, grow: ["Max"], required: false };

  it("on the ways through an action leaves a key undecided", async () => {
    const conditions = Array.from({ length: 9 }, (_, at) => `if refunded * total = ${at} { status := Refunded }`);
    const lines = linesOf({ possible: "ship refund:1", impossible: "refund:1 ship", twice: "ship ship" });
    const result = await checkModel(order(conditions.join("\n")), lines, window);
    expect(outcomes(result)).toEqual({ possible: "began earlier", impossible: "undecided", twice: "rejected" });
    expect(result.undecided[0]!.reason).toContain("`refund` can go more than 256 ways");
  });

  it("on the states before the log leaves a key undecided", async () => {
    const counters = ["a", "b", "c"].map(
      (name) => `state ${name}: 0..15 = 0\naction ${name}Up when ${name} < 15 { ${name} += 1 }`,
    );
    const model = `${counters.join("\n")}
      action near when a = 2 { a := 0 }
      action far when a + b + c = 45 { }`;
    const result = await checkModel(model, linesOf({ near: "near", far: "far", twice: "near near" }), {
      ...window,
      grow: [],
    });
    expect(outcomes(result)).toEqual({ near: "began earlier", far: "undecided", twice: "rejected" });
  });

  it("on the sizes leaves a key undecided, unless `grow` says what they mean", async () => {
    const outcomeWith = async (grow?: string[]) =>
      outcomes(await checkModel(order(""), linesOf({ a: "refund:2 refund:2" }), { ...window, grow })).a;
    expect(await outcomeWith(["Max"])).toBe("began earlier");
    expect(await outcomeWith([])).toBe("rejected");
    const fixed = order("").replaceAll("..Max", "..3");
    const result = await checkModel(fixed, linesOf({ a: "refund:2 refund:2", b: "ship ship" }), { window: Infinity });
    expect(outcomes(result)).toEqual({ a: "undecided", b: "rejected" });
  });

  it("on lost lines leaves a key undecided, unless no number of them helps", async () => {
    const model = `state n: 0..9 = 0
      state isDone: Bool = False
      action up when n < 9 { n += 1 }
      action finish when n = 5 and not isDone { isDone := True }`;
    const outcomesWith = async (lost: number, gap?: number) =>
      outcomes(await checkModel(model, linesOf({ a: "finish", b: "finish finish" }), { lost, grow: [] }, { gap }));
    expect(await outcomesWith(4)).toEqual({ a: "rejected", b: "rejected" });
    expect(await outcomesWith(5)).toEqual({ a: "lost lines", b: "rejected" });
    expect(await outcomesWith(5, 3)).toEqual({ a: "undecided", b: "rejected" });
  });

  it("does not fail a key that has three damaged lines", async () => {
    const damaged = ["create", "pay", "ship"].map((action) => `{"key":"a","action":"${action}","kg":NaN}`);
    const lines = [...damaged, ...linesOf({ a: "refund:1" })] as object[];
    const result = await checkModel(order(""), lines, { grow: ["Max"], required: false });
    expect(result.undecided).toMatchObject([{ keys: ["a"], reason: expect.stringContaining("`lost: 3`") }]);
  });
});
