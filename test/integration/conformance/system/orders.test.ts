/**
 * Compares the rule for overlapping calls with a brute-force search over the whole history of a run. The models are random
 * automata with guards, choices and an urgent action. The systems follow them, but race, lose and repeat calls at random.
 */
import { setImmediate } from "node:timers/promises";
import { expect, it } from "vitest";
import { createRandom, type Random } from "../../../../src/conformance/simulation/index.ts";
import { lockstep } from "../../../../src/index.ts";
import { slowIf } from "../../../tiers.ts";
import { definitionOf } from "./systems.ts";

const [size, names] = [6, ["a", "b", "c"]];
/** In the last state, the urgent action is enabled. */
const busy = size - 1;
const isLow = (n: number) => n < 3;

function automaton(random: Random) {
  const row = <T>(item: () => T) => Array.from({ length: size }, item);
  const actions = Object.fromEntries(
    names.map((name) => {
      const next = row(() => random.between(0, busy));
      const other = next.map((n) => (random.chance(0.2) ? random.between(0, busy) : n));
      return [name, { isEnabled: row(() => random.chance(0.8)), next, other, answer: row(() => random.between(1, 3)) }];
    }),
  );
  const rest = random.between(0, busy - 1);
  const text = Object.entries(actions).map(
    ([name, { isEnabled, next, other, answer }]) => `action ${name} when [${isEnabled.map(Number)}][n + 1] = 1 {
      said := [${answer}][n + 1]
      pick m in {[${next}][n + 1], [${other}][n + 1]} { n := m; low := m < 3 }
    }`,
  );
  return {
    text: `state n: 0..${busy} = 0\nstate low: Bool = True\nghost said: 0..3 = 0\n${text.join("\n")}
      urgent action rest when n = ${busy} { n := ${rest}; low := n < 3 }`,
    rest,
    steps: (name: string, n: number) => {
      const { isEnabled, next, other, answer } = actions[name];
      return isEnabled[n] ? [next[n], other[n]].map((to) => ({ to, answer: answer[n] })) : [{ to: n, answer: 0 }];
    },
  };
}

/** `end` is infinite for an unknown outcome. An operation without a name is a call of `shows`. */
type Operation = { name?: string; start: number; end: number; result?: number | boolean };

function isExplained(model: ReturnType<typeof automaton>, left: readonly Operation[], n = 0): boolean {
  if (left.every(({ end }) => end === Infinity)) return true;
  if (n === busy && isExplained(model, left, model.rest)) return true;
  return left.some((one) => {
    const others = left.filter((other) => other !== one);
    if (others.some(({ end }) => end < one.start)) return false;
    if (!one.name) return n !== busy && one.result === isLow(n) && isExplained(model, others, n);
    const steps = model.steps(one.name, n).filter(({ answer }) => one.end === Infinity || answer === one.result);
    return [...new Set(steps.map(({ to }) => to))].some((to) => isExplained(model, others, to));
  });
}

function sloppySystem(model: ReturnType<typeof automaton>, random: Random, history: Operation[]) {
  let [n, clock] = [0, 0];
  const lost: string[] = [];
  const pause = async () => {
    for (let left = random.between(0, 2); left > 0; left--) await setImmediate();
  };
  const apply = (name: string, from = n) => {
    const { to, answer } = random.pick(model.steps(name, from));
    n = to === busy && random.chance(0.5) ? model.rest : to;
    return answer;
  };
  const handler = (name: string) => async () => {
    const operation: Operation = { name, start: clock++, end: Infinity };
    history.push(operation);
    const early = n;
    await setImmediate();
    await pause();
    if (lost[0] && random.chance(0.4)) apply(random.chance(0.2) ? lost[0] : lost.shift()!);
    if (random.chance(0.15)) throw lost.push(name) && new Error("timed out");
    operation.result = apply(name, random.chance(0.4) ? early : n);
    await pause();
    operation.end = clock++;
    return operation.result;
  };
  return {
    start: () => 0,
    actions: Object.fromEntries(names.map((name) => [name, handler(name)])),
    shows() {
      if (n === busy) n = model.rest;
      history.push({ start: clock++, end: clock++, result: isLow(n) });
      return { low: isLow(n) };
    },
    ...{ uncompared: ["n"], answers: ["said"], unknown: () => true },
  };
}

/** Three steps, each of one to three calls. */
const savedCalls = (random: Random) => [
  ...[1, 2, 3].flatMap(() =>
    ["", "+0ms ", random.pick(["+0ms ", "+after "])]
      .slice(0, random.pick([1, 2, 2, 3]))
      .map((prefix) => `${prefix}${random.pick(names)} {}`),
  ),
  "1 times",
];

for (const batch of [1, 2, 3, 4, 5, 6])
  it(`agrees with brute force on random histories, batch ${batch}`, slowIf(batch > 1), async () => {
    const random = createRandom(batch);
    const verdicts = new Set<string>();
    for (let left = 60; left > 0; left--) {
      const [model, history, replay] = [automaton(random), [] as Operation[], savedCalls(random)];
      const definition = definitionOf(model.text, sloppySystem(model, random, history));
      const { checks } = await lockstep(definition, {}, { replay }).catch((error) =>
        error.checks ? error : Promise.reject(error),
      );
      const isRejected = checks[0].verdict === "violated";
      expect(isRejected, JSON.stringify({ text: model.text, history })).toBe(!isExplained(model, history));
      verdicts.add(`${isRejected} ${history.some(({ end }) => end === Infinity)}`);
    }
    // Both verdicts have come, with and without unknown outcomes.
    expect(verdicts.size).toBe(4);
  });
