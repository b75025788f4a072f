/** Tests what a test runner shows of `explore`: the error's message and stacks, and the files that it writes. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { inspect } from "node:util";
import { explore } from "lockstep";
import { afterAll, expect, it } from "vitest";
import { dataOfPage } from "../../../src/host/page-files.ts";

const folder = mkdtempSync(join(tmpdir(), "lockstep-explore-report-"));
afterAll(() => rmSync(folder, { recursive: true }));

const increment = async ({ db }) => db.set("n", (await db.get("n")) + 1);
const racy = {
  stores: { db: new Map([["n", 0]]) },
  nodes: { a: increment, b: increment },
  atEnd: ({ db }) => expect(db.get("n")).toBe(2),
};
const errorOf = (options) => explore(options).then(expect.unreachable, (error) => error);

it("rejects with the report, and prints neither its data nor frames of Lockstep", async () => {
  const error = await errorOf({ ...racy, name: "the counter" });
  expect(error.message).toContain("why    expected 1 to be 2");
  expect(error.message).toContain("✗ the counter fails: `atEnd` fails");
  expect(error.cause.stack).toContain("explore-report.test.ts");
  expect(inspect(error)).not.toMatch(/[\\/]src[\\/](?:api|base|instrumentation|explore)|evalmachine|counterexample/);
});

it("omits the deepest parts of a long value, and keeps them in the outcome", async () => {
  const cache = { lists: [[1], [2]], note: "}]".repeat(60) };
  const error = await errorOf({ nodes: { a: () => ({ cache, size: 2 }) }, always: ({ a }) => a === undefined });
  expect(error.message).toContain("end    a = { cache: {…}, size: 2 }\n");
  expect(error.result.counterexample.finalState.a).toContain(cache.note);
});

it("saves a failure, and says how to replay it", async () => {
  const traceOut = join(folder, "new", "failure.json");
  const error = await errorOf({ ...racy, traceOut: pathToFileURL(traceOut) });
  expect(error.message.replace(/\s+/g, "")).toContain(`replay:${JSON.stringify(traceOut)}`);
  expect(JSON.parse(readFileSync(traceOut, "utf8"))).toEqual(error.replay);
  expect((await errorOf({ ...racy, replay: traceOut })).message).toContain("10 steps, replayed");
});

it("names the assumption of merged idle states", async () => {
  const { message } = await errorOf({
    nodes: { server: () => ({ ping: () => 1 }), a: ({ server }) => server.ping(), b: ({ server }) => server.ping() },
    mergeIdle: true,
    maxStates: 15,
  });
  expect(message).toContain("assumption: idle states of server were merged");
});

it("writes a page for any verdict, and rejects if it cannot", async () => {
  const html = join(folder, "report.html");
  const resultOfPage = () => dataOfPage(readFileSync(html, "utf8")).results[0];
  expect((await errorOf({ ...racy, html })).message).toContain("HTML report saved to");
  expect(resultOfPage().runs[0].steps).toHaveLength(11);
  const correct = { ...racy, atEnd: ({ db }) => db.get("n") > 0 };
  await explore({ ...correct, html });
  expect(resultOfPage()).toMatchObject({ tone: "good", verdict: "the code holds in every state within these limits" });
  expect((await errorOf({ ...correct, html: join(html, "below.html") })).message).toContain("cannot write `");
});
