/** `code` is undecided about a write that is not awaited and whose type it does not know, and about no other. */
import { expect, it } from "vitest";
import { writeVerdicts } from "./code-snippets.ts";

const unawaited = ["unawaited-persist", "sent-before-durable"];
const classWith = (members: string, body = "this.disk.persist();", head = "") =>
  `${head}\nclass P {\n${members}\nasync act(flag) { this.x = 1; ${body} send("M"); } }`;

it.each([
  ["disk: any;", ["unknown"]],
  ["disk;", ["unknown"]],
  ["disk: Missing;", ["unknown"]],
  ["disk: Imported;", ["unknown"]],
  ["disk: { persist: Function };", ["unknown"]],
  ["disk: { persist() };", ["unknown"]],
  ["disk: { persist(): any };", ["unknown"]],
  ["disk: { persist(): unknown };", ["unknown"]],
  ["disk: { persist(): Imported };", ["unknown"]],
  ["disk: { persist(): Done };", ["unknown"]],
  ["disk: Store<Promise<void>>;", ["unknown"]],
  ["disk = { persist: () => files.write() };", ["unknown"]],
  ["disk = { persist() { const done = files.write(); return done; } };", ["unknown"]],
  ["disk = { persist() { const done = later(); return done; } };", ["unknown"]],
  ["disk: { persist(): Promise<void> };", unawaited],
  ["disk: { persist(): void | Promise<void> };", unawaited],
  ["disk: { persist(): { then(next: () => void): void } };", unawaited],
  ["disk: { persist(): void };", []],
  ["disk?: { persist: () => boolean };", []],
  ["disk: Store<number>;", []],
  ["disk = { persist() { files.write(); } };", ["unknown"]],
  ["disk = { persist: (): void => files.write() };", []],
  ["disk = { persist: () => files.writeFileSync() };", []],
])("a dropped write to `%s` gives %j", (members, expected) => {
  const head = `import { files, type Imported } from "package";
    type Done = Promise<void>; interface Store<T> { persist(): T } async function later() {}`;
  expect(writeVerdicts(classWith(members, undefined, head))).toEqual(expected);
});

it.each([
  ["void this.disk.persist();", ["unknown"]],
  ["if (!this.disk.persist()) return;", ["unknown"]],
  ["const done = this.disk.persist();", ["unknown"]],
  ["this.disk.persist(() => {});", ["unknown"]],
  ["this.save();", ["unknown"]],
  ["this.saveAgain(); await flag;", ["unknown"]],
  ["const done = this.disk.persist(); other().then(() => {});", ["unknown"]],
  ["const done = this.disk.persist(); this.disk.flush().catch(() => {});", ["unknown"]],
  ["const done = this.disk.persist(); done.catch(() => {});", ["unknown"]],
  ["const done = this.disk.persist(); this.log();", ["unknown"]],
  ["const done = this.disk.persist(); await this.log();", ["unknown"]],
  ["const done = this.disk.persist(); await flag;", ["unknown"]],
  ["const done = this.disk.persist(); flag.push(done);", ["unknown"]],
  ["const done = this.disk.persist(); if (flag) await done;", ["unknown"]],
  ["const done = this.save(); await flag;", ["unknown"]],
  ["this.done = this.disk.persist(); this.wait();", ["unknown"]],
  ["this.disk.persist(() => {}); await flag;", ["unknown"]],
  [
    "const one = this.disk.persist({ x: 1 }); this.z = 1; const two = this.disk.persist({ z: 1 }); await two;",
    ["unknown"],
  ],
  ["const done = this.disk.persist(); this.log(); done.catch(() => {}); await done;", []],
  ["const done = this.disk.persist(); await Promise.all([done, this.log()]);", []],
  ["const done = this.disk.persist(); const next = done.then(() => {}); await next;", []],
  ["const done = this.disk.persist(); return done.then(() => send());", []],
  ["const done = this.save(); await done;", []],
  ["this.done = this.disk.persist(); await this.wait();", []],
  ["await this.disk.persist().catch(fail);", []],
  ["this.disk.persist(() => {}); await this.disk.persist();", []],
  ["await this.save(); await Promise.all(flag.map(() => { this.z = 1; return this.disk.persist(); }));", []],
  ["await this.save(); await new Promise((done) => { this.z = 1; this.disk.persist(done); });", []],
  ["await this.disk.persist();", []],
  ["await (this.disk.persist() as any);", []],
  ["await (flag ? this.disk.persist() : this.other.persist());", []],
  ["await Promise.all([this.disk.persist()]);", []],
  ["const done = this.disk.persist(); await done;", []],
  ["return this.disk.persist(() => send());", []],
  ["return this.save().then(() => send());", []],
  ["await this.saveAgain();", []],
  ["this.saveNow();", []],
  ["this.disk.persist() as void;", []],
])("`%s` without types gives %j", (body, expected) => {
  const members = `disk: any; save() { return this.disk.persist(); } saveAgain() { return this.save(); }
    async log() { await this.disk.print(); } async wait() { await this.done; }
    saveNow(): void { return this.disk.persist(); }`;
  expect(writeVerdicts(classWith(members, body))).toEqual(expected);
});

it.each([
  ["constructor(disk) { this.disk = disk; }", undefined, ["unknown"]],
  ["/** @param {{ persist(): void }} disk */ constructor(disk) { this.disk = disk; }", undefined, []],
  ["/** @type {{ persist(state: object): void }} */ disk;", undefined, []],
  ["/** @type {{ persist: () => Promise<void> }} */ disk;", undefined, unawaited],
  ["/** @returns {void} */ persist() { return files.write(); }", "this.persist();", []],
  ["", "/** @type {void} */ (this.disk.persist());", []],
])("JavaScript with `%s` and `%s` gives %j", (members, body, expected) =>
  expect(writeVerdicts(classWith(members, body), "snippet.js")).toEqual(expected),
);

it.each([
  ["persist() { this.disk.put(this.x); }", ["unknown"]],
  ["persist(): void { fs.promises.writeFile(file, this.x); }", ["unknown"]],
  ["persist() { fs.writeFile(file, this.x, () => {}); }", ["unknown"]],
  ["persist() { this.write(); } write() { this.disk.put(); }", ["unknown"]],
  ["persist() { this.disks.forEach((disk) => disk.put()); }", ["unknown"]],
  ["async persist() { await this.disk.open(); void this.disk.put(); }", ["unknown"]],
  ["persist() { this.write(); } async write() {}", unawaited],
  ["persist() { this.disk.put().catch(fail); }", unawaited],
  ["persist() { this.queue = this.queue.then(() => this.disk.put()); }", unawaited],
  ["persist() { this.disks.forEach(async (disk) => { await disk.put(); }); }", unawaited],
  ["persist() { this.queue = this.queue.then(() => this.disk.put()); return this.queue; }", []],
  ["persist() { console.log(1); trace(2); fs.mkdirSync(dir); fs.writeFileSync(file, JSON.stringify(this)); }", []],
  ["persist() { if (!exists(file)) return; const text = encode(this); this.disk.put(text) as void; }", []],
  ["store: { put(): void }; persist() { this.store.put(); this.persistAgain(); } persistAgain() {}", []],
  ["rows = []; keys: Map<string, number>; persist() { this.rows.push(1); this.keys.set(key, 1); }", []],
  ["async persist() { await this.disk.put(); }", []],
  ["persist() { return new Promise((done) => { fs.writeFile(file, this.x, done); }); }", []],
  ["async persist() { await this.disk.put();\n// not durable: only statistics\nthis.metrics.count(); }", []],
])("awaiting `%s` gives %j", (members, expected) =>
  expect(writeVerdicts(classWith(members, "await this.persist();"))).toEqual(expected),
);

it.each([
  ["persist() { this.disk.put(); }", "this.persist();", ["unknown"]],
  ["persist(done) { fs.writeFile(file, this.x, done); }", "this.persist(() => {});", ["unknown"]],
  ["persist(done) { fs.writeFile(file, this.x, done); }", "return this.persist(() => send());", []],
  ["constructor() { this.rows = new Map(); } persist() { this.rows.set(1, 2); }", "this.persist();", []],
])("JavaScript with its own `%s` and `%s` gives %j", (members, body, expected) =>
  expect(writeVerdicts(classWith(members, body), "snippet.js")).toEqual(expected),
);

it("knows the synchronous writes of Node, and not an import that cannot be resolved", () => {
  const code = (name: string) => classWith("", `${name}();`, `import { ${name} } from "node:fs";`);
  expect(writeVerdicts(code("fsyncSync"), "snippet.js", { persist: ["fsyncSync"] })).toEqual([]);
  expect(writeVerdicts(code("writeFile"), "snippet.js", { persist: ["writeFile"] })).toEqual(["unknown"]);
});
