/**
 * Tests on random models that a stronger fault keeps every violation. Few random properties depend on a fault, so besides
 * the verdicts it compares steps: the stronger model must be able to follow each step of the weaker one.
 */
import { expect, it } from "vitest";
import { createMachine, type Machine, type State } from "../../../../src/checker/interpreter/index.ts";
import type { Model } from "../../../../src/language/ir/index.ts";
import { type FaultKind, hasSetting, settingsOfFaults } from "../../../../src/language/ir/program/settings.ts";
import { interpret, modelIn } from "../../../fuzz/soundness/examine.ts";
import { modelOf } from "../../../fuzz/soundness/whole-model.ts";
import type { Sample } from "../../../sample.ts";

/** Pairs of a weaker and a stronger limit. */
function limitsOf(kind: FaultKind): readonly (readonly [string, string])[] {
  if (kind === "attacker") return [["active: False", "active: True"]];
  const counted = [
    ["total: 0", "total: 1"],
    ["total: 1", "total: 2"],
  ] as const;
  if (kind === "byzantine") return [["atOnce: 2", "total: 3"], ...counted];
  const isConcurrent = hasSetting(kind, "atOnce") && kind !== "partition";
  return [["total: 1", "total: any"], ...counted, ...(isConcurrent ? [["atOnce: 1", "atOnce: 2"] as const] : [])];
}

function withLimit(text: string, kind: FaultKind, limit: string): string {
  return text.replace(new RegExp(`^fault ${kind}(?: \\{ (.*) \\})?$`, "m"), (_, settings = "") => {
    const kept = settings.split(", ").filter((one: string) => one && !/^(total|atOnce):/.test(one));
    return `fault ${kind} { ${[...kept, limit].join(", ")} }`;
  });
}

/** Identifies a state of `model` by its messages, and by the variables of `weak` other than counters of faults. */
function projection(weak: Machine, model: Model): (state: State) => string {
  const variables = weak.model.variables.map(({ name, process, role }) =>
    role === "budget"
      ? undefined
      : model.variables.find((one) => one.name === name && one.process?.name === process?.name),
  );
  return (state) => {
    const values = variables.flatMap((one) =>
      one ? (one.process?.members ?? [undefined]).map((owner) => state.get(one, owner)) : [0],
    );
    return weak.key(
      weak.assemble(
        values,
        model.networks.map(({ id }) => state.envelopes(id)),
      ),
    );
  };
}

function expectToFollow(weak: Machine, strong: Machine, text: string, mayVanish: (rule: string) => boolean): void {
  const [ofWeak, ofStrong] = [projection(weak, weak.model), projection(weak, strong.model)];
  let [options, candidates] = [weak.initialStates().states, strong.initialStates().states];
  for (let depth = 0; depth < 12 && options.length > 0; depth++) {
    const keys = candidates.map(ofStrong);
    expect(
      options.map(ofWeak).filter((key) => !keys.includes(key)),
      text,
    ).toEqual([]);
    const state = options[(text.length + 7919 * depth) % options.length]!;
    const key = ofWeak(state);
    const matching = new Map(candidates.filter((_, at) => keys[at] === key).map((one) => [strong.key(one), one]));
    const [next, others] = [weak.expand(state), [...matching.values()].map((one) => strong.expand(one))];
    if (next.deadlocked)
      expect(
        others.some(({ deadlocked }) => deadlocked),
        text,
      ).toBe(true);
    if (next.failures.some(({ failure }) => !mayVanish(failure.rule)))
      expect(
        others.some(({ failures }) => failures.length > 0),
        text,
      ).toBe(true);
    options = next.steps.map(({ target }) => target);
    candidates = others.flatMap(({ steps }) => steps.map(({ target }) => target));
    if (candidates.length > 300) return;
  }
}

const violations = ["property", "deadlock", "error", "assertion"];

export function strongerFaultTests(sample: Sample): void {
  const texts: string[] = [];
  it.each(Object.keys(settingsOfFaults) as FaultKind[])("a stronger %s keeps a violation", async (kind) => {
    const limits = limitsOf(kind);
    // A network without an `overflow` clause gets more room for each duplicate.
    const mayVanish = (rule: string): boolean => kind === "duplication" && rule === "overflow";
    for (let run = 0, compared = 0; compared < (sample.isExtended ? 40 : 2); run++) {
      texts[run] ??= modelOf(sample.seed(1), run);
      const text = texts[run]!;
      // `known` is false without an attacker, so a property that uses it would change too.
      if (!text.includes(`\nfault ${kind}`) || (kind === "attacker" && text.includes("known("))) continue;
      const pair = limits[compared % limits.length]!;
      const [weak, strong] = pair.map((limit) => modelIn(withLimit(text, kind, limit))) as [Model, Model];
      // More Byzantine processes can exceed the limit on recorded forgeries. The warning then says what is not checked.
      if (strong.warnings.some(({ rule }) => rule === "silence-not-checked")) continue;
      compared++;
      const about = `${pair.join(" against ")}\n${text}`;
      expectToFollow(createMachine(weak), createMachine(strong), about, mayVanish);
      const { verdict, about: error } = await interpret(weak, { maxStates: 60 });
      if (!violations.includes(verdict) || mayVanish(error.split(":")[0]!)) continue;
      expect(violations, about).toContain((await interpret(strong, { maxStates: 100_000 })).verdict);
    }
  });
}
