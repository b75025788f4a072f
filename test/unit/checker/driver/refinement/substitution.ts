/**
 * Tests what the manual says a substitution preserves, on generated components. Each seed gives a specification, an
 * implementation that may have a mistake, and a user. The user is written out with each of the two. If the refinement
 * holds, every state with the implementation must be, under the mapping, a state with the specification.
 */
import { expect, it } from "vitest";
import { createMachine } from "../../../../../src/checker/interpreter/index.ts";
import { createGenerator } from "../../../../../src/checker/search/walks/generator.ts";
import type { Model } from "../../../../../src/language/ir/index.ts";
import { NothingCompared } from "../../../../comparisons.ts";
import { compareRemoval } from "../../../../fuzz/dead-data/compare.ts";
import { compareSearches } from "../../../../fuzz/partial-order/compare.ts";
import { modelOf } from "../../../language/ir/program.ts";
import { check } from "../../search/liveness/check.ts";

/** In the phase `from`, a request for `asked` leads to the phase `to`, and allows the answer `told`. */
interface Rule {
  readonly from: number;
  readonly asked: number;
  readonly to: number;
  readonly told: number;
}

const messages = `
message Ask { v: 0..1 } from Left | Right to Front
message Tell { v: 0..1 } from Front to Left | Right
network set carries Ask, Tell
terminal when True`;

const callers = ["Left as left", "Right as right"]
  .map((name) => `process ${name} { action ask(v in 0..1) { send Ask { v } to front } }`)
  .join("\n");

function partsOf(seed: number): { readonly spec: string; readonly implementation: string; readonly user: string } {
  const draw = createGenerator(seed, 0);
  const ruleFrom = (from: number): Rule => ({ from, asked: draw(2), to: draw(3), told: draw(2) });
  const rules = [0, 0, 1, 2].map(ruleFrom);
  const answers = ["broadcast Tell { v }", "send Tell { v } to left", "send Tell { v } to right"];
  const answer = answers[draw(3)]!;
  const effects = (rule: Rule) =>
    `when phase = ${rule.from} and msg.v = ${rule.asked} { phase := ${rule.to}; insert ${rule.told} into due`;
  const fields = "durable phase: 0..2 = 0\ndurable due: Set<0..1> = {}";
  const spec = `process Front as front {
    ${fields}
    ${rules.map((rule) => `on Ask ${effects(rule)} }`).join("\n")}
    action tell(v in due) { ${answer} }
  }`;

  const mistake = draw(7);
  const built = rules.filter(() => draw(6) > 0).concat(mistake === 0 ? ruleFrom(draw(2)) : rules[0]!);
  const implementation = `
  message Work { v: 0..1 } from Front to Worker
  message Done { v: 0..1 } from Worker to Front
  network ${["unordered", "fifo"][draw(2)]} capacity 1 overflow drop
  ${["", "fault loss { of: {Work, Done} }", "fault duplication { of: Work, total: 1 }"][draw(3)]}
  process Front as front {
    procedure tell(v: 0..1) { ${mistake === 1 ? answers[draw(3)] : answer} }
    on Ask { send Work { v: ${mistake === 2 ? "1 - " : ""}msg.v } to worker${mistake === 3 ? "; tell(msg.v)" : ""} }
    on Done { tell(msg.v) }
  }
  process Worker as worker {
    ${fields}
    ${built.map((rule) => `on Work ${effects(rule)}; reply Done { v: ${rule.told} } }`).join("\n")}
    on Work { }
  }`;

  const ask = () => `send Ask { v: ${draw(2)} } to front`;
  const reaction = () => ["", ask(), `${ask()}; ${ask()}`][draw(3)];
  const user = ["Left as left", "Right as right"].map(
    (name) => `process ${name} {
      durable stage: 0..2 = 0
      action begin when stage = 0 and ${["True", "sent(Tell)", "not sent(Tell)"][draw(3)]} { stage := 1; ${ask()} }
      on Tell when stage = ${draw(2)} and msg.v = ${draw(2)} { stage := 2; ${reaction()} }
    }`,
  );
  return { spec, implementation, user: user.join("\n") };
}

function refinementOf(seed: number): Model {
  const { spec, implementation } = partsOf(seed);
  return modelOf(`model Spec ${messages}\n${callers}\n${spec}
        model Implementation ${messages}\n${callers}\n${implementation}
        refines Spec with { Front.phase = worker.phase, Front.due = worker.due }`);
}

/** The reachable states of a written-out system, reduced to what it shares with its specification. */
function viewsOf(component: string, user: string): ReadonlySet<string> {
  const machine = createMachine(modelOf(`model Flat ${messages}\n${user}\n${component}`));
  const variables = machine.model.variables.filter(({ role }) => role === "field");
  const states = new Map(machine.initialStates().states.map((state) => [machine.key(state), state]));
  const views = new Set<string>();
  for (const state of states.values()) {
    const values = variables.map((one) => machine.show(state.get(one, one.process!.members[0])));
    views.add([...values, ...state.envelopes(0).map(({ text }) => text)].join(" "));
    const { steps, failures } = machine.expand(state);
    expect(failures).toEqual([]);
    for (const { target } of steps) if (!states.has(machine.key(target))) states.set(machine.key(target), target);
  }
  return views;
}

export function substitutionTest(seeds: readonly number[]): void {
  it("a component that refines its specification adds no state to a system", async () => {
    const counts = { refining: 0, harmful: 0 };
    for (const seed of seeds) {
      const { spec, implementation, user } = partsOf(seed);
      const model = refinementOf(seed);
      const verdictOf = async (engine: "compiled" | "interpreter") =>
        (await check(model, { engine, continue: false })).verdict.properties[0]!.verdict;
      const verdict = await verdictOf("compiled");
      expect(["holds", "violated"]).toContain(verdict);
      expect({ seed, verdict: await verdictOf("interpreter") }).toEqual({ seed, verdict });
      const checked = viewsOf(spec, user);
      const added = [...viewsOf(implementation, user)].filter((view) => !checked.has(view));
      if (verdict === "holds") expect({ seed, added }).toEqual({ seed, added: [] });
      counts.refining += Number(verdict === "holds");
      counts.harmful += Number(added.length > 0);
    }
    expect(counts.refining).toBeGreaterThanOrEqual(seeds.length / 4);
    expect(counts.harmful).toBeGreaterThanOrEqual(seeds.length / 8);
  });
}

export function reductionTest(seeds: readonly number[]): void {
  it("the reductions keep the verdict of a refinement with messages", async () => {
    let decided = 0;
    for (const seed of seeds) {
      decided += Number((await compareSearches(refinementOf(seed), false)).isDecided);
      await compareRemoval(refinementOf(seed), seed).catch((error) => expect(error).toBeInstanceOf(NothingCompared));
    }
    expect(decided).toBeGreaterThan(seeds.length / 2);
  });
}
