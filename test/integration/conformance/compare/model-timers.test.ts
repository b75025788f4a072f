/** Tests that the code's timers cannot expire at other times than the model's: restarts, ranges and invalid delays. */
import { expect, it, vi } from "vitest";
import { lockstep, type Process, type Protocol, simulate } from "../../../../src/index.ts";

vi.spyOn(process, "emitWarning").mockImplementation(() => {});

const Desk: Process = {
  recover: () => ({ room: "Free" }),
  step({ room }, { type, from }) {
    if (type === "Book" && room === "Free")
      return { state: { room: "Booked" }, later: { type: "term", after: 3000 }, send: { type: "Confirm", to: from } };
    return type === "term" ? { state: { room: "Closed" } } : undefined;
  },
};

const timer = (after: unknown, type = "stay", fields = {}) => ({ type, after, ...fields }) as never;
const gone = { state: { phase: "Gone" } };

/** The guest sets its timer for `after`. If `first` returns a step, it replaces the guest's own. */
function booking(after: unknown, first?: Process["step"], more: Partial<Protocol> = {}): Protocol {
  const usual: Process["step"] = ({ phase }, { type }) => {
    if (type === "book" && phase === "Idle")
      return { state: { phase: "Waiting" }, later: timer(after), send: { type: "Book", to: "desk" } };
    if (type === "Confirm" && phase === "Waiting") return { state: { phase: "Staying" } };
    return type === "stay" ? gone : undefined;
  };
  const Guest: Process = { recover: () => ({ phase: "Idle" }), step: (...call) => first?.(...call) ?? usual(...call) };
  return { model: "booking.spec", processes: { Desk, Guest }, ...more };
}

const onRepeat =
  (later: never): Process["step"] =>
  ({ phase }, { type }) =>
    type === "Confirm" && phase === "Staying" ? { later } : undefined;

/** At the expiry, the guest sets one more timer before it leaves. */
const lingers =
  (after: number, name: string): Process["step"] =>
  (state, { type }) => {
    if (state.isLate) return type === name ? gone : [];
    return type === "stay" && state.phase !== "Gone"
      ? { state: { ...state, isLate: true }, later: timer(after, name) }
      : undefined;
  };

/** Like `lingers`, but the delay is `later` if the guest has seen a repeated confirmation, which it then forgets. */
const lingersSometimes =
  (first: number, later: number): Process["step"] =>
  (state, input, me) => {
    const { hasRepeat, ...plain } = state;
    if (input.type === "Confirm" && state.phase === "Staying" && !state.isLate)
      return { state: { ...state, hasRepeat: true } };
    return lingers(hasRepeat ? later : first, "grace")(plain, input, me);
  };

/** The guest extends its stay with a second timer, and leaves the first one running. */
const setsSecond =
  (ignoresFirst: boolean): Process["step"] =>
  (state, { type, isSecond }) => {
    if (type === "Confirm" && state.phase === "Staying")
      return { state: { ...state, hasSecond: true }, later: timer(2000, "stay", { isSecond: true }) };
    return type === "stay" && state.hasSecond && !isSecond && ignoresFirst ? [] : undefined;
  };

const extending = { set: { Extends: true } };
const ranged = { set: { Shortest: 1 } };
const waits = { short: [2000, 2000], wide: [2000, 9000] } as const;

it.each<[string, Protocol, RegExp]>([
  ["restarts on a duplicate", booking(2000, onRepeat(timer(2000))), /restarts +keeps running, 1 left/],
  [
    "restarts a timer of one tick",
    booking(1000, onRepeat(timer(1000)), { set: { Shortest: 1, Longest: 1 } }),
    /restarts +has expired/,
  ],
  ["restarts at the expiry", booking(2000, lingers(2000, "stay")), /restarts +has expired/],
  ["acts on a superseded timer", booking(2000, setsSecond(false), extending), /does not allow/],
  ["extends for too long", booking(2000, onRepeat(timer(9000)), extending), /same ratio/],
  ["adds a grace period", booking(2000, lingers(5000, "grace")), /lets time pass/],
  ["may wait too long", booking([2000, 9000]), /varies more than in the model/],
  ["may wait too briefly", booking([500, 2000]), /varies more than in the model/],
  ["names a wide range", booking("wide", undefined, { waits }), /2000 to 9000 ms/],
  ["only overlaps the model's range", booking([1500, 2500], undefined, ranged), /same ratio/],
  ["has no duration", booking(undefined), /`stay` of guest has `after: undefined`/],
  ["names an unknown duration", booking("shrt"), /`shrt`, which `waits` does not define/],
])("rejects code that %s", async (_name, protocol, report) => {
  await expect(lockstep(protocol)).rejects.toThrow(report);
  await expect(lockstep(protocol, {}, { engine: "interpreter" })).rejects.toThrow(report);
  await expect(simulate(protocol, { seeds: 20 })).rejects.toThrow(report);
});

it.each([undefined, Number.NaN, -1, [2, 1], "shrt"].map((after) => [after]))(
  "rejects the delay %s for a timer that the model lacks",
  async (after) => {
    const protocol = booking(2000, onRepeat(timer(after, "remind")), { waits });
    await expect(lockstep(protocol)).rejects.toThrow("the timer `remind` of guest");
  },
);

it.each<[string, Protocol, RegExp]>([
  ["waits too long", booking(9000), /same ratio/],
  ["waits for NaN", booking(Number.NaN), /not a duration/],
  ["waits for a negative time", booking(-1), /not a duration/],
  ["cancels the timer", booking(2000, onRepeat(timer(null))), /stops +keeps running/],
  ["restarts with a change of state", booking(2000, setsSecond(true)), /restarts +keeps running/],
])("rejects code that %s", async (_name, protocol, report) => {
  await expect(lockstep(protocol)).rejects.toThrow(report);
});

it.each<[string, Protocol]>([
  ["has the model's duration", booking(2000)],
  ["names it", booking("short", undefined, { waits })],
  ["stays within the model's range", booking([1000, 2000], undefined, ranged)],
  ["restarts when the model does", booking(2000, onRepeat(timer(2000)), extending)],
  ["ignores a superseded timer", booking(2000, setsSecond(true), extending)],
  ["restarts a timer of its own", booking(2000, onRepeat(timer([1, 9000], "remind")))],
  ["acts on a further timer without a delay", booking(2000, lingers(0, "grace"))],
])("accepts code that %s", async (_name, protocol) => {
  expect((await lockstep(protocol)).never.filter((name) => !name.includes("Extends"))).toEqual([]);
  await simulate(protocol, { seeds: 2 });
});

it("says that validated runs do not compare timers", async () => {
  const { notChecked } = await simulate({ ...booking(2000), contract: { any: () => undefined } }, { seeds: 1 });
  expect(notChecked).toContainEqual(expect.objectContaining({ name: "restarts and durations of timers" }));
});

it.each([
  [0, 5000],
  [5000, 0],
])("finds a grace period that is %i ms on a short path and %i ms on a longer one", async (first, later) => {
  const protocol = booking(2000, lingersSometimes(first, later));
  await expect(lockstep(protocol)).rejects.toThrow("lets time pass");
  await expect(lockstep(protocol, {}, { engine: "interpreter" })).rejects.toThrow("lets time pass");
});
