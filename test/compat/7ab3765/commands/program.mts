// A program that uses every export of 7ab3765: each value at run time, each type for the compiler.
import assert from "node:assert/strict";
import { check, effectsOf, isSame, load, lockstep, persistentMap, program, rules, simulate } from "lockstep";
import type {
  Ask, Call, CheckOptions, CheckResult, Client, Effects, Goal, Kind, LoadedModel, LoadOptions, Me, Mistake, Model, ModelEvent,
  ModelOptions, ModelState, ModelStep, ModelText, ModelTrace, Options, Own, PersistentMap, Process, Processes, Protocol, Report,
  Rules, SimulateOptions, SimulateResult, Some, Step, Turn, Workload,
} from "lockstep";
import twoPhaseCommit from "lockstep/protocols/two-phase-commit";

const common: ModelOptions = { model: "Door", config: "default", set: { Guests: 2 } };
const asked: CheckOptions = { ...common, only: ["Few"], maxStates: 1000, maxDepth: 50, maxTime: 600, workers: 1, symmetry: "off" };
const held: CheckResult = await check("door.spec", { ...asked, signal: new AbortController().signal });
assert.deepEqual([held.model, held.config, held.verdict, held.states, held.transitions, held.depth, held.card], ["Door", "default", "holds", 9, 13, 5, ""]);
assert.deepEqual(held.properties, [{ name: "Few", kind: "invariant", verdict: "holds" }]);

const text: ModelText = { file: "up.spec", text: "model Up\nstate n: 0..1 = 0\naction up { n += 1 }\n" };
const broken = await check(text);
const error: Mistake | undefined = broken.error;
const trace: ModelTrace | undefined = broken.trace;
assert.deepEqual([broken.verdict, error?.rule, error?.line, trace?.steps.length], ["error", "range", 3, 1]);

const loadOptions: LoadOptions = common;
const door: LoadedModel = await load("door.spec", loadOptions);
const [start]: readonly ModelState[] = door.start();
const steps: readonly ModelStep[] = door.steps(start!);
assert.deepEqual(steps.map(({ node, action }) => `${node} ${action}`), ["g1 knock", "g2 knock"]);
const event: ModelEvent = { node: "g1", action: "knock", set: { knocked: true } };
assert.equal(door.explain(start!, event).next.length, 1);

interface ServerKind extends Kind {
  readonly name: "server";
  readonly state: { holder: string | null };
  readonly disk: { holder: string | null };
  readonly inputs: { type: "Request"; from: string } | { type: "Release"; from: string };
  readonly sends: { type: "Grant" | "Refuse"; to: Some<string> };
}
interface Nothing extends Own {}
const table: Rules<ServerKind, Nothing> = {
  Release: (turn: Turn<ServerKind, Nothing>) => turn.keep({ holder: null }),
  Request(turn, { from }) {
    if (turn.state.holder) return turn.send({ type: "Refuse", to: from });
    turn.keep({ holder: from });
    turn.send({ type: "Grant", to: from });
  },
};
const Server: Process<ServerKind, Nothing> = {
  recover: (disk, _me: Me<ServerKind>) => ({ holder: disk.holder ?? null }),
  step: rules(table),
};
const model: Model = { file: "lock.spec" };
const processes: Processes = { Server };
const goal: Goal = { requests: [{ type: "Request" }], missing: (states) => (states.get("server").holder ? undefined : "free") };
const answers = (call: Call): string | undefined => {
  const effects: Effects = effectsOf(call);
  return call.input?.type === "Request" && effects.sent.length !== 1 ? "no answer" : undefined;
};
const protocol: Protocol = { model, processes, contract: { answers } };
const options: Options = { config: "default", set: { Clients: 2 }, pairs: 10_000, partial: false };
const report: Report = await lockstep(protocol, {}, options);
assert.deepEqual(report, { pairs: 129, steps: 131, cut: 0, unsent: 10, never: [] });

await assert.rejects(lockstep({ ...protocol, goal }), /goal/);
const silent: Step = {};
await assert.rejects(lockstep("lock.spec", { Server: { recover: () => ({ holder: "c1" }), step: () => silent } }));
assert.equal(typeof program("node server.js").step, "function");

const workload: Workload = function* (_operation, client: Client) {
  const ask: Ask = { to: client.nodes.Server![0], request: { type: "Request" }, within: 100 };
  const answer = yield ask;
  return answer && answer.type === "Grant";
};
const runOptions: SimulateOptions = { seed: 1, seeds: 2 };
const runs: SimulateResult = await simulate({ model, processes, workload, contract: { answers } }, runOptions);
assert.deepEqual([runs.runs, runs.operations > 0, runs.undecided], [2, true, undefined]);
assert.equal((await simulate(twoPhaseCommit, { seeds: 1 })).runs, 1);

const map: PersistentMap<string, number> = persistentMap([["a", 1]]);
assert.deepEqual([...map.set("b", 2).delete("a").map((item) => item + 1)], [["b", 3]]);
assert.deepEqual([isSame({ a: [1] }, { a: [1] }), isSame({ a: 1 }, { a: 2 })], [true, false]);
console.log("done");
