/**
 * Generates grids of counters with up to hundreds of thousands of states, enough to grow tables, evict cache entries
 * and split levels among workers. The expected statistics have closed forms, and each property depends on a single
 * state or step inside the grid.
 */
import { setImmediate, setTimeout as sleep } from "node:timers/promises";
import { Supervisor } from "../../../../src/base/support/index.ts";
import { checkModel } from "../../../../src/checker/driver/search/check-model.ts";
import { createMachine } from "../../../../src/checker/interpreter/index.ts";
import type { StartWorker } from "../../../../src/checker/search/index.ts";
import { type Dice, rolled } from "../../../fuzz/soundness/dice.ts";
import { modelIn } from "../../../fuzz/soundness/examine.ts";
import { createFakeHost } from "../../apps/cli/fake-host.ts";
import { usualRequest } from "./liveness/check.ts";

function writeGrid(dice: Dice) {
  const [count, size] = [dice.between(2, 6), dice.one([3000, 30_000, 70_000, 70_000, 300_000])];
  const axes = Array.from({ length: count }, (_none, at) => {
    const most = Math.round(size ** (1 / count)) - dice.between(0, 1);
    // Large strides make a state several words wide.
    return {
      name: `x${at}`,
      most,
      spot: dice.between(1, most - 1),
      stride: at === 0 ? 1 : dice.one([1, 1, 2 ** 12, 2 ** 31]),
    };
  });
  const sum = (of: (axis: (typeof axes)[number]) => number) => axes.reduce((all, axis) => all + of(axis), 0);
  const at = (where: "most" | "spot") =>
    axes.map((axis) => `${axis.name} = ${axis[where] * axis.stride}`).join(" and ");
  const counters = axes.flatMap(({ name, most, stride }) => [
    `state ${name}: 0..${most * stride} = 0`,
    `action up${name} when ${name} < ${most * stride} { ${name} += ${stride} }`,
  ]);
  // A step from the end back to the start makes the graph strongly connected.
  const isRing = dice.chance(35);
  const isStrong = dice.chance(50);
  const claims = dice.some<readonly [text: string, holds: boolean]>(
    [
      ["invariant Elsewhere: not spot", false],
      ["step invariant Onward: x0 >= old(x0)", false],
      ["reachable There: spot", true],
      [`refines Climb with { ${axes.map(({ name }) => `${name} = ${name}`)} }`, false],
      ["property Ends: eventually end", isStrong],
      ["property EndsOrTurns: (eventually always end) or always eventually taken(back)", !isRing],
      ["property Once: always (taken(back) => always (x0 > 0 or spot))", !isRing && axes[0]!.spot > 1],
      ["possible Turns: always eventually spot", isRing || !isStrong],
      [
        `property Slopes: ${axes.map(({ name, stride }) => `(forall rest in 0..6: ${name} div ${stride} mod 7 = rest leadsto (end or spot))`).join(" and ")}`,
        true,
      ],
      ["invariant CanEnd: canReach(end)", true],
      [
        `invariant Before: canReach(spot) <=> ${axes.map(({ name, spot, stride }) => `${name} <= ${spot * stride}`).join(" and ")}`,
        !isRing,
      ],
    ],
    35,
  );
  const isTerminal = dice.chance(70);
  const states = axes.reduce((all, { most }) => all * (most + 1), 1);
  const text = [
    "model Grid",
    ...counters,
    `define spot = ${at("spot")}`,
    `define end = ${at("most")}`,
    "action back when spot { x0 -= 1 }",
    "action leave when spot { x0 += 1 }",
    `fair weak (${axes.map(({ name }) => `up${name}`).join(" | ")}) as Up`,
    `fair ${isStrong ? "strong" : "weak"} leave`,
    ...(isRing ? [`action anew when end { ${axes.map(({ name }) => `${name} := 0`).join("; ")} }`] : []),
    ...(isTerminal ? ["terminal when end"] : []),
    ...dice.some(["constraint x0 >= 0"], 40),
    ...claims.map(([claim]) => claim),
    "model Climb",
    ...counters,
  ].join("\n");
  const wanted = {
    states,
    transitions: (isRing ? 4 : 3) + sum(({ most }) => (states / (most + 1)) * most),
    depth: 1 + sum(({ most }) => most),
    deadlocks: !isTerminal && !isRing,
    ...Object.fromEntries(claims.map(([claim, holds]) => [/[A-Z]\w+/.exec(claim)![0], holds ? "holds" : "violated"])),
  };
  return {
    text,
    wanted,
    request: { workers: dice.one([1, 1, 2, 3]), exact: dice.chance(20), seed: dice.between(0, 99) },
  };
}

export async function checkRandomGrid(seed: number, run: number, print: boolean, startWorker: StartWorker) {
  const { text, wanted, request } = rolled(writeGrid, seed, run);
  if (print) console.log(text, request);
  const computer = {
    cores: 3,
    freeMemory: () => 2 ** 30,
    cpuSeconds: () => 0,
    peakMemory: () => 0,
    sleep,
    startWorker,
  };
  const { statistics, findings, properties } = await checkModel(
    createMachine(modelIn(text)),
    { ...usualRequest, ...request, deadlock: true, spreadFrom: 500 },
    new Supervisor({
      ...createFakeHost(new Map()),
      now: () => performance.now(),
      yieldToEventLoop: setImmediate,
      computer,
    }),
  );
  const found: Readonly<Record<string, unknown>> = {
    ...statistics,
    deadlocks: findings.some(({ kind }) => kind === "deadlock"),
    ...Object.fromEntries(properties.map(({ name, verdict }) => [name, verdict])),
  };
  const differences = Object.entries(wanted).flatMap(([name, value]) =>
    value === found[name] ? [] : [`${name}: expected ${value}, found ${found[name]}`],
  );
  return differences.length === 0 ? undefined : { differences, shrunk: async () => text };
}
