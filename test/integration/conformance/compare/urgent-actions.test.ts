/** Tests correct code that must not be reported for leaving an urgent action waiting. */
import { expect, it } from "vitest";
import { type Process, simulate } from "../../../../src/index.ts";
import { listed, verdictOf } from "./box-verdict.ts";
import { inlineModels } from "./inline-model.ts";

const modelOf = inlineModels();
const mill = (members = "", declarations = "") =>
  modelOf(`model Mill
process Box as box {
  volatile full: Bool = False
  volatile odd: Bool = False
  action fill when not full { full := True }
  urgent action grind when full { full := False }
  ${members}
}
${declarations}`);
const polled = (flips: boolean): Process => ({
  inputs: listed("fill", "poll"),
  recover: () => ({ full: false, odd: false }),
  step({ odd }, { type }) {
    if (type === "fill") return { state: { full: true, odd } };
    return type === "poll" ? { state: { full: false, odd: odd !== flips } } : undefined;
  },
});

it.each(["", "\nvolatile timer spare: 0..1"])("lets the code wait for a poll %j", async (timer) => {
  const flipping = `action poll { odd := not odd }${timer}`;
  expect(await verdictOf(mill(timer), polled(false))).toBe("passes");
  expect(await verdictOf(mill(`action poll { }${timer}`), polled(false))).toBe("passes");
  expect(await verdictOf(mill(flipping, "fair weak Box.poll"), polled(true))).toBe("passes");
  expect(await verdictOf(mill(flipping), polled(true))).toContain("grind is enabled here");
});

it("lets the code decline an urgent action that is a listed request", async () => {
  const code = { ...polled(false), inputs: listed("fill", "grind") };
  expect(await verdictOf(mill(), code, { accept: ["never-exercised grind"] })).toBe("passes");
});

it("lets a timer poll for a time that the search does not reach", async () => {
  const later = { type: "poll", after: 1 };
  const Box: Process = {
    readings: { fill: { now: { clock: [0, 1] } }, poll: { now: { clock: [0, 1] } } },
    recover: () => ({ full: false, odd: false, since: 0 }),
    step(state, { type, now }) {
      if (type === "fill" && !state.full) return { state: { ...state, full: true, since: now }, later };
      if (type !== "poll") return undefined;
      return now > state.since ? { state: { ...state, full: false } } : { later };
    },
  };
  expect(await verdictOf(mill(), Box)).toBe("passes");
});

it.each([
  ["bound done < Most", ""],
  ["", "constraint box.done <= Most"],
])("lets the code stop at `%s%s`", async (bound, constraint) => {
  const model = modelOf(`model Press
param Most = 1
process Box as box {
  volatile full: Bool = False
  volatile done: 0..Most + 1 = 0
  action fill when not full { full := True }
  urgent action press when full ${bound} { full := False; done += 1 }
}
${constraint}`);
  const Box: Process = {
    recover: () => ({ full: false, done: 0 }),
    step({ full, done }, { type }) {
      if (type === "fill") return { state: { full: true, done } };
      return type === "press" && full && done < 1 ? { state: { full: false, done: done + 1 } } : undefined;
    },
  };
  expect(await verdictOf(model, Box)).toBe("passes");
  await simulate({ model, processes: { Box: { ...Box, matching: "inferred" } } }, { seeds: 1 });
});

it("does not require a send to be repeated forever", async () => {
  const model = modelOf(`model Bell
message Ring from Box to Peer
network unordered capacity 1
process Box as box {
  volatile armed: Bool = False
  action arm when not armed { armed := True }
  urgent action ring when armed { send Ring to peer }
}
process Peer as peer { on Ring { } }`);
  const Box: Process = {
    recover: () => ({ armed: false }),
    step: ({ armed }, { type }) =>
      type === "arm" && !armed ? { state: { armed: true }, send: { type: "Ring", to: "peer" } } : undefined,
  };
  expect(await verdictOf(model, Box)).toBe("passes");
});
