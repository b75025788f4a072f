/** Tests that a simulation does not pass code which ignores a guard over a type that its runs exceed. */

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { simulate } from "lockstep";
import { afterAll, describe, expect, it } from "vitest";
import { resultOf } from "../../../outcome.ts";

const home = mkdtempSync(path.join(tmpdir(), "lockstep-widened-"));
afterAll(() => rmSync(home, { recursive: true }));

let models = 0;
/** The code counts every request. */
function counter(end: string, condition: string) {
  const model = path.join(home, `counter-${++models}.spec`);
  writeFileSync(
    model,
    `model Counter
param Clients = 1
param Max = 2
type Id = 0..${end}
message Add from Client to Server
network unordered
process Server as server {
  volatile n: Id = 0
  on Add { if ${condition} { n += 1 } }
}
process Client as c[1..Clients] { action add { send Add to server } }`,
  );
  const Server = {
    recover: () => ({ n: 0 }),
    step: ({ n }, { type }) => (type === "Add" ? { state: { n: n + 1 } } : undefined),
  };
  return { model, processes: { Server } };
}

function* workload() {
  for (let sent = 0; sent < 5; sent++) yield { to: "server", request: { type: "Add" }, within: 0 };
  yield { within: 100 };
}

describe.each([
  ["the model", {}],
  ["a workload", { workload, contract: { any: () => undefined } }],
])("runs that %s drives", (_, driver) => {
  const run = (end: string, condition: string) => simulate({ ...counter(end, condition), ...driver }, { seeds: 2 });

  it("get a warning if a condition misses the larger values", async () => {
    const fewIds = "count(i in Id where i <= n) <= 3";
    await expect(run("Max", fewIds)).rejects.toThrow("does not allow");
    const literal = fewIds.replace("Id", "0..2");
    await expect(run("2", literal)).rejects.toThrow("the run exceeds `0..2`");
    await expect(run("2", fewIds)).rejects.toThrow("workload" in driver ? "does not allow" : "the run exceeds `0..2`");
  });

  it("get only the warning about the guess if the type only limits what is stored", async () => {
    expect((await resultOf(run("2", "n != -1"))).warnings).toMatchObject([
      { rule: "widened-type", accept: 'accept: ["widened-type"],' },
    ]);
  });
});
