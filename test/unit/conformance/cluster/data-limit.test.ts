/** Tests how a node measures and limits its data, and what a client concludes from a refusal. */
import { type Capacity, persistentMap } from "lockstep";
import { describe, expect, it } from "vitest";
import { Attempts } from "../../../../src/conformance/cluster/clients/attempts.ts";
import { DataLimit } from "../../../../src/conformance/cluster/node/data-limit.ts";
import { validateDefinition } from "../../../../src/conformance/protocol/definition/index.ts";
import { dataSize, sizeChange, traceValue } from "../../../../src/conformance/protocol/runtime/index.ts";
import { createRandom } from "../../../../src/conformance/simulation/random.ts";

describe("the size of a state", () => {
  it("follows the length of its JSON through random changes", () => {
    const random = createRandom(1);
    const below = (count: number) => Math.floor(random.fraction() * count);
    const item = () => [{ text: 'é"\u0001'.repeat(below(5)) }, below(1000), null, [true], "word"][below(5)];
    // "Aa" and "BB" have the same hash.
    const key = () => `${["Aa", "BB"][below(2)]}${below(300)}`;
    let state = { map: persistentMap<string, unknown>([["a", 1]]), list: [0] as unknown[], fields: {} as object };
    const changes = [
      () => ({ map: state.map.set(key(), item()).set(key(), item()) }),
      () => ({ map: state.map.delete(key()).delete(key()) }),
      () => ({ map: below(50) === 0 ? persistentMap([...state.map].slice(below(400))) : state.map }),
      () => ({ list: [...state.list, item(), item()] }),
      () => ({ list: state.list.toSpliced(below(2) * below(state.list.length), below(4)) }),
      () => ({ fields: { [`f${below(3)}`]: item() } }),
    ];
    let size = dataSize(state);
    for (let step = 0; step < 2000; step++) {
      const next = { ...state, ...changes[below(changes.length)]!() };
      size += sizeChange(state, next);
      state = next;
      const json = JSON.stringify(traceValue(state));
      const nonEmpty = json.match(/[[{](?![\]}])/g)!.length;
      expect(size).toBe(Buffer.byteLength(json) + nonEmpty + 1);
    }
  });

  it("does not visit the items that are shared", () => {
    let visits = 0;
    const counted = () => Object.defineProperty({}, "text", { enumerable: true, get: () => ++visits });
    const list = Array.from({ length: 10_000 }, counted);
    const map = persistentMap<number, unknown>(list.entries());
    expect(sizeChange({ list, map }, { list: [...list, 1], map: map.set(-1, 1) })).toBe(9);
    expect(visits).toBe(0);
  });
});

describe("a node's limit", () => {
  const mebibyte = 2 ** 20;
  function nodeWith(capacity: Partial<Capacity>, hasRestarted = false, maxData = 1024) {
    const lines: string[] = [];
    const clock = { now: 0 };
    const limit = new DataLimit({
      capacity: {
        data: ({ text }) => ({ "the text": text }),
        mayUseReserve: ({ type }) => type === "read",
        ...capacity,
      },
      me: { name: "s1" } as never,
      maxData,
      hasRestarted,
      now: () => clock.now,
      printLine: (line) => lines.push(line),
    });
    const call = (size: number, type = "write") =>
      ({ input: { type }, after: { text: "x".repeat(size - 3) } }) as never;
    return { limit, lines, clock, call, ask: (size: number, type?: string) => limit.admit(call(size, type)) };
  }

  it("warns once at half, refuses growth beyond it, and keeps a reserve", () => {
    const { ask, lines, limit } = nodeWith({ remedy: "delete keys" });
    expect([ask(511), lines.length, ask(512), ask(1024), lines.length]).toEqual([
      undefined,
      0,
      undefined,
      undefined,
      1,
    ]);
    expect(ask(1025)).toEqual({
      reason: expect.stringMatching(/^the text .*delete keys, or .*2KiB`$/),
      isTemporary: false,
    });
    expect(limit.size).toBe(1024);
    expect([ask(1536, "read"), ask(1537, "read")?.reason]).toEqual([undefined, expect.stringContaining("reserve")]);
    expect([ask(1536), ask(1400), ask(100), ask(600), lines.length]).toEqual([...Array(4).fill(undefined), 2]);
  });

  it("adds a backlog to what the peers report", () => {
    const { ask, limit } = nodeWith({ data: () => undefined, backlog: ({ text }) => text }, true);
    expect(ask(100)).toMatchObject({ isTemporary: true });
    limit.notePeer("s2", 900);
    expect(ask(125)).toMatchObject({ reason: expect.stringContaining("the data of s2"), isTemporary: false });
    expect([ask(120), ask(240), ask(360), ask(480)?.isTemporary]).toEqual([undefined, undefined, undefined, true]);
  });

  it("extends the named timeouts by the largest known size", () => {
    const { limit, call } = nodeWith({ timeouts: ["election"] }, false, 16 * mebibyte);
    limit.follow(call(mebibyte));
    expect(limit.extended("a", "election", [100, 200])).toEqual([100, 200]);
    limit.notePeer("s2", 5 * mebibyte);
    expect(limit.extended("a", "election", [100, 200])).toEqual([1100, 1200]);
    expect(limit.extended("a", "heartbeat", [50, 50])).toEqual([50, 50]);
  });

  it("backs off while an extended timeout keeps expiring", () => {
    const { limit, call, clock } = nodeWith({ timeouts: ["election"] }, false, 16 * mebibyte);
    const expire = () => {
      const [wait] = limit.extended("a", "election", [0, 0]);
      limit.noteExpiry("a");
      return wait;
    };
    expect([expire(), expire()]).toEqual([0, 0]);
    limit.follow(call(5 * mebibyte));
    expect([1, 2, 3, 4, 5].map(expire)).toEqual([1000, 2000, 4000, 8000, 8000]);
    expect(limit.extended("b", "election", [0, 0])).toEqual([1000, 1000]);
    clock.now = 120_000;
    expect(expire()).toBe(1000);
  });

  it.each([
    [{}, "`data` is missing"],
    [{ data() {}, timeout: [] }, "did you mean `timeouts`"],
    [{ data() {}, timeouts: ["silence"] }, "`waits` does not define"],
  ])("rejects the capacity %o", (capacity, problem) =>
    expect(validateDefinition({ model: "a.spec", processes: {}, capacity })).toContain(problem),
  );
});

describe("a refusal", () => {
  const refusal = { reason: "it is full", isTemporary: false };
  function afterSending(...types: readonly string[]): Attempts {
    const attempts = new Attempts();
    for (const [at, type] of types.entries()) attempts.noteSent(at + 1, { type });
    return attempts;
  }

  it("is definite only once every copy of the request has had no effect", () => {
    const attempts = afterSending("put", "put", "put");
    expect(attempts.noteNoEffect("s2", { attempt: 1 })).toBeUndefined();
    expect(attempts.noteNoEffect("s1", { attempt: 3, refusal })).toBeUndefined();
    expect(attempts.error?.isDefinite).toBe(false);
    expect(attempts.noteNoEffect("s1", { attempt: 2, refusal })?.isDefinite).toBe(true);
  });

  it("leaves the outcome unknown after another request with an effect", () =>
    expect(afterSending("lock", "put").noteNoEffect("s1", { attempt: 2, refusal })?.isDefinite).toBe(false));

  it("lets the client retry if it is temporary, and does not concern a later operation", () => {
    const attempts = afterSending("put", "put");
    expect(attempts.noteNoEffect("s1", { attempt: 1, refusal: { ...refusal, isTemporary: true } })).toBeUndefined();
    attempts.beginOperation();
    expect([attempts.noteNoEffect("s1", { attempt: 2, refusal }), attempts.error]).toEqual([undefined, undefined]);
  });
});
