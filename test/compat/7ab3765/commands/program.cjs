// The same package from CommonJS, and the writer of logs.
const assert = require("node:assert/strict");
const { check } = require("lockstep");

(async () => {
  assert.equal((await check("door.spec")).verdict, "holds");
  const { createTraceLog, mergeClocks } = await import("lockstep/log");
  assert.deepEqual(mergeClocks({ a: 1, b: 3 }, { a: 2 }), { a: 2, b: 3 });
  const lines = [];
  const header = JSON.parse(require("node:fs").readFileSync("accepted.jsonl", "utf8").split("\n")[0]);
  createTraceLog(header, (line) => lines.push(line));
  assert.deepEqual(JSON.parse(lines[0]), header);
  console.log("done");
})();
