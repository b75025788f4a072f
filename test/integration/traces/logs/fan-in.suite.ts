/**
 * Tests logs of correct runs in which many nodes send to one. With only action names and arguments logged, the sender
 * of a received message is unknown. Such logs must be accepted after few search nodes, however they are ordered and
 * whatever else is omitted.
 */
import { describe, expect, it } from "vitest";
import type { HeaderLine, TraceLine } from "../../../../src/base/log/index.ts";
import { createRandom } from "../../../../src/conformance/simulation/random.ts";
import type { Sample } from "../../../sample.ts";
import { checkLog, isEvent, isHeader, textOf, verdictOf, withDetail } from "../../../unit/traces/logs/logs.ts";
import { election, twoPhase } from "./fan-in-models.ts";
import { randomRun } from "./random-run.ts";

const orders: readonly HeaderLine["order"][] = [["vc"], ["ts"], ["lines"], ["vc", "ts"], []];
/** Switches to a `set` network, which keeps every sent message, so that it can be received again. */
const asSet = (model: string) => model.replace("network unordered capacity 200 overflow block", "network set");

const protocols: readonly (readonly [string, string, string])[] = [
  ["two-phase commit", twoPhase, "Managers"],
  ["two-phase commit over a set", asSet(twoPhase), "Managers"],
  ["an election", election, "Servers"],
  ["an election over a set", asSet(election), "Servers"],
];

/**
 * Action weights: decisions follow soon after they become possible, and messages that change nothing are rare but do
 * occur.
 */
const rates: Readonly<Record<string, number>> = { commit: 30, win: 30, again: 0.4, "on Vote": 0.3 };
const run = (model: string, parameter: string, members: number, seed: number): readonly TraceLine[] =>
  randomRun({
    model,
    constants: { [parameter]: members },
    seed,
    steps: 7 * members,
    weight: ({ action }) => {
      if (action.name === "abort" || action.name === "lose") return seed % 2 === 0 ? 0.05 : 0.003;
      if (action.name === "on Ready") return action.body.length === 0 ? 0.02 : 0.5;
      return rates[action.name] ?? 1;
    },
  });

export function fanInTests(sample: Sample): void {
  const seeds = sample.seeds(sample.isExtended ? 4 : 1);

  describe.each(protocols)("%s with 16 members", (_name, model, parameter) => {
    it.each(seeds)("run %$ is accepted with names and arguments only", (seed) => {
      const lines = run(model, parameter, 16, seed);
      for (const order of orders) {
        const outcome = checkLog(model, textOf(withDetail(lines, { namesOnly: true, order })), {
          limits: { places: 10_000 },
        });
        expect(`${order.join()}: ${verdictOf(outcome)}`).toBe(`${order.join()}: accepted`);
      }
    });
  });

  describe("a run is accepted whichever fields are omitted", { tags: "slow" }, () => {
    const parts = ["action", "args", "set", "msg"] as const;

    it.each(seeds.flatMap((seed, at) => protocols.map((protocol) => [protocol[0], at + 1, seed, protocol] as const)))(
      "%s, run %i",
      (_name, _run, seed, [, model, parameter]) => {
        const members = 2 + (seed % 2);
        const lines = run(model, parameter, members, seed);
        for (let bits = 0; bits < 2 ** parts.length; bits++) {
          const gone = parts.filter((_part, at) => (bits >> at) & 1);
          const order = orders[(bits + seed) % orders.length] ?? [];
          const less = withDetail(lines, { order }).map((line): TraceLine => {
            if (isHeader(line)) {
              const { variables, args, msg } = line.logged;
              const logged = {
                variables: gone.includes("set") ? [] : variables,
                args: args && !gone.includes("args"),
                msg: msg && !gone.includes("msg"),
              };
              return { ...line, logged: { ...line.logged, ...logged } };
            }
            if (!isEvent(line)) return line;
            return Object.fromEntries(
              Object.entries(line).filter(([part]) => !gone.some((other) => other === part)),
            ) as unknown as TraceLine;
          });
          const verdict = verdictOf(checkLog(model, textOf(less), { limits: { places: 2000 } }));
          const words = `without ${gone.join()}, ordered by ${order.join()}: ${verdict}`;
          // If neither the action nor the received message is logged, the search may reach its limit.
          const isVague = gone.includes("action") && gone.includes("msg");
          expect(words).toMatch(isVague ? /: (accepted|unknown)$/ : /: accepted$/);
        }
      },
    );
  });

  describe("the reduction that follows one node when no more messages can arrive for it", () => {
    /** Adds a global action that is never enabled. This disables the reduction, so all orders are searched. */
    const inAllOrders = (model: string) => `${model}state never: 0..1 = 0\naction spy when never = 1 { never := 0 }\n`;

    it("gives the same verdicts as searching all orders, on conforming and nonconforming logs", () => {
      const verdicts: Record<string, number> = {};
      for (const seed of sample.seeds(sample.isExtended ? 300 : 15)) {
        const random = createRandom(seed);
        const model = random.chance(0.5) ? twoPhase : asSet(twoPhase);
        const order = random.pick(orders);
        const lines = [...withDetail(run(model, "Managers", 2, seed), { namesOnly: true, order })].slice(0, -1);
        const cut = lines.slice(0, random.between(4, 12));
        const events = cut.filter(isEvent);
        // Replace one event's action, usually with another action of the same node.
        const changed = random.pick(events);
        const others = events.filter(({ node, action }) => node === changed.node && action !== changed.action);
        const names = [null, ...others.map(({ action }) => action), "abort", "again", "commit"];
        const wrong = random.chance(0.7) ? random.pick(names) : changed.action;
        const edited = cut.map((line) => (line === changed ? { ...changed, action: wrong } : line));
        const end = Object.fromEntries(
          ["coordinator", "r1", "r2"].map((node) => [node, events.filter((one) => one.node === node).length]),
        );
        const text = textOf([...edited, { end }]);
        const [one, all] = [checkLog(model, text), checkLog(inAllOrders(model), text)];
        const words = verdictOf(one);
        expect(`${seed}: ${words}`).toBe(`${seed}: ${verdictOf(all)}`);
        expect(one.kind === "held" && one.conformance.notLocal).toBeUndefined();
        expect(all.kind === "held" && all.conformance.notLocal).toContain("spy");
        verdicts[words] = (verdicts[words] ?? 0) + 1;
      }
      expect(Object.keys(verdicts).sort()).toEqual(["accepted", "rejected"]);
    });
  });
}
