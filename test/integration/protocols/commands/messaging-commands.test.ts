/** Runs the commands of `stream`, `channel` and `registry` as processes, with replies that need several pages. */
// @module-tag slow
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { runProgram } from "../../../unit/conformance/cluster/run-program.ts";

async function answersTo(options: string, script: string, file = ""): Promise<readonly string[]> {
  const cwd = mkdtempSync(join(tmpdir(), "lockstep-commands-"));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  writeFileSync(join(cwd, "input.txt"), file);
  const { exit, errors, output } = await runProgram(["cluster", ...options.split(" "), "--do", script], { cwd });
  expect(exit, errors).toBe(0);
  return output.split("\n");
}

/** 90 KB as JSON, but short enough for a command line. */
const large = "\u0001".repeat(15_000);

it("stream sums a window that exceeds a reply, and verifies equal events", async () => {
  const keys = Array.from({ length: 1200 }, (_, at) => `${"状".repeat(90)}${1000 + at}`);
  const events = keys.map((key) => `s1 1 ${key} 2`);
  const answers = await answersTo(
    "stream --set Sources=1 --set Sums=True --set MinValue=2 --set Scale=10",
    "emit s1 1 a 3; emit s1 1 a 3; emit s1 1 a 1; ingest input.txt; close; windows; verify; match all key != a",
    events.join("\n"),
  );
  expect(answers).toContain(`0..9 a=60 ${keys.map((key) => `${key}=20`).join(" ")}`);
  expect(answers.filter((line) => line.startsWith("s1 1 "))).toEqual(events);
});

it("channel avoids a broken link, prints a large inbox, and verifies equal messages", async () => {
  const script = `cut n1 n3; ${`send n1 n3 ${large}; `.repeat(3)}flush n1 n3; heal n1 n3; verify; inbox n3`;
  const answers = await answersTo("channel --set Ring=True", script);
  expect(answers.filter((line) => line.startsWith("n1: "))).toHaveLength(3);
});

it("registry honours roles, prints a large audit log, and reports a broken link", async () => {
  const writes = `ann: set k ${large}; `.repeat(3);
  const script = `allow dev write; assign ann dev; ${writes}unassign ann dev; ann: set k 1; audit; cut s1 s2; alarms`;
  const answers = await answersTo("registry --set Agents=1", script);
  const audit = answers.filter((line) => /^\d {2}/.test(line));
  expect(audit.map((line) => line[0]).join("")).toBe("1234567");
  expect(audit.filter((line) => line.endsWith("(denied)"))).toEqual(["7  ann: set k 1 (denied)"]);
  expect(answers).toContain("alarm: the link between s1 and s2 is broken");
});

it("registry's metrics count a failed member and a broken link, but not an agent that has left", async () => {
  const script = "register web a1; register web a2; register db a3; deregister a3; kill a2; cut s1 s2; metrics";
  const answers = await answersTo("registry", script);
  expect(answers.filter((line) => /^\w+: \d/.test(line))).toEqual([
    "servers: 3 of 3 up",
    "connections: 2 of 3 up",
    "members: 1 of 2 up",
    "nodes: 4 of 5 up",
    "availability: 80.0%",
  ]);
});

it("stream ingests each format, and appends nothing of a malformed file", async () => {
  const cwd = mkdtempSync(join(tmpdir(), "lockstep-formats-"));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  for (const name of ["deflate.avro", "default.parquet"])
    cpSync(`test/fixtures/stream-formats/${name}`, join(cwd, name));
  writeFileSync(join(cwd, "good.csv"), "source,time,key,value\ns1,1,csv,150\n");
  writeFileSync(join(cwd, "bad.csv"), "source,time,key,value\ns1,1,bad,150\ns1,-1,bad,150\n");
  writeFileSync(join(cwd, "events"), '{"source": "s2", "time": 2, "key": "json", "value": 150}');
  const files = ["bad.csv", "good.csv", "events json", "deflate.avro", "default.parquet"];
  const input = [...files.map((file) => `ingest ${file}`), "match all value >= 150"].join("\n");
  const { output, errors } = await runProgram(["cluster", "stream"], { cwd, input });
  expect(errors).toContain("bad.csv:3: the time must be a non-negative integer");
  const last = "s2 1700000000043 状态 150";
  expect(output.match(/^s\d \d+ .*/gm)).toEqual(["s1 1 csv 150", "s2 2 json 150", last, last]);
});
