/** Compares the checks of generated protocols with duplicates against `explicit-network.ts`. */
import { expect, it } from "vitest";
import { createMachine, type State, storedEnvelopes } from "../../../src/checker/interpreter/index.ts";
import type { Model } from "../../../src/language/ir/index.ts";
import { compareGenerated, NothingCompared } from "../../comparisons.ts";
import { createSession } from "../../e2e/docs/session.ts";
import type { Sample } from "../../sample.ts";
import { compare } from "../../unit/checker/engine/differential.ts";
import { compareReduced } from "../../unit/checker/engine/symmetry/comparison.ts";
import { rolled } from "../soundness/dice.ts";
import { modelIn } from "../soundness/examine.ts";
import { explore, modelOf, type Protocol, protocol, viewOf } from "./explicit-network.ts";

const maxWorlds = 1500;

/** What a user can see of the states that the interpreter reaches. Undefined if a network overflows. */
function viewsOf(subject: Protocol, model: Model): ReadonlySet<string> | undefined {
  const machine = createMachine(model);
  const states = new Map(machine.initialStates().states.map((state) => [machine.key(state), state]));
  for (const state of states.values()) {
    const { steps, failures } = machine.expand(state);
    if (failures.length > 0) return undefined;
    for (const { target } of steps) states.set(machine.key(target), target);
  }
  const phases = model.variables.filter(({ name }) => name === "phase");
  const view = (state: State): string =>
    viewOf(
      subject,
      phases.flatMap((variable) => variable.process!.members.map((member) => state.get(variable, member))),
      model.networks
        .flatMap(({ id }) => storedEnvelopes(state, id))
        .map(({ message, from, to }) => ({ type: message.name as "Job", from, to })),
    );
  return new Set([...states.values()].map(view));
}

async function compareProtocol(seed: number, run: number): Promise<boolean> {
  const subject = rolled(protocol, seed, run);
  const expected = explore(subject, maxWorlds);
  if (!expected) throw new NothingCompared("the protocol is too large");
  const text = modelOf(subject);
  const model = modelIn(text);
  expect(compare(model, 400).difference, text).toBeUndefined();
  if (subject.workers.length > 1) expect((await compareReduced(model, 400)).differences, text).toEqual([]);
  const views = viewsOf(subject, model);
  if (!views) {
    // The extra room is enough for a protocol that keeps to its capacities without duplicates.
    expect(viewsOf(subject, modelIn(modelOf({ ...subject, total: 0 }))), text).toBeUndefined();
    throw new NothingCompared("a network overflows");
  }
  expect([...views].sort(), text).toEqual([...expected.views].sort());

  // Which of two equal messages leaves first hides nothing, unless less room means more behaviours, as with `drop`.
  if (subject.total !== undefined && subject.networks.every(({ overflow }) => overflow !== "drop"))
    for (const view of explore(subject, 4 * maxWorlds, true)?.views ?? [])
      expect(views.has(view), text + view).toBe(true);
  if (subject.total === undefined)
    for (const view of explore({ ...subject, total: 2 }, maxWorlds)?.views ?? [])
      expect(views.has(view), text + view).toBe(true);

  const session = createSession(300);
  session.files.set("m.spec", text);
  const options = run % 3 === 0 ? ["--engine", "interpreter"] : ["--reduce", "auto", "--symmetry", "auto"];
  for (const [name, isFound, exit] of [
    ["Claim", expected.isViolated, 12],
    ["deadlock", expected.canDeadlock, 11],
  ] as const) {
    const { code, text: report } = await session.run([
      "m.spec",
      "--only",
      name,
      ...options,
      "--trace-out",
      "m.itf.json",
    ]);
    // A generated protocol may get warnings.
    expect(isFound ? [exit] : [0, 15], text + report).toContain(code);
    if (isFound) expect((await session.run(["--replay", "m.itf.json"])).text, text).toContain("still a counterexample");
  }
  return expected.isViolated;
}

export function explicitNetworkTests(sample: Sample): void {
  const [batches, count] = sample.isExtended ? [5, 300] : [1, 60];
  for (const [batch, seed] of sample.seeds(batches).entries())
    it(`a generated protocol has the states and verdicts of an explicit network (${batch + 1})`, {
      tags: "slow",
      timeout: 900_000,
    }, async () => {
      const failing = (await compareGenerated(count, (run) => compareProtocol(seed, run))).filter(Boolean);
      expect(failing.length).toBeGreaterThan(count / 10);
      expect(failing.length).toBeLessThan(count);
    });
}
