/**
 * Compares solved choices with plain enumeration. A random model with a large bound produces a run, which is then
 * often falsified. `conform` gets the model with a tiny bound and no arguments, and must agree with a search of all
 * steps of the large model.
 */
import { resolve } from "node:path";
import { expect, it } from "vitest";
import { files } from "../../../src/api/model-file.ts";
import { main } from "../../../src/apps/cli/main.ts";
import { createMachine, type Machine, type State } from "../../../src/checker/interpreter/index.ts";
import { Values } from "../../../src/conformance/compare/index.ts";
import { withTexts } from "../../../src/host/files.ts";
import { jobsOf } from "../../../src/runs/jobs.ts";
import { compareGenerated, NothingCompared } from "../../comparisons.ts";
import { bucketOf, type Sample } from "../../sample.ts";
import { createFakeHost } from "../../unit/apps/cli/fake-host.ts";
import { logOf } from "../../unit/traces/logs/command-run.ts";

const terms = [
  "x",
  "a + x",
  "2 * x + 1",
  "x + x div 3",
  "min(x, b + 4)",
  "max(x, a)",
  "x mod 5",
  "abs(x - a)",
  "next(x)",
  "if x > 6 then x else a",
  "hidden + x",
];
const conditions = [
  "x > 0",
  "x > a",
  "x != b",
  "x notin used",
  "x mod 2 = 1",
  "x + a <= 17",
  "x = hidden",
  "x <= hidden",
  "x in used or x > 5",
  "rows[x] = 0",
  "Some(x) != last",
  "(forall e in items: e.n < x)",
];
const statements = [
  "a := T",
  "b := T",
  "a := T",
  "hidden := x",
  "hidden := x",
  "b := hidden",
  "insert x into used",
  "remove x from used",
  "last := Some(T)",
  "append { n: T } to items",
  "rows[x] := 1",
  "if C { a := x } else { b := x }",
  "pick y in 0..1 { b := 2 * x + y }",
];

/** Runs choose only values up to `largestChoice`, so that the reference's bound plays no part. */
const [largestChoice, referenceBound] = [12, 90];
/** About one model in 400 hides every choice, and its reference would search 91³ states for minutes. */
const maxReferenceStates = 2000;

function modelOf(oneOf: <Item>(items: readonly Item[]) => Item): string {
  const statement = () => oneOf(statements).replace("T", oneOf(terms)).replace("C", oneOf(conditions));
  const actions = ["first", "second", "third"].map((name) => {
    const [condition, body] = [oneOf(conditions), `${statement()}; ${statement()}`];
    return oneOf([
      `action ${name}(x in Amount) when ${condition} { ${body} }`,
      `action ${name} { pick x in Amount where ${condition} { ${body} } }`,
      `action ${name} { pick x in 1..Max where ${condition} { ${body} } }`,
    ]);
  });
  return `model Random
param Max = 2
type Amount = 0..Max
define next(n: Int): Int = n + 1
process Node as node {
  durable a: Amount = 0
  durable b: Amount = 0
  durable hidden: Amount ${oneOf(["= 0", "= 0", "in Amount"])}
  durable last: Option<Amount> = None
  durable used: Set<Amount> = {}
  durable items: Seq<{ n: Amount }, 9> = []
  durable rows: Map<Amount, 0..1> = { k: 0 for k in Amount }
  ${actions.join("\n  ")}
}`;
}

interface Event {
  readonly action: string;
  readonly set: Record<string, unknown>;
}

const values = new Values();

function shownIn({ model }: Machine, state: State): Event["set"] {
  const shown = model.variables.filter(({ name }) => name !== "hidden" && name !== "rows");
  return Object.fromEntries(shown.map((one) => [one.name, values.write(one.type, state.get(one, "node"))]));
}

/** Searches depth first through every step of the named actions. */
function isPossible(machine: Machine, state: State, events: readonly Event[], seen: Set<string>): boolean {
  const [event, ...rest] = events;
  if (!event) return true;
  if (seen.size === seen.add(`${events.length} ${machine.key(state)}`).size) return false;
  if (seen.size > maxReferenceStates) throw new NothingCompared("the reference has too many states");
  const action = machine.model.actions.find(({ name }) => name === event.action)!;
  const fits = (target: State) => JSON.stringify(shownIn(machine, target)) === JSON.stringify(event.set);
  return machine
    .take(state, { action })
    .steps.some(({ target }) => fits(target) && isPossible(machine, target, rest, seen));
}

async function compareOn(seed: string): Promise<void> {
  let draws = 0;
  const oneOf = <Item>(items: readonly Item[]): Item => items[bucketOf(`${seed} ${draws++}`, items.length)]!;
  const text = modelOf(oneOf);
  const found = jobsOf(
    "m.spec",
    { set: { Max: referenceBound } },
    withTexts(files, new Map([[resolve("m.spec"), text]])),
  );
  if ("diagnostics" in found) throw new Error(`${found.diagnostics[0]!.message}\n${text}`);
  const machine = createMachine(found.jobs[0].model);
  const { states } = machine.initialStates();
  let state = oneOf(states.slice(0, largestChoice));
  const events: Event[] = [];
  while (events.length < 3) {
    const steps = machine
      .expand(state)
      .steps.filter(({ label }) =>
        [...label.parameters, ...label.picks].every(({ value }) => Number(value) <= largestChoice),
      );
    const step = oneOf(steps);
    state = step?.target ?? state;
    events.push({ action: step?.label.action.name ?? "first", set: shownIn(machine, state) });
  }
  const [{ set }, name] = [oneOf(events), oneOf(["a", "b"])];
  set[name] = Number(set[name]) + oneOf([0, 0, 1, 3]);

  const seen = new Set<string>();
  const expected = states.some((start) => isPossible(machine, start, events, seen)) ? 0 : 12;
  const log = logOf(
    "Random",
    ["node"],
    events.map((event) => ({ node: "node", ...event })),
    { variables: Object.keys(set), args: false },
  );
  const host = createFakeHost(new Map(Object.entries({ "m.spec": text, "run.jsonl": log })));
  const code = await main(["conform", "m.spec", "run.jsonl", "--grow", "Max", "--max-time", "25"], host);
  expect(code, [text, log, ...host.written.map((one) => one.text)].join("\n")).toBe(expected);
}

export function observedValueTests(sample: Sample): void {
  it.each(sample.seeds(sample.isExtended ? 400 : 60))("agrees with enumeration on random model %#", (seed) =>
    compareGenerated(1, (run) => compareOn(run === 0 ? `${seed}` : `${seed}.${run}`)),
  );
}
