/** `code` follows writes into the callbacks of a persisting function, and their promises into variables and arrays. */
import { describe, expect, it } from "vitest";
import { unfollowed, writeVerdicts } from "./code-snippets.ts";

const unawaited = ["unawaited-persist", "sent-before-durable"];
const head = `import fs from "node:fs"; import db from "db"; async function put(key) { await db.write(key); }`;
const program = (persist: string, body: string) =>
  `${head}\n${persist}\nclass P { async save() { await persist(); }\nasync act(keys) { this.x = 1; ${body} send("M"); } }`;

it.each([
  ["await mutex.runExclusive(async () => { put(); });", unawaited],
  ["await mutex.runExclusive(async () => { await put(); });", []],
  ["await mutex.runExclusive(() => put());", []],
  ["await lock.acquire(key, () => { fs.writeFileSync(file); });", []],
  ["await db.transaction(async (tx) => { tx.put(); });", ["unknown"]],
  ["await db.transaction(async (tx) => { tx.put() as void; await tx.flush(); });", []],
  ["return db.open().then(() => { db.put(); });", ["unknown"]],
  ["return db.open().then(() => db.put());", []],
  ["return new Promise((done) => { db.put(); done(); });", ["unknown"]],
  ["return new Promise((done, fail) => { put().catch(fail); done(); });", unawaited],
  ["return new Promise((done) => { put(); done(); });", unawaited],
  ["return new Promise((done) => { waiting = done; put(); });", ["unknown"]],
  ["return new Promise((done, fail) => { put().then(done).catch(fail); });", []],
  ["return new Promise((done, fail) => fs.writeFile(file, data, (e) => { if (e) fail(e); else done(); }));", []],
  ['return new Promise((done, fail) => { file.on("error", fail); file.end(data, done); });', []],
  ["await keys.map(async (key) => { await db.put(key); });", unawaited],
  ["await keys.map((key) => db.put(key));", ["unknown"]],
  ["keys.map((key) => db.put(key));", ["unknown"]],
  ["keys.forEach((key) => { return put(key); });", unawaited],
  ["keys.forEach(put);", unawaited],
  ["return keys.map(async (key) => { await put(key); });", unawaited],
  ["await [put(1)];", unawaited],
  ["const all = keys.map(put); await all;", unawaited],
  ["const all = []; for (const key of keys) all.push(put(key));", unawaited],
  ["const all = []; for (const key of keys) all.push(put(key)); await Promise.all(all);", []],
  ["await Promise.all(keys.map(async (key) => { put(key); }));", unawaited],
  ["await Promise.all(keys.map(async (key) => { await put(key); }));", []],
  ["await Promise.all(keys.map(put));", []],
  ["await library.map(keys, async (key) => { await put(key); });", []],
  ["const rows = keys.map((key) => encode(key)); keys.forEach(console.log); await db.put(rows);", []],
  ["await fs.writeFile(file, data, () => {});", ["unknown"]],
  ["await fs.writeFile(file, data, report);", ["unknown"]],
  ["await db.put(key, (error) => { if (error) throw error; });", ["unknown"]],
  ["await fs.promises.writeFile(file, data);", []],
])("a `persist` with `%s` gives %j", (body, expected) =>
  expect(writeVerdicts(program(`async function persist() { ${body} }`, "await persist();"))).toEqual(expected),
);

describe.each([
  ["typed", "async function persist() { await db.put(); }", "persist()"],
  ["untyped", "", "db.persist()"],
  ["wrapped", "async function persist() { await db.put(); }", "this.save()"],
])("a stored write that is %s", (_, persist, write) => {
  const verdicts = (body: string) => writeVerdicts(program(persist, body.replaceAll("WRITE", write)));

  it.each([
    "const all = []; all.push(WRITE); await Promise.all(all);",
    "const all = [WRITE]; all.push(other()); await Promise.all([...all, more()]);",
    "const all = [WRITE]; const both = Promise.all(all); await both;",
    "const all = [WRITE]; for (const one of all) await one;",
    "const one = WRITE; await one;",
    "await Promise.all(keys.map(() => WRITE));",
    "const all = keys.map(() => WRITE); await Promise.all(all);",
  ])("is awaited by `%s`", (body) => expect(verdicts(body)).toEqual([]));

  it.each([
    "const all = []; all.push(WRITE);",
    "const all = []; all.push(WRITE); await all;",
    "const all = []; all.push(WRITE); Promise.all(all);",
    "const all = []; all.push(WRITE); await Promise.all(keys);",
    "const all = []; all.push(WRITE); if (keys) await Promise.all(all);",
    "const all = []; all.push(WRITE); send(); await Promise.all(all);",
    "const all = []; all.push(WRITE); try { await Promise.all(all); } catch {}",
    "const all = [other(), WRITE]; await Promise.race(all);",
    "let all = [WRITE]; all = []; await Promise.all(all);",
    "const one = WRITE; send(); await one;",
    "await keys.map(() => WRITE);",
    "const all = keys.map(() => WRITE); send(); await Promise.all(all);",
    "await Promise.all(keys.map(() => { if (keys) return WRITE; }));",
  ])("is not awaited by `%s`", (body) => expect(verdicts(body)).not.toEqual([]));
});

it("follows a `persist` that is passed to `map`, and says that the list might be empty", () => {
  const code = (body: string, write = "await put();") => program(`async function persist() { ${write} }`, body);
  const awaited = "await Promise.all(keys.map(persist));";
  expect([writeVerdicts(code(awaited)), unfollowed(code(awaited))]).toEqual([
    [],
    ["x: not written if this list is empty"],
  ]);
  expect(writeVerdicts(code(awaited, "put();"))).toContain("unawaited-persist");
  expect(writeVerdicts(code("Promise.all(keys.map(persist));"))).toEqual(["sent-before-durable"]);
});

it("does not take `await` to wait for the callback of a write", () =>
  expect(writeVerdicts(program("", "await db.persist(this.x, () => {});"))).toEqual(["unknown"]));
