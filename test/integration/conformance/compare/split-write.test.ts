/** Tests the hints for a crash between two writes of one step. */
import { expect, it } from "vitest";
import { lockstep, type Process, type Step, simulate } from "../../../../src/index.ts";

const model = "test/unit/conformance/compare/ledger.spec";
interface Book {
  readonly booked: readonly number[];
  readonly balance: number;
}
const receipt = { type: "Receipt", to: "payer", id: 1 };

const bank = (writes: (next: Book) => readonly Step[]): Process => ({
  recover: ({ booked = [], balance = 0 }) => ({ booked, balance }),
  step(state: Book, { type, id }) {
    if (type !== "Payment") return undefined;
    if (state.booked.includes(id)) return { send: receipt };
    const next = { booked: [...state.booked, id], balance: state.balance + 1 };
    return [{ state: next }, ...writes(next)];
  },
});

const messageOf = (result: Promise<unknown>): Promise<string> =>
  result.then(
    () => "passed",
    ({ message }: Error) => message.replace(/\s+/g, " "),
  );
const report = (code: Process): Promise<string> => messageOf(lockstep(model, { Bank: code }));

it("passes a single write", async () => {
  expect(await report(bank((next) => [{ store: next, send: receipt }]))).toBe("passed");
});

it("passes a crash after a first write that the model does not see, as a lost message", async () => {
  const code = bank((next) => [{ store: { intent: 1 } }, { store: next, send: receipt }]);
  expect(await report(code)).toBe("passed");
  expect(await messageOf(simulate({ model, processes: { Bank: code } }, { seeds: 50 }))).toBe("passed");
});

it("finds a payment that is marked as done before it is booked", async () => {
  const code: Process = {
    recover: ({ booked = [], balance = 0, isDone = false }) => ({ booked, balance, isDone }),
    step(state, { type }) {
      if (type !== "Payment") return undefined;
      if (state.isDone) return { send: receipt };
      const book = { booked: [1], balance: 1 };
      return [
        { state: { ...book, isDone: true }, store: { isDone: true } },
        { store: book, send: receipt },
      ];
    },
  };
  expect(await report(code)).toContain("`isDone`, `booked` and `balance` must be written atomically");
});

const splits: readonly (readonly [string, (next: Book) => readonly Step[]])[] = [
  [
    "`balance` and `booked` must be written atomically",
    ({ booked, balance }) => [{ store: { balance } }, { store: { booked } }],
  ],
  [
    "`booked` and `balance` must be written atomically",
    ({ balance }) => [{ append: { booked: [1] } }, { store: { balance } }],
  ],
  // The second write repeats the first field.
  [
    "`balance` and `booked` must be written atomically",
    (next) => [{ store: { balance: next.balance } }, { store: next }],
  ],
  // The third write is not involved.
  [
    "right: `balance` and `booked` must be written atomically",
    ({ booked, balance }) => [{ store: { balance } }, { store: { booked } }, { store: { ended: 1 } }],
  ],
  ["`balance` must be written only once", (next) => [next, { balance: 2 }, { balance: 1 }].map((store) => ({ store }))],
];

it.each(splits)("hints that %s", async (hint, writes) => {
  const text = await report(bank((next) => [...writes(next), { send: receipt }]));
  expect(text).toContain(hint);
  expect(text).toMatch(/must be split into one action per write \(line 16\)/);
  expect(text).not.toMatch(/before sending anything|volatile/);
});

it("gives the same hint in a simulated run", async () => {
  const code = bank((next) => [...splits[0]![1](next), { send: receipt }]);
  expect(await messageOf(simulate({ model, processes: { Bank: code } }, { seeds: 500 }))).toContain(splits[0]![0]);
});

it("keeps the hint to write first when the message leaves before the only write", async () => {
  const text = await report(bank((next) => [{ send: receipt }, { store: next }]));
  expect(text).toContain("before sending anything");
  expect(text).not.toContain("written atomically");
});

it("refers to an earlier split write whose effect shows only in a later step", async () => {
  const code: Process = {
    recover: ({ booked = [], balance = 0, isDone = false }) => ({ booked, balance, isDone }),
    step(state, { type }) {
      if (type !== "Payment") return undefined;
      if (state.isDone) return { send: receipt };
      const book = { booked: [1], balance: state.balance + 1 };
      return [
        { state: { ...book, isDone: true }, store: book },
        { store: { isDone: true }, send: receipt },
      ];
    },
  };
  expect(await report(code)).toMatch(
    /crash in step \d falls between two writes.*`balance` and `isDone` must be written atomically/,
  );
});
