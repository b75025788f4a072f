/** Tests that a comparison also checks the invariants and assertions of its model, and names what it leaves out. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { lockstep, simulate } from "lockstep";
import { afterAll, expect, it, vi } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { asBundled } from "../../../../src/host/bundled-protocol.ts";
import { disk } from "../../../../src/host/host.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";

const home = mkdtempSync(path.join(tmpdir(), "lockstep-design-"));
afterAll(() => rmSync(home, { recursive: true }));

let files = 0;
function write(extension: string, text: string): string {
  const file = path.join(home, `rooms-${++files}.${extension}`);
  writeFileSync(file, text);
  return file;
}

const Guest = {
  recover: ({ booked = false }) => ({ booked }),
  step: ({ booked }, { type }) =>
    type === (booked ? "cancel" : "book") ? { state: { booked: !booked }, store: { booked: !booked } } : undefined,
};

const rooms = (declarations: string, booking = "") => ({
  processes: { Guest },
  model: write(
    "spec",
    `model Rooms
param Guests = 2
process Guest as g[1..Guests] {
  durable booked: Bool = False
  action book when not booked {
    booked := True
    ${booking}
  }
  action cancel when booked { booked := False; extra := 0 }
}
// Its type alone does not keep it within the number of guests.
ghost extra: 0..1 = 0
define bookings = count(g in Guest where g.booked) + extra
${declarations}
`,
  ),
});

const fits = "invariant Fits: bookings <= 2";
const crowded = { set: { Guests: 3 } };
const broken = (text: string) => ({
  verdict: "violated",
  rule: "broken-design",
  reason: expect.stringContaining(text),
});
const errorOf = (call: Promise<unknown>) => call.catch((error) => error);
const stepsOf = ({ message }: Error): readonly string[] => message.match(/(?<=^ +\d+ +g\d +)\w+/gm) ?? [];

it.each([
  ["invariant Fits", "Fits violated", fits, ""],
  ["step invariant Fits", "Fits violated", "step invariant Fits: old(bookings) = 2 → bookings <= 2", ""],
  ["property Fits", "Fits violated", "property Fits: always (bookings <= 2)", ""],
  [
    "the invariant part of Fits",
    "Fits violated",
    "property Fits: (always (bookings <= 2)) and (eventually (bookings = 1))",
    "",
  ],
  [
    "invariant Few",
    "Few violated",
    "ghost seen: Set<Guest> = {}\ninvariant Few: len(seen) + extra <= 2",
    "insert self into seen",
  ],
  ["the model's assertions", "assertion failed", "", 'assert Guests <= 2, "overbooked"'],
  ["invariant Defined", "model error", "invariant Defined: 6 mod (3 - bookings) >= 0", ""],
  [
    "invariant Any",
    "model error (range)",
    "ghost last: 0..2 = 0\ninvariant Any: last + extra <= 2",
    "last := bookings",
  ],
])("evaluates %s at the compared size", async (name, title, declarations, booking) => {
  const protocol = rooms(declarations, booking);
  const small = await lockstep(protocol);
  expect(small.checks.slice(1)).toMatchObject([{ name, verdict: "holds" }]);
  const large = await errorOf(lockstep(protocol, {}, crowded));
  expect(stepsOf(large)).toEqual(Array(booking.includes("assert") ? 1 : 3).fill("book"));
  expect(large.checks).toMatchObject([{ name: "conforms to Rooms", verdict: "holds" }, broken(title)]);
});

it.each([
  ["expect violates Fits", "expects a violation"],
  ["checks Bounded expect holds", "`checks`"],
])("leaves out what the configuration excludes with `%s`", async (clause, reason) => {
  const protocol = rooms(`${fits}\ninvariant Bounded: bookings <= 3\ncheck default { Guests = 3 } ${clause}`);
  expect((await lockstep(protocol)).checks.slice(1)).toMatchObject([
    { name: "invariant Bounded", verdict: "holds" },
    { name: "Fits", verdict: "not requested", reason: expect.stringContaining(reason) },
  ]);
  await expect(lockstep(protocol, {}, { set: { Guests: 4 } })).rejects.toThrow("Bounded violated");
});

it("leaves out what a definition or a search lists as `unchecked`", async () => {
  const protocol = { ...rooms(fits), ...crowded };
  const searches = { one: { unchecked: ["Fits"] }, every: { unchecked: "all" } };
  const { checks } = await lockstep({ ...protocol, searches }, {}, { search: "all" });
  expect(checks.flatMap(({ verdict, name }) => (verdict === "not requested" ? name : []))).toEqual([
    "Fits",
    "the design",
  ]);
  await expect(lockstep({ ...protocol, unchecked: ["Fit"] })).rejects.toThrow("has no property Fit; it has Fits");
});

it("finds a violation that only the compiled engine reaches", async () => {
  const protocol = rooms("ghost total: 0..120 = 0\ninvariant Few: total < 120", "total += 1");
  await expect(lockstep(protocol)).rejects.toThrow("238 steps");
});

it("rejects state that is declared volatile although the design needs it", async () => {
  const model = write(
    "spec",
    `model Voucher
process Shop as shop {
  volatile used: Bool = False
  ghost uses: 0..2 = 0
  action redeem when not used { used := True; uses += 1 }
}
fault crash { total: 1 }
invariant Once: shop.uses <= 1`,
  );
  const Shop = {
    recover: () => ({ used: false }),
    step: ({ used }, { type }) => (type === "redeem" && !used ? { state: { used: true } } : undefined),
  };
  await expect(lockstep(model, { Shop })).rejects.toThrow(/Once violated.*crash.*redeem/s);
});

it("searches past a value that outgrows its type, as the comparison does", async () => {
  const counter = (limit: number) =>
    write(
      "spec",
      `model Counter
param Max = 1
process Node as n[1..3] {
  volatile total: 0..Max = 0
  action add { total += 1; extra := 0 }
}
ghost extra: 0..1 = 0
invariant Low: count(n in Node where n.total = 1) + extra <= ${limit}`,
    );
  const Node = {
    recover: () => ({ total: 0 }),
    step: ({ total }, { type }) => (type === "add" ? { state: { total: total + 1 } } : undefined),
  };
  const options = { grow: ["Max"] };
  expect((await lockstep(counter(3), { Node }, options)).checks.at(-1).name).toBe("invariant Low");
  await expect(lockstep(counter(2), { Node }, options)).rejects.toThrow("Low violated");
});

it("does not pass off an unfinished search as holding, and warns unless the user has narrowed or accepted it", async () => {
  const protocol = rooms(
    "ghost past: 0..9999999 = 0\ninvariant Any: past >= 0",
    "past := (past * 3 + bookings) mod 9999991",
  );
  await expect(lockstep(protocol)).rejects.toThrow('accept: ["unchecked-design Rooms"],');
  const results = [
    await lockstep({ ...protocol, accept: ["unchecked-design Rooms"] }),
    await lockstep({ ...protocol, partial: true }),
    await lockstep({ ...protocol, partial: true, partialDesign: true }),
  ];
  expect(results.map(({ warnings }) => warnings?.[0].severity)).toEqual(["note", "note", undefined]);
  for (const { checks, notChecked } of results)
    expect([checks.length, notChecked]).toMatchObject([1, [{ name: "Any", reason: expect.stringContaining("large") }]]);
});

/** Guests book in order, so the comparison has 16 states. The model has 32,768, and only the deepest is wrong. */
const wide = () => ({
  ...rooms("invariant Vacancy: bookings < Guests"),
  set: { Guests: 15 },
  within: (states) => [...states.values()].every(({ booked }, at, all) => !booked || at === 0 || all[at - 1].booked),
});

it.each([{}, { partial: true }, { replay: [] }])("finds a deep violation in a wide model with %j", async (options) => {
  await expect(lockstep(wide(), {}, options)).rejects.toThrow("Vacancy violated");
});

it("applies the `partialDesign` of a bundled protocol to another model only if the user repeats it", async () => {
  const adapted = { ...asBundled({ ...wide(), model: "models/raft.spec", partialDesign: true }), ...wide() };
  await expect(lockstep(adapted)).rejects.toThrow("Vacancy violated");
  const { notChecked } = await lockstep({ ...adapted, partialDesign: true });
  expect(notChecked).toMatchObject([{ name: "Vacancy" }, { name: "some states" }]);
});

it("gives the same verdict on a slow machine", async () => {
  let time = 0;
  const now = vi.spyOn(performance, "now").mockImplementation(() => (time += 100_000));
  const { checks } = await lockstep(rooms(fits)).finally(() => now.mockRestore());
  expect(checks.at(-1)).toMatchObject({ name: "invariant Fits", verdict: "holds" });
});

it("names what was and was not checked in every report", async () => {
  const { model } = rooms(`${fits}\nproperty Used: eventually (bookings = 1)`);
  const code = `{ Guest: { recover: ${Guest.recover}, step: ${Guest.step} } }`;
  const file = write("mjs", `export default { model: ${JSON.stringify(model)}, processes: ${code} };`);
  const compare = async (...args: string[]) => {
    const host = { ...createFakeHost(new Map(), { columns: 400 }), ...disk };
    const exit = await main(["compare", file, ...args], host);
    return { exit, text: host.written.map(({ text }) => text).join("") };
  };
  const junit = path.join(home, "report.xml");
  expect(await compare("--junit", junit)).toEqual({
    exit: 0,
    text: expect.stringMatching(/1 property of the model: Fits\n.*left out {2}Used/s),
  });
  expect(readFileSync(junit, "utf8")).toMatch(/name="invariant Fits".*\/>\n.*name="Used".*\n *<skipped/);
  expect(JSON.parse((await compare("--set=Guests=3", "--json")).text)).toMatchObject({
    exit: 12,
    lockstep: { verdict: "violated", violation: { title: "invariant Fits violated" } },
    checks: [{ verdict: "holds" }, broken("Fits")],
    notChecked: [{ name: "Used" }],
  });
  expect((await compare("--set=Guests=3", "--engine=interpreter")).exit).toBe(12);
});

it("is evaluated by `simulate` too, and named if it is `unchecked`", async () => {
  const [protocol, options] = [rooms(fits, 'assert booked, "booked"'), { seeds: 1, ...crowded }];
  await expect(simulate(protocol, options)).rejects.toThrow("the invariant Fits");
  const { notChecked } = await simulate({ ...protocol, unchecked: ["Fits"] }, options);
  expect(notChecked).toMatchObject([{ name: "Fits" }]);
});
