/** Fails each allocation of a check in turn, once and from then on. The verdict must be right or inconclusive. */
import { afterEach, describe, expect, it, vi } from "vitest";
import { Supervisor } from "../../../../src/base/support/index.ts";
import { type Verdict, verdictKind } from "../../../../src/checker/counterexample/index.ts";
import type { SearchRequest } from "../../../../src/checker/driver/request/request.ts";
import { checkModel } from "../../../../src/checker/driver/search/check-model.ts";
import { createMachine } from "../../../../src/checker/interpreter/index.ts";
import { Frontier } from "../../../../src/checker/search/compiled/frontier.ts";
import { MemoryBudget } from "../../../../src/checker/search/compiled/memory-budget.ts";
import { PredecessorLog } from "../../../../src/checker/search/compiled/predecessor-log.ts";
import { createSession } from "../../../e2e/docs/session.ts";
import { modelIn } from "../../../fuzz/soundness/examine.ts";
import { slowIf } from "../../../tiers.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";
import { usualRequest } from "../../../unit/checker/search/liveness/check.ts";
import { MemoryStorage } from "../search/disk/memory-storage.ts";
import { workersOnThisThread } from "../search/workers-on-this-thread.ts";

const tree = (property: string, last = 31) => `model Tree state x: 1..${last} = 1
  action grow(bit in 0..1) when 2 * x < ${last} { x := 2 * x + bit }
  terminal when True
  ${property}`;
const violated = tree("invariant P: x ≠ 31");
const holding = tree("invariant P: x > 0");
const temporal = tree("property P: eventually always (x ≠ 31)");

function restore(): void {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
}
afterEach(restore);

function check(text: string, request: Partial<SearchRequest> = {}, addressSpace?: number): Promise<Verdict> {
  const computer = {
    cores: 1,
    freeMemory: () => 2 ** 29,
    addressSpaceLimit: () => addressSpace,
    cpuSeconds: () => 0,
    peakMemory: () => 0,
    sleep: () => new Promise<void>((resolve) => setImmediate(resolve)),
    startWorker: workersOnThisThread(),
  };
  return checkModel(
    createMachine(modelIn(text)),
    { ...usualRequest, continue: false, ...request },
    new Supervisor({ ...createFakeHost(new Map()), computer }),
  );
}

/** Asks `fails` before each allocation from the system or from the budget. Typed arrays count from 1,024 elements. */
function injectFailures(fails: () => boolean): void {
  const refuse = (): never => {
    throw new RangeError("Array buffer allocation failed");
  };
  const method = (owner: object, name: string, failure: () => unknown) => {
    const methods = owner as Record<string, (...args: unknown[]) => unknown>;
    const real = methods[name]!;
    vi.spyOn(methods, name).mockImplementation(function (this: unknown, ...args) {
      return fails() ? failure() : real.apply(this, args);
    });
  };
  const failing = (type: new (...args: never[]) => object, counts = (_size: unknown) => true) =>
    new Proxy(type, {
      construct: (_, args) => (counts(args[0]) && fails() ? refuse() : Reflect.construct(type, args)),
    });
  method(WebAssembly.Memory.prototype, "grow", refuse);
  method(MemoryBudget.prototype, "reserve", () => false);
  method(Frontier.prototype, "push", () => false);
  method(PredecessorLog.prototype, "append", () => false);
  const constructors = (["Memory", "Module", "Instance"] as const).map((name) => [
    name,
    { value: failing(WebAssembly[name]) },
  ]);
  vi.stubGlobal("WebAssembly", Object.create(WebAssembly, Object.fromEntries(constructors)));
  vi.stubGlobal("SharedArrayBuffer", failing(SharedArrayBuffer));
  for (const type of [Uint8Array, Uint16Array, Int32Array, Uint32Array, Float64Array])
    vi.stubGlobal(
      type.name,
      failing(type, (size) => typeof size === "number" && size >= 1024),
    );
}

const parallel = { workers: 2, spreadFrom: 4 };
const onDisk = () => ({ storage: new MemoryStorage(), maxMemory: 2 ** 24 });

describe.each(["once", "from then on"])("an allocation that fails %s", (mode) => {
  for (const [how, text, request] of [
    ["in memory", violated, () => ({})],
    ["with exact states", violated, () => ({ exact: true })],
    ["in parallel", violated, () => parallel],
    ["in parallel, without a violation", holding, () => parallel],
    ["on disk", violated, onDisk],
    ["on disk, in parallel", holding, () => ({ ...onDisk(), ...parallel })],
    ["with a recorded graph", temporal, () => ({})],
    ["with a graph recorded in parallel", temporal, () => parallel],
    ["with a graph built afterwards", temporal, () => ({ exact: true })],
  ])
    it(`gives no wrong verdict ${how}`, slowIf(how !== "with exact states"), async () => {
      const right = await check(text, request());
      expect(verdictKind(right)).toBe(text === holding ? "holds" : "violated");
      for (let at = 1; ; at++) {
        let count = 0;
        injectFailures(() => (mode === "once" ? ++count === at : ++count >= at));
        const verdict = await check(text, request()).finally(restore);
        if (verdictKind(verdict) === "inconclusive")
          expect(verdict).toMatchObject({ limit: "memory", properties: [{ verdict: "unknown" }] });
        else
          expect(verdict).toMatchObject({
            properties: right.properties,
            statistics: { states: right.statistics.states },
          });
        if (count < at) return expect(at).toBeGreaterThan(5);
      }
    });
});

it("each refusal of the budget leaves a search with a growing table right or inconclusive", async () => {
  const { reserve } = MemoryBudget.prototype;
  const stoppedAt: number[] = [];
  for (let at = 1; ; at++) {
    let count = 0;
    vi.spyOn(MemoryBudget.prototype, "reserve").mockImplementation(function (this: MemoryBudget, pages) {
      return ++count < at && reserve.call(this, pages);
    });
    const verdict = await check(tree("invariant P: x ≠ 32767", 32767));
    expect(verdictKind(verdict)).toBe(count < at ? "violated" : "inconclusive");
    if (count < at) break;
    stoppedAt.push(verdict.statistics.states);
  }
  expect(stoppedAt.at(-1)).toBeGreaterThan(20_000);
});

it("a search that loses states without noticing does not hold", async () => {
  vi.spyOn(Frontier.prototype, "push").mockReturnValue(true);
  await expect(check(violated)).rejects.toThrow("found 1 states, but expanded 0");
});

describe("the interpreter checks a small model", () => {
  it("if no memory can grow", async () => {
    vi.spyOn(WebAssembly.Memory.prototype, "grow").mockImplementation(() => {
      throw new RangeError("Unable to grow instance memory");
    });
    expect(await check(violated)).toMatchObject({ fallback: "allocation", findings: [{ kind: "violated" }] });
  });

  it("if the address space is limited, and leaves a larger one to the compiled engine", async () => {
    expect(await check(temporal, {}, 2 ** 36)).toMatchObject({
      fallback: "address-space",
      findings: [{ kind: "liveness" }],
    });
    const larger = await check(tree("", 32767), {}, 2 ** 36);
    expect([verdictKind(larger), larger.fallback]).toEqual(["holds", undefined]);
  });

  it("without WebAssembly, and says so", async () => {
    const session = createSession(200);
    session.files.set("tree.spec", violated);
    vi.stubGlobal("WebAssembly", undefined);
    expect(await session.run(["tree.spec"])).toMatchObject({
      code: 12,
      text: expect.stringContaining("interpreter, because WebAssembly is not available"),
    });
    expect((await session.run(["tree.spec", "--profile"])).code).toBe(12);
    expect(await session.run(["tree.spec", "--simulate"])).toMatchObject({
      code: 3,
      text: expect.stringContaining("needs WebAssembly"),
    });
  });
});
