/**
 * Which histories of a PostgreSQL server are kept apart. A search merges the states whose rows and past are equal, so a past
 * that forgets too much hides schedules, and one that forgets too little multiplies the states.
 */
// @module-tag node
import { describe, expect, it } from "vitest";
import {
  type KeyStep,
  noPast,
  pastAfter,
  type Sensitivity,
} from "../../../../src/explore/databases/postgres/state-key.ts";

type Step = Partial<KeyStep>;

const dataOf = (rows: string, sequences = "") => ({ tables: [{ digest: rows }], sequences }) as never;
const data = dataOf("rows");

/** A read of session 1 in an open READ COMMITTED transaction. */
const read: KeyStep = {
  session: 1,
  request: "select",
  answer: "1 row",
  writes: [],
  blockers: [],
  pause: undefined,
  sensitivity: "none",
  customizes: false,
  hasDdl: false,
  isPrivate: false,
  hidesEffects: false,
  testsLocks: false,
  mayCommit: false,
  isOpen: true,
  isClosed: false,
  before: data,
  after: data,
};

const commit: Step = { request: "commit", mayCommit: true, isOpen: false };
const rollback: Step = { request: "rollback", isOpen: false };
const write = (row: string): Step => ({ request: "update", writes: [row] });
const byOther = (...steps: Step[]) => steps.map((step) => ({ ...step, session: 2 }));

const pastOf = (...steps: Step[]) => steps.reduce((past, step) => pastAfter(past, { ...read, ...step }), noPast);
const keyOf = (...steps: Step[]) => JSON.stringify(pastOf(...steps).transactions.get(1));

describe("an open transaction", () => {
  // The rows stay the same throughout, as after an update that writes the old value.
  it.each<[string, Step[], Sensitivity[]]>([
    ["a committed transaction", [write("x"), commit], ["commits", "all"]],
    ["a write that commits at once", [{ ...write("x"), ...commit }], ["commits", "all"]],
    ["a write that has not committed", [write("x")], ["all"]],
    ["a write that was rolled back", [write("x"), rollback], ["all"]],
    ["a transaction that has only read", [{}, commit], ["all"]],
    ["a BEGIN", [{ request: "begin", isPrivate: true }], []],
  ])("remembers %s of another session only if it can conflict", (_, steps, expected) => {
    const remembers = (sensitivity: Sensitivity) =>
      keyOf({ sensitivity }, ...byOther(...steps)) !== keyOf({ sensitivity });
    expect((["none", "commits", "all"] as const).filter(remembers)).toEqual(expected);
  });

  it.each(["commits", "all"] as const)(
    "with the sensitivity %s remembers what others have committed",
    (sensitivity) => {
      const keyAfter = (row: string) => keyOf({ sensitivity }, ...byOther(write(row), commit));
      expect(keyAfter("x")).toBe(keyAfter("x"));
      expect(keyAfter("x")).not.toBe(keyAfter("y"));
    },
  );

  it("with a snapshot tells a commit before it from a commit after it", () => {
    const [snapshot, other] = [{ sensitivity: "commits" } as const, byOther(write("x"), commit)];
    expect(keyOf(...other, snapshot)).toBe(keyOf(snapshot));
    expect(keyOf(snapshot, ...other)).not.toBe(keyOf(snapshot));
  });

  it("under READ COMMITTED remembers the commits for which a statement has waited, also after the wait", () => {
    const waitFor = (end: Step) => [...byOther(write("x")), { blockers: [2] }, ...byOther(end)];
    expect(keyOf(...waitFor(commit))).not.toBe(keyOf(...waitFor(rollback)));
    const resume = { request: undefined };
    expect(keyOf(...waitFor(commit), resume)).not.toBe(keyOf(...waitFor(rollback), resume));
  });

  it.each<[string, Step]>([
    ["request", { request: "select for update" }],
    ["answer", { answer: "2 rows" }],
    ["writes", { writes: ["x"] }],
    ["use of a sequence", { after: dataOf("rows", "1") }],
  ])("remembers the %s of an earlier statement", (_, step) => expect(keyOf(step, {})).not.toBe(keyOf({}, {})));

  it.each<[Step, boolean]>([
    [{}, false],
    [{ hidesEffects: true }, true],
    [{ sensitivity: "commits" }, true],
    [{ sensitivity: "commits", isPrivate: true }, false],
  ])("remembers the rows that a statement with %j has met: %s", (step, expected) =>
    expect(keyOf({ ...step, before: dataOf("other rows") }) !== keyOf(step)).toBe(expected),
  );

  it.each([false, true])("remembers the transactions that were open only if it tests locks: %s", (testsLocks) =>
    expect(keyOf(...byOther(write("x")), { testsLocks }) !== keyOf({ testsLocks })).toBe(testsLocks),
  );
});

describe("a transaction that has ended", () => {
  it.each([commit, rollback])("leaves nothing behind after $request", (end) =>
    expect(pastOf(write("x"), end)).toEqual(noPast),
  );

  it("is remembered until its session closes, if it may have changed that session", () => {
    const set = (request: string) => [{ request, customizes: true }, commit];
    expect(keyOf(...set("set a"), {})).not.toBe(keyOf(...set("set b"), {}));
    expect(pastOf(...set("set a"), { isOpen: false, isClosed: true })).toEqual(noPast);
  });

  it("is remembered by all sessions, if it has committed a change of the schema", () => {
    const alter = (end: Step) => byOther({ request: "alter table", hasDdl: true }, end);
    expect(keyOf(...alter(commit), {})).not.toBe(keyOf({}));
    expect(keyOf(...alter(rollback), {})).toBe(keyOf({}));
  });
});
