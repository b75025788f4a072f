/** Compares the checker's results for a generated model with those of its independent reference model (its "twin"). */

import { traceDocument } from "../../../src/apps/cli/check/trace-document.ts";
import { Supervisor } from "../../../src/base/support/index.ts";
import { readDocument, replay, type Verdict, verdictKind } from "../../../src/checker/counterexample/index.ts";
import type { SearchRequest } from "../../../src/checker/driver/request/request.ts";
import { checkModel } from "../../../src/checker/driver/search/check-model.ts";
import type { Job } from "../../../src/checker/driver/selection/selection.ts";
import { createMachine } from "../../../src/checker/interpreter/index.ts";
import { NothingCompared } from "../../comparisons.ts";
import { createFakeHost } from "../../unit/apps/cli/fake-host.ts";
import { allSymmetry } from "../../unit/checker/engine/symmetry/behaviours.ts";
import { usualRequest } from "../../unit/checker/search/liveness/check.ts";
import { jobIn, NotAModel } from "../soundness/examine.ts";
import { type Expected, expected, type TwinModel, textOf } from "./twin-model.ts";

/** A checker configuration. All of them must agree with the reference model. */
export type Mode = "compiled" | "interpreted" | "exact" | "symmetry" | "first" | "few states" | "few levels";

const requests: Readonly<Record<Mode, Partial<SearchRequest>>> = {
  compiled: {},
  interpreted: { engine: "interpreter" },
  exact: { exact: true, seed: 3 },
  symmetry: {},
  first: { continue: false },
  "few states": { maxStates: 4 },
  "few levels": { maxDepth: 2 },
};

/** Returns one line per discrepancy. */
export async function compareTwin(
  model: TwinModel,
  maxStates: number,
  modes: readonly Mode[],
): Promise<readonly string[]> {
  const wanted = expected(model, maxStates);
  if (!wanted) throw new NothingCompared("the model is too large for the reference search");
  let known: Job | undefined;
  const lowered = () => (known ??= jobIn(textOf(model), "Twin"));
  const differences: string[] = [];
  for (const mode of modes) {
    const found = await check(lowered, mode).catch((problem: unknown) => problem as Error);
    if (found instanceof NotAModel) {
      const refusal = found.message.split("\n")[0]!;
      if (mustRefuse(model)) return [];
      if (mayRefuse(model, wanted, refusal)) throw new NothingCompared(`the model is refused: ${refusal}`);
      return [`refused: ${refusal}`];
    }
    if (mustRefuse(model)) differences.push("a fault that can never occur is accepted without an error");
    if (!(found instanceof Error)) differences.push(...replayDifferences(found, lowered()));
    if (found instanceof Error)
      differences.push(`${mode}: ${found.name}: ${found.message.split("\n").slice(0, 2).join("; ")}`);
    else differences.push(...differing(wanted, found, mode).map((line) => `${mode}: ${line}`));
  }
  return differences;
}

/** Checks that every reported trace can be saved and replayed, and that an invariant violation needs its last state. */
function replayDifferences({ findings }: Verdict, job: Job): readonly string[] {
  const machine = createMachine(job.model);
  return findings.flatMap((finding) =>
    traceDocument(finding, job, { set: [], fault: [] }).flatMap((document) => {
      const answer = (states: typeof document.states) => {
        const opened = readDocument(JSON.stringify({ ...document, states }));
        return "failure" in opened ? opened.failure : replay(opened.document, opened.origin, machine);
      };
      const whole = answer(document.states);
      const lines =
        typeof whole === "string" || whole.kind !== "confirmed"
          ? [`replay: ${typeof whole === "string" ? whole : whole.reason}`]
          : [whole.difference ?? []].flat().map((text) => `replay: ${text}`);
      if (finding.kind !== "violated" || finding.property.kind !== "invariant" || document.states.length < 2)
        return lines;
      const part = answer(document.states.slice(0, -1));
      return typeof part === "string" || part.kind !== "confirmed"
        ? lines
        : [...lines, "replay: confirmed without the last state"];
    }),
  );
}

async function check(lowered: () => Job, mode: Mode): Promise<Verdict> {
  const { model } = lowered();
  const request = {
    ...usualRequest,
    deadlock: true,
    maxMemory: 2 ** 26,
    ...requests[mode],
    ...(mode === "symmetry"
      ? { renaming: { ...allSymmetry(model), fewStates: model.actions.length % 3 === 0 ? 10 : 0 } }
      : {}),
  };
  return checkModel(createMachine(model), request, new Supervisor(createFakeHost(new Map())));
}

/** Loss and duplication are invalid on a `set` network, where sent messages stay forever. */
function mustRefuse({ twin }: TwinModel): boolean {
  const { networks, faults } = twin.gen.world;
  return faults.some(
    ({ kind, messages }) =>
      (kind === "loss" || kind === "duplication") &&
      messages.some(({ network }) => networks[network]!.discipline === "set"),
  );
}

/** Whether the checker may reject the model instead of checking it. */
const mayRefuse = (model: TwinModel, { isEmpty }: Expected, refusal: string): boolean =>
  isEmpty || model.twin.gen.world.isAmbiguous || /^(taken-position|temporal-size)/.test(refusal);

/** If the constraints exclude every initial state, only a violation in one of those states is decided. */
const withoutStates = (expected: Expected): Expected => ({
  ...expected,
  properties: new Map(
    [...expected.properties].map(([name, allowed]) => [
      name,
      allowed.map((one) => (one === "violated" ? one : "unknown")),
    ]),
  ),
});

function differing(expected: Expected, verdict: Verdict, mode: Mode): readonly string[] {
  const wanted = expected.graph.states === 0 ? withoutStates(expected) : expected;
  const { findings, statistics, properties } = verdict;
  const { graph } = wanted;
  const errors = findings.flatMap((finding) => ("failure" in finding ? [finding.failure.rule] : []));
  if (wanted.isEmpty) return errors.length > 0 ? [] : ["there is no initial state, but no error is reported"];
  // An order-dependent step is either reported as a model error or runs in name order.
  if (errors.includes("order"))
    return graph.notes.orderShows ? [] : ["an order error is reported, but the order does not matter"];
  if (mode === "first") return first(wanted, verdict);
  // A search that hit a limit may leave any property unknown, but must not give a wrong verdict.
  if (verdict.limit === "states" || verdict.limit === "depth")
    return properties
      .filter(
        ({ name, verdict: found }) =>
          !graph.notes.orderShows && found !== "unknown" && wanted.properties.get(name)?.every((one) => one !== found),
      )
      .map(({ name, verdict: found }) => `${name}: ${found} found before the end`);
  if (graph.notes.orderIsWrong && errors.length === 0) return ["the order matters, but no error is reported"];
  const lines: string[] = [];
  const same = (what: string, one: unknown, other: unknown) => {
    if (one !== other) lines.push(`${what}: ${one} by definition, ${other} found`);
  };
  const isReduced = mode === "symmetry" && statistics.states < graph.states;
  same("states", graph.states, isReduced ? graph.states : statistics.states);
  same("transitions", graph.transitions, isReduced ? graph.transitions : statistics.transitions);
  same("depth", graph.depth, statistics.depth);
  same("cut", graph.cut, isReduced ? graph.cut : statistics.cut);
  same(
    "model errors",
    wanted.fails,
    errors.some((rule) => rule !== "timelock"),
  );
  same(
    "deadlock",
    wanted.deadlocks,
    findings.some(({ kind }) => kind === "deadlock"),
  );
  if (!isReduced)
    for (const [name, depth] of wanted.shortest) {
      const finding = findings.find((one) => one.kind === "violated" && one.property.name === name);
      if (finding?.kind === "violated") same(`steps to ${name}`, depth - 1, finding.trace.steps.length);
    }
  if (verdictKind(verdict) === "holds")
    same(
      "all properties decided",
      true,
      properties.every((one) => one.verdict === "holds"),
    );
  if (!wanted.fails) same("timelock", wanted.hasTimelock, errors.includes("timelock"));
  if (!wanted.fails && !wanted.hasTimelock)
    // The reference does not look beyond the bound of an urgent action.
    same(
      "timelock within the bounds",
      wanted.hasTimelockWithinBounds,
      Boolean(verdict.timelockWithinBounds && !verdict.timelockWithinBounds.isUrgentCut),
    );
  for (const [name, allowed] of wanted.properties) {
    const found = properties.find((property) => property.name === name)?.verdict;
    if (!allowed.some((one) => one === found))
      lines.push(`${name}: ${allowed.join(" or ")} by definition, ${found} found`);
  }
  return lines;
}

/** A search that stops at the first violation must find one if and only if one exists. */
function first(
  { properties, fails, deadlocks, hasTimelock, graph }: Expected,
  { findings, limit }: Verdict,
): readonly string[] {
  const verdicts = [...properties.values()];
  const isWrong =
    fails ||
    deadlocks ||
    hasTimelock ||
    verdicts.some((one) => one.every((name) => name === "violated" || name === "unreached"));
  const isFine = !isWrong && !graph.notes.orderShows && verdicts.every((one) => one.length === 1);
  if (isWrong && findings.length === 0) return ["a violation exists, but none was found"];
  if (isFine && findings.length > 0) return ["no violation exists, but one was found"];
  return isFine && limit !== undefined && graph.cut === 0 ? [`undecided: ${limit}`] : [];
}
