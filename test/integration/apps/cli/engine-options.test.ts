/** Tests that the options that control how a model is explored do not change the result. */
import { expect, test } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";

const model = `model Grid
process P as p[1..5] ordered { durable x: 0..6 = 0  action up when x < 6 { x += 1 } }
invariant Low: ∀ p ∈ P: p.x < 7
terminal when True
`;

async function run(...args: readonly string[]) {
  const host = createFakeHost(new Map([["grid.spec", model]]));
  const code = await main(["grid.spec", ...(args.includes("--json") ? [] : ["--verbose"]), ...args], host);
  const text = (stream: "output" | "errors") =>
    host.written
      .filter((item) => item.stream === stream)
      .map((item) => item.text)
      .join("");
  return { code, output: text("output"), errors: text("errors") };
}

const statistics = "16,807 states · 72,031 transitions · depth 31";

test("the compiled engine and the interpreter agree", async () => {
  const fast = await run();
  expect(fast).toMatchObject({ code: 0, errors: "" });
  expect(fast.output).toContain(`${statistics} · 0.0 s\n  hash collision risk < 1e-9`);
  const slow = await run("--engine", "interpreter");
  expect(slow.output).toContain(`${statistics} · 0.0 s`);
  expect(slow.output).not.toContain("collision");
  expect(slow.code).toBe(0);
});

test("`--exact` reports no collision probability, and the hash seed does not change the counts", async () => {
  const exact = await run("--exact");
  expect(exact.output).toContain(`${statistics} · 0.0 s`);
  expect(exact.output).not.toContain("collision");
  for (const seed of ["1", "4000000000", "9007199254740991"])
    expect((await run("--seed", seed)).output).toContain(statistics);
});

test("JSON includes the collision probability", async () => {
  const document = JSON.parse((await run("--json")).output);
  expect(document.results[0]).toMatchObject({ states: 16807, transitions: 72031 });
  expect(document.results[0].collision).toBeCloseTo(16807 ** 2 / 2 ** 65, 14);
});

test("running out of memory is inconclusive", async () => {
  const { code, output } = await run("--max-memory", "1MiB");
  expect(code).toBe(3);
  expect(output).toContain("inconclusive: the memory limit was reached");
});

test.each(["x", "10", "3 TB", "-1MiB", "1KiB"])("`--max-memory %s` is rejected", async (size) => {
  const { code, errors } = await run(`--max-memory=${size}`);
  expect(code).toBe(151);
  expect(errors).toContain("expected at least 1MiB, such as `2GiB` or `500MB`");
});

test("an unknown engine and zero workers are rejected", async () => {
  expect((await run("--engine", "quantum")).code).toBe(151);
  expect((await run("--workers", "0")).code).toBe(151);
});
