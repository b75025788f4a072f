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
  ["disk = { persist() { files.write(); } };", []],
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

it("knows the synchronous writes of Node, and not an import that cannot be resolved", () => {
  const code = (name: string) => classWith("", `${name}();`, `import { ${name} } from "node:fs";`);
  expect(writeVerdicts(code("fsyncSync"), "snippet.js", { persist: ["fsyncSync"] })).toEqual([]);
  expect(writeVerdicts(code("writeFile"), "snippet.js", { persist: ["writeFile"] })).toEqual(["unknown"]);
});
