/** Tests values that a mapping has captured as text. */
import { expect, it } from "vitest";
import type { LogEvent } from "../../../../../src/index.ts";
import { conformWithOfferedGrow, outcomeOf } from "../../../../conform-result.ts";

const text = `model Upload
param Max = 2
type Size = 0..Max
type Id = symmetric i[1..2]
type Kind = Plain | Packed(size: Size)
message Stored { size: Size } from Node to Node
network set
state last: Size = 0
state owner: Option<Id> = None
state maybe: Option<Size> = None
state sizes: Set<Size> = {}
state pair: (Size, Bool) = (0, False)
state named: { size: Size } = { size: 0 }
state kind: Kind = Plain
state isOpen: Map<0..1, Bool> = { k: False for k in 0..1 }
process Node as node {
  action put(size in Size) {
    last := size; maybe := Some(size); insert size into sizes; pair := (size, True); named := { size }
    kind := Packed(size); isOpen[1] := True
    send Stored { size } to node
  }
  on Stored { }
}
action shift(by in -1..1) { }
action claim(id in Id) when owner = None or owner = Some(id) { owner := Some(id) }
`;

const check = (...events: LogEvent[]) =>
  conformWithOfferedGrow(
    { file: "upload.spec", text },
    { lines: ["a line"] },
    { mapping: { read: () => events, variables: { bytes: "last" } } },
  );
const put = (set: LogEvent["set"], size: unknown = "2048"): LogEvent => ({ action: "put", args: { size }, set });

it("reads digits and Booleans wherever the model expects them", async () => {
  const set = {
    bytes: "2048",
    maybe: "2048",
    pair: ["2048", "true"],
    named: { size: "2048" },
    kind: { Packed: ["2048"] },
  };
  const result = await check(
    put({ ...set, sizes: new Set(["2048"]), isOpen: new Map(Object.entries(["false", "true"])) }),
    put({ sizes: { "#insert": ["7"] }, isOpen: { 0: "false", 1: "true" } }, "007"),
    { action: "on Stored", args: { size: "7" } },
    { action: "shift", args: { by: "-1" } },
  );
  expect(outcomeOf(result)).toBe("accepted");
});

it("keeps ids as they are", async () => {
  const claims = (...ids: string[]) => check(...ids.map((id) => ({ action: "claim", args: { id } })));
  expect((await claims("7", "07")).verdict).toBe("rejected");
  expect((await claims("9".repeat(30), "9".repeat(30))).verdict).toBe("accepted");
});

it.each([put({ last: "2047" }), put({}, "-1"), put({ kind: "Zipped" })])("rejects %j", async (event) => {
  expect((await check(event)).verdict).toBe("rejected");
});

it.each<[LogEvent, string]>([
  [put({}, "12ms"), '`args.size` has the text "12ms" where the model expects an integer'],
  [put({}, "1.5"), '"1.5"'],
  [put({}, ""), 'the text ""'],
  [put({ sizes: ["1", "x"] }), '`set.sizes` has the text "x"'],
  [put({ isOpen: { first: true } }), '`set.isOpen` has the text "first"'],
  [put({ pair: [1, "yes"] }), "where the model expects true or false"],
  [put({}, "9007199254740993"), "too large to be exact"],
  [put({}, { "#bigint": "9007199254740993" }), "too large to be exact"],
  [put({}, 2 ** 60), "too large to be exact"],
])("refuses %j at its line", async (event, message) => {
  await expect(check(event)).rejects.toThrow(message);
  await expect(check(event)).rejects.toThrow("log:1");
});
