/**
 * Tests `WorkloadClient`: it performs one operation at a time, records each outcome, and continues under a new name
 * after an unknown outcome.
 */
import { describe, expect, it } from "vitest";
import {
  type ClientAction,
  type ClientSettings,
  OperationGenerator,
  type TypedData,
  WorkloadClient,
} from "../../../../src/conformance/protocol/runtime/index.ts";

const randomOf = (...values: readonly number[]) => {
  let at = 0;
  return () => values[at++ % values.length] ?? 0;
};
const settings: Omit<ClientSettings, "workload"> = {
  name: "client",
  object: "lock",
  operations: 3,
  nodes: { Server: ["a", "b"] },
  recipients: ["a", "b"],
  random: randomOf(0.9),
  fresh: randomOf(1, 2, 3),
};
/** A workload that tries two servers in turn. */
function* asking({ kind }: { readonly kind: string }): Generator<unknown, unknown, TypedData | undefined> {
  for (const to of ["a", "b"]) {
    const answer = yield { to, request: { type: kind }, within: 100 };
    if (answer) return answer.granted;
  }
  return undefined;
}
const linesOf = ({ historyLines }: ClientAction) =>
  historyLines.map(({ operation, client, id }) => `${operation} ${client} ${id}`);

describe("a workload client", () => {
  it("retries, and records the start and end of its operation", () => {
    const client = new WorkloadClient({ ...settings, workload: asking as never });
    const first = client.begin();
    expect(first).toMatchObject({ ask: { to: "a", message: { type: "acquire", from: "client" } }, within: 100 });
    expect(linesOf(first)).toEqual(["invoke client 1"]);
    expect(client.timeOut()).toMatchObject({ historyLines: [], ask: { to: "b" } });
    const end = client.receive({ to: "client", message: { type: "answer", from: "b", granted: true } });
    expect(end).toEqual({ historyLines: [{ operation: "ok", client: "client", id: 1, result: true }] });
    // A client that holds the lock releases it next.
    expect(client.begin()).toMatchObject({ ask: { message: { type: "release" } } });
  });

  it("takes a new name after an operation with an unknown outcome", () => {
    const client = new WorkloadClient({ ...settings, workload: asking as never });
    client.begin();
    client.timeOut();
    expect(linesOf(client.timeOut())).toEqual(["info client 1"]);
    expect(linesOf(client.begin())).toEqual(["invoke client.2 1"]);
    expect(client.receive({ to: "client", message: { type: "answer", from: "b", granted: true } })).toBeUndefined();
  });

  it("records nothing if the workload sends no request", () => {
    const client = new WorkloadClient({ ...settings, operations: 1, workload: (() => [][Symbol.iterator]()) as never });
    expect([client.begin(), client.isDone]).toEqual([{ historyLines: [] }, true]);
  });

  it("can address a node by the name of any of its processes", () => {
    const nodes = { Proposer: ["a", "b"], Learner: ["l1", "l2"] };
    const workload = (() => [{ to: "l2", request: { type: "get" }, within: 1 }].values()) as never;
    expect(new WorkloadClient({ ...settings, nodes, workload }).begin()).toMatchObject({ ask: { to: "l2" } });
  });

  it("reports an invalid value yielded by the workload", () => {
    const yielding = (ask: unknown) => new WorkloadClient({ ...settings, workload: (() => [ask].values()) as never });
    expect(() => yielding({ request: { type: "get" } }).begin()).toThrow("which has no `within`");
    expect(() => yielding({ request: {}, within: 1 }).begin()).toThrow("whose `request` has no `type`");
    expect(() => yielding({ to: "c", request: { type: "get" }, within: 1 }).begin()).toThrow(
      "whose `to` is not one of a, b",
    );
  });
});

describe("generated operations", () => {
  it("write unique values, and compare with the last value seen", () => {
    const draw = new OperationGenerator("kv", randomOf(0, 0, 0, 0.99), randomOf(7));
    const get = draw.next();
    expect(get).toEqual({ kind: "get", key: "x" });
    draw.ended(get, 3);
    expect(draw.next()).toEqual({ kind: "cas", key: "x", expected: 3, value: 7 });
  });
});
