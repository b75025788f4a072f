/**
 * Compares the Byzantine generals' code with `byzantine-generals.spec`. That model makes the calls of OM(m) one at a
 * time, while the code makes them concurrently, so lock-step cannot compare the two. This test compares whole
 * behaviours instead: given the same messages from the traitors, the loyal generals must send the same messages and
 * make the same decisions.
 */
import { effectsOf, type Process } from "lockstep";
import { expect, it } from "vitest";
import type { Machine, State, Step } from "../../../src/checker/interpreter/index.ts";
import { nodesOf } from "../../../src/conformance/compare/index.ts";
import { createRandom } from "../../../src/conformance/simulation/random.ts";
import generals from "../../../src/protocols/byzantine-generals/index.ts";
import { machineOf } from "../../e2e/models/model.ts";

type Choose = <Item>(items: readonly Item[]) => readonly Item[];
type Message = { readonly type: string; readonly from: string; readonly to: string; readonly [field: string]: unknown };

/**
 * Enumerates behaviours with the generals acting in one fixed order. The only choices left are what the traitors send,
 * if anything.
 */
function* behaviours(machine: Machine, state: State, choose: Choose): Generator<readonly Step[]> {
  const { steps } = machine.expand(state);
  if (steps.length === 0) yield [];
  else
    for (const step of choose(steps.filter(({ label }) => label.self === steps[0]!.label.self)))
      for (const rest of behaviours(machine, step.target, choose)) yield [step, ...rest];
}

/** Runs the code of the loyal generals. Each round ends once all of its messages have been delivered. */
function runGenerals({ model }: Machine, traitors: readonly string[], order: unknown, lies: readonly Message[]) {
  const code = generals.processes.General as Process;
  const loyal = nodesOf(model, generals.processes).flatMap(({ me }) => (traitors.includes(me.name) ? [] : [me]));
  const states = new Map(loyal.map((me) => [me.name, code.recover({}, me)]));
  const toAll = (type: string) => loyal.map(({ name }): Message => ({ type, order, from: "client", to: name }));
  const rounds = [[...toAll("begin"), ...lies], ...loyal.map(() => toAll("endRound"))];
  for (const messages of rounds)
    for (const { to: from, ...input } of messages) {
      const me = loyal.find(({ name }) => name === from)!;
      const steps = [code.step(states.get(from), input, me) ?? []].flat();
      states.set(from, steps[0]?.state ?? states.get(from));
      for (const one of effectsOf({ steps }).sent)
        if (one.type === "Oral" && states.has(one.to)) messages.push({ ...one, from });
    }
  return { states, told: rounds.flat().filter(({ type }) => type === "Oral") };
}

function compare(machine: Machine, steps: readonly Step[]): void {
  const words = (state: State, name: string, owner?: string): readonly string[] =>
    machine.show(state.get(machine.model.variables.find((one) => one.name === name)!, owner)).match(/\w+/g) ?? [];
  const heard = steps.flatMap(({ label: { envelope }, target }) => {
    if (!envelope) return [];
    const { from, to, fields } = envelope;
    return [{ type: "Oral", from, to, call: words(target, "calls").slice(1), order: machine.show(fields.get(0)!) }];
  });
  const end = steps.at(-1)!.target;
  const traitors = words(end, "byzantine");
  const lies = heard.filter(({ from }) => traitors.includes(from));
  const { states, told } = runGenerals(machine, traitors, words(end, "order")[0], lies);
  const texts = (messages: readonly Message[]) =>
    messages.map(({ call, to, order }) => `${call} ${to} ${order}`).sort();
  expect(texts(told)).toEqual(texts(heard));
  for (const [name, { decision }] of states)
    if (name !== "g1") expect(["Some", decision]).toEqual(words(end, "decision", name));
}

function compared(config: string, choose: Choose, times = 1): number {
  const machine = machineOf("models/byzantine-generals.spec", { config });
  const { states } = machine.initialStates();
  const starts = Array.from({ length: times }, () => choose(states)).flat();
  const all = starts.flatMap((state) => [...behaviours(machine, state, choose)]);
  for (const steps of all) compare(machine, steps);
  return all.length;
}

it("three generals match the model, whatever a traitor sends", () => {
  expect(compared("three", (all) => all)).toBe(32);
});

it("four generals match the model, and so do seven in OM(2) with random forged messages", () => {
  const random = createRandom(1);
  expect(compared("default", (all) => all)).toBe(110);
  expect(compared("deep", (all) => [random.pick(all)], 3)).toBe(3);
});
