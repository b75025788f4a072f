/** Tests the simulations whose runs exceed a type of the model. */

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { simulate } from "lockstep";
import { afterAll, describe, expect, it } from "vitest";

const home = mkdtempSync(path.join(tmpdir(), "lockstep-exceeded-"));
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
  const run = (end: string, condition: string, more = {}) =>
    simulate({ ...counter(end, condition), ...driver, ...more }, { seeds: 2 });

  it("are undecided without `grow`", async () => {
    await expect(run("Max", "n != -1")).rejects.toThrow(/^\?.*`grow:\s+\["Max"\]`.*`grow:\s+\[\]`/s);
    await expect(run("2", "n != -1")).rejects.toThrow(/^\?.*make\s+it\s+a\s+parameter/s);
  });

  it("are decided by either declaration", async () => {
    await run("Max", "n != -1", { grow: ["Max"] });
    await expect(run("Max", "n != -1", { grow: [] })).rejects.toThrow(/^✗/);
    await expect(run("Max", "count(i in Id where i <= n) <= 3", { grow: ["Max"] })).rejects.toThrow("does not allow");
  });

  it("need no declaration within the sizes that are set", async () => {
    await run("Max", "n != -1", { set: { Max: 1000 } });
  });
});
