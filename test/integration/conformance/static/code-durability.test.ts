/**
 * Tests the persist-before-send analysis, one language construct at a time, on snippets that respect or violate the
 * order. Most snippets are the body of a method of a class in which `x` and `z` are durable and `y` is not.
 */
import { describe, expect, it } from "vitest";
import { causes, durabilityFindings, tracePointFindings } from "./code-snippets.ts";

const before = ["sent-before-durable"];
const left = ["left-not-durable"];

/** Returns the violated rules. `body` is the body of a method, and `more` holds further methods. */
function rules(body: string, more = ""): readonly string[] {
  const text = `class P {
  x = 0; y = 0; z = 0; peers: string[] = []; ready = false;
  async handle(message: any, other: boolean) {
    ${body}
  }
  ${more}
  persist(record: unknown) { write(record); }
  send(to: string, message: unknown) { transmit(to, message); }
}
declare function write(record: unknown): void;
declare function transmit(to: string, message: unknown): void;
`;
  return durabilityFindings(text).map((item) => item.replace(/ \d+$/, ""));
}

const persist = "this.persist({ x: this.x, z: this.z });";
const send = `this.send("p2", { type: "M" });`;

describe("order", () => {
  it.each<readonly [string, string, readonly string[]]>([
    ["persisted, then sent", `this.x = 1; ${persist} ${send}`, []],
    ["sent, then persisted", `this.x = 1; ${send} ${persist}`, before],
    ["sent before anything changes", `${send} this.x = 1; ${persist}`, []],
    ["never persisted", "this.x = 1;", left],
    ["a volatile variable", `this.y = 1; ${send}`, []],
    ["changed again after it was persisted", `this.x = 1; ${persist} this.x = 2; ${send} ${persist}`, before],
    ["only the other variable is persisted", `this.x = 1; this.persist({ z: this.z }); ${send}`, before],
    ["a whole record is persisted", `this.x = 1; this.persist(record); ${send}`, []],
    ["a record with other fields", `this.x = 1; this.persist({ kind: "vote", data: this }); ${send}`, []],
  ])("%s", (_what, body, expected) => expect(rules(body)).toEqual(expected));
});

describe("changes to a variable", () => {
  it.each([
    ["assignment", "this.x = 1;"],
    ["compound assignment", "this.x += 1;"],
    ["increment", "this.x++;"],
    ["prefix decrement", "--this.x;"],
    ["assignment through a string key", `this["x"] = 1;`],
    ["assignment to an element", "this.x[3] = 1;"],
    ["a mutating method", "this.x.push(1);"],
    ["deletion", "delete this.x;"],
    ["destructuring", "[this.x, this.y] = [1, 2];"],
    ["logical assignment", "this.x ||= 1;"],
    ["an update with a literal", "this.update({ x: 1 });"],
    ["an update with a variable", "const change = { x: 1 }; this.update(change);"],
    ["an update with the result of a call", "this.update(made()); function made() { return { x: 1, y: 2 }; }"],
    ["a copy with a change", "this.state = { ...this.state, x: 1 };"],
    ["destructuring an object", "({ x: this.x } = message);"],
    ["Object.assign", "Object.assign(this, { x: 1 });"],
    ["an update with a function", "this.update((state) => { state.x = 1; });"],
    ["an update with a function that returns fields", "this.update((state) => ({ x: state.x + 1 }));"],
    ["an update with a function that may return fields", "this.update(() => { return other ? { x: 1 } : null; });"],
    ["an update with a quoted key", `this.update({ "x": 1 });`],
    ["a copy made by Object.assign", "this.state = Object.assign({}, this.state, { x: 1 });"],
    ["an update with such a copy", "this.update(Object.assign({}, this.state, { x: 1 }));"],
    ["a mutating method in forEach", "message.forEach((item) => this.x.push(item));"],
    ["a mutating method after &&", "other && this.x.push(1);"],
    ["a mutating method as a condition", "if (!this.x.delete(1)) other();"],
    ["a mutating method of an alias", "const list = this.x; list.push(1);"],
    ["a mutating method of a destructured alias", "const { x: list } = this; list.push(1);"],
    ["in an argument", "compute(this.x = 1);"],
    ["in a condition", "if ((this.x = 1)) other();"],
  ])("%s", (_what, body) => {
    expect(rules(`${body} ${send} ${persist}`)).toEqual(before);
    expect(rules(`${body} ${persist} ${send}`)).toEqual([]);
  });

  it.each([
    ["a local variable with the same name", "let x = 0; x = 1;"],
    ["a closure parameter with the same name", "const f = (x: number) => { x = 2; };"],
    ["reading", "const copy = this.x + 1;"],
    ["an object literal that does not copy the state", "const record = { x: 1, y: 2 };"],
    ["a method whose result is used", "const log = this.x.push(1);"],
    ["a field of an object that is named like a scalar", "this.x.role = 1;"],
    ["reassigning an alias", "let list = this.x; list = 1;"],
    ["a mutating method of a copy", "const list = [...this.x]; list.push(1);"],
    ["a function that returns fields to another call", "message.map(() => ({ x: 1 }));"],
    ["a copy that is sent", `this.send("p2", Object.assign({}, message, { x: 1 }));`],
    ["a copy without a change", "const copy = Object.assign({}, this.state);"],
    ["an item of another collection", "for (const item of message.list) item.term = 1;"],
    ["an update of another variable", "this.update({ y: 1 });"],
  ])("not: %s", (_what, body) => expect(rules(`${body} ${send}`)).toEqual([]));

  it.each([
    "this.items.length = 0;",
    "this.items[0].term = 1;",
    "this.items.at(-1).votes.add(1);",
    "const item = this.items[0]; item.term = 1;",
    "const first = this.items.shift();",
    "for (const item of this.items) item.term = 1;",
    "for (const [at, item] of this.items.entries()) item.term = at;",
  ])("a part of a collection: %s", (body) => {
    expect(rules(`${body} ${send} this.persist(this);`, "items: any[] = [];")).toEqual(before);
    expect(rules(`${body} this.persist(this); ${send}`, "items: any[] = [];")).toEqual([]);
  });

  it("a module-level variable is state", () => {
    const code =
      "let x = 0;\nexport function handle() {\n  x = 1;\n  send();\n  persist();\n}\ndeclare function send(): void;";
    expect(durabilityFindings(code)).toEqual(["sent-before-durable 4"]);
  });

  it("an assignment in a constructor is not a change, because there was no earlier state", () => {
    expect(durabilityFindings("class P {\n  x = 0;\n  constructor() {\n    this.x = 1;\n    send();\n  }\n}")).toEqual(
      [],
    );
  });
});

describe("paths", () => {
  it.each<readonly [string, string, readonly string[]]>([
    ["one branch does not persist", `this.x = 1; if (other) { ${persist} } ${send}`, before],
    ["both branches persist", `this.x = 1; if (other) { ${persist} } else { ${persist} } ${send}`, []],
    [
      "the branch that does not persist returns",
      `this.x = 1; if (other) { ${persist} } else { return; } ${send}`,
      left,
    ],
    [
      "the branch that does not persist throws",
      `this.x = 1; if (other) { ${persist} } else { throw Error(); } ${send}`,
      [],
    ],
    ["a loop may run zero times", `this.x = 1; for (const p of this.peers) { ${persist} } ${send}`, before],
    ["the second iteration of a loop sends", `for (const p of this.peers) { ${send} this.x = 1; } ${persist}`, before],
    ["each iteration persists", `for (const p of this.peers) { this.x = 1; ${persist} ${send} }`, []],
    ["a do loop runs at least once", `this.x = 1; do { ${persist} } while (other); ${send}`, []],
    ["continue skips the rest", `while (other) { this.x = 1; if (this.y) continue; ${persist} } ${send}`, before],
    ["break skips the rest", `for (;;) { this.x = 1; if (this.y) break; ${persist} } ${send} ${persist}`, before],
    ["a case falls through", `switch (message) { case 1: this.x = 1; case 2: ${send} } ${persist}`, before],
    ["a case ends with break", `switch (message) { case 1: this.x = 1; ${persist} break; case 2: ${send} }`, []],
    [
      "a try block may throw before it persists",
      `this.x = 1; try { other(); ${persist} } catch { } ${send} ${persist}`,
      before,
    ],
    ["finally persists", `this.x = 1; try { other(); } finally { ${persist} } ${send}`, []],
    ["&& may skip persisting", `this.x = 1; other && ${persist} ${send} ${persist}`, before],
    ["a conditional expression", `this.x = 1; other ? ${persist.slice(0, -1)} : 0; ${send} ${persist}`, before],
    [
      "an early return if the variable is unchanged",
      `const old = this; this.x = 1; if (this.x === old.x) return; ${persist} ${send}`,
      [],
    ],
    [
      "an early return if another variable is unchanged",
      `const old = this; this.x = 1; if (this.z === old.z) return; ${persist} ${send}`,
      left,
    ],
    [
      "an early return if all variables are unchanged",
      `this.x = 1; this.z = 1; if (this.x === old.x && this.z === old.z) return; ${persist} ${send}`,
      [],
    ],
    [
      "an early return if either variable is unchanged",
      `this.x = 1; this.z = 1; if (this.x === old.x || this.z === old.z) return; ${persist}`,
      left,
    ],
    ["persisting only if the variable changed", `this.x = 1; if (this.x !== old.x) { ${persist} } ${send}`, []],
    [
      "a local dirty flag",
      `let dirty = false; if (other) { this.x = 1; dirty = true; } if (dirty) { ${persist} } ${send}`,
      [],
    ],
    [
      "a dirty flag that is not set",
      `let dirty = false; if (other) { this.x = 1; } if (dirty) { ${persist} } ${send} ${persist}`,
      before,
    ],
    [
      "a dirty flag that is overwritten",
      `let dirty = true; this.x = 1; dirty = other; if (!dirty) { return; } ${persist}`,
      left,
    ],
  ])("%s", (_what, body, expected) => expect(rules(body)).toEqual(expected));
});

describe("calls", () => {
  it.each<readonly [string, string, string, readonly string[]]>([
    ["the change is in a method", `this.change(); ${send} ${persist}`, "change() { this.x = 1; }", before],
    ["persisting is in a method", `this.x = 1; this.keep(); ${send}`, `keep() { ${persist} }`, []],
    [
      "the method persists conditionally",
      `this.x = 1; this.keep(); ${send} ${persist}`,
      `keep() { if (this.y) ${persist} }`,
      before,
    ],
    ["sending is in a method", `this.x = 1; this.tell(); ${persist}`, `tell() { ${send} }`, before],
    [
      "methods call each other",
      `this.a(true); ${persist}`,
      `a(more: boolean) { if (more) this.b(); ${send} } b() { this.x = 1; this.a(false); }`,
      before,
    ],
    [
      "a function delegates to a method of the same name",
      `this.x = 1; persist(this); ${send}`,
      `} function persist(p: P) { if (p.x === p.z) return; p.persist({ x: p.x, z: p.z }); } class Q {`,
      before,
    ],
    ["a closure per peer", `this.x = 1; this.peers.forEach((peer) => this.send(peer, 1)); ${persist}`, "", before],
    [
      "a named function per peer",
      `this.x = 1; this.peers.forEach(tell); ${persist}`,
      `} function tell(peer: string) { new P().send(peer, 1); } class Q {`,
      before,
    ],
    [
      "a closure that changes the variable",
      `this.peers.forEach(() => { this.x = 1; }); ${send} ${persist}`,
      "",
      before,
    ],
    ["sending in the callback of persist", `this.x = 1; this.persist({ x: 1 }, () => { ${send} });`, "", []],
    [
      "sending while persisting is deferred to a callback",
      `this.x = 1; later(() => { ${persist} }); ${send} ${persist}`,
      "",
      before,
    ],
  ])("%s", (_what, body, more, expected) => expect(rules(body, more)).toEqual(expected));
});

describe("promises", () => {
  const keep = "async keep() { this.persist({ x: this.x, z: this.z }); }";
  it.each<readonly [string, string, readonly string[]]>([
    ["awaited", `this.x = 1; await this.keep(); ${send}`, []],
    ["not awaited", `this.x = 1; this.keep(); ${send}`, ["unawaited-persist", ...before]],
    ["void", `this.x = 1; void this.keep(); ${send}`, ["unawaited-persist", ...before]],
    ["then", `this.x = 1; this.keep().then(() => { ${send} });`, []],
    [
      "awaited only after sending",
      `this.x = 1; const done = this.keep(); ${send} await done;`,
      ["unawaited-persist", ...before],
    ],
    ["all", `this.x = 1; await Promise.all([this.keep(), other()]); ${send}`, []],
    ["not awaited, but nothing changed", `this.keep(); ${send}`, []],
  ])("%s", (_what, body, expected) => expect(rules(body, keep)).toEqual(expected));
});

describe("comparisons", () => {
  it.each<readonly [string, string, string, readonly string[]]>([
    ["with a field of a message", `this.x = message.x; if (message.x === this.x) ${send} ${persist}`, "", before],
    [
      "with a destructured field of a message",
      `const { x } = message; this.x = x; if (x !== this.x) { ${persist} return; } ${send} ${persist}`,
      "",
      before,
    ],
    [
      "with a parameter",
      `this.take(1); ${persist}`,
      `take(x: number) { this.x = x; if (x === this.x) ${send} }`,
      before,
    ],
    ...["const { x } = this;", "const x = this.x;"].map(
      (copy) => [copy, `${copy} this.x = 1; if (x !== this.x) ${persist} ${send}`, "", []] as const,
    ),
    ...["{ ...this }", "{ x: this.x }", "structuredClone(this)"].map(
      (copy) => [copy, `const a = ${copy}; this.x = 1; if (a.x !== this.x) ${persist} ${send}`, "", []] as const,
    ),
    [
      "after a mutation in place",
      `const old = { ...this }; this.x.push(1); if (this.x !== old.x) ${persist} ${send}`,
      "",
      before,
    ],
    ...["this.items.length = 0;", "this.items[0] = 1;", "this.items[0].term++;"].map(
      (change) =>
        [
          change,
          `const { items } = this; ${change} if (items !== this.items) this.persist(this); ${send}`,
          "",
          before,
        ] as const,
    ),
    [
      "with a value of the same type",
      `this.x = 1; this.keep(message); ${send}`,
      `keep(a: P) { if (a.x !== this.x) ${persist} }`,
      [],
    ],
  ])("%s", (_what, body, more, expected) => expect(rules(body, more)).toEqual(expected));
});

describe("exceptions, labels and executors", () => {
  it.each<readonly [string, string, string, readonly string[]]>([
    ["finally sends after a failed write", `try { this.x = 1; ${persist} } finally { ${send} }`, "", before],
    [
      "finally sends after a second failed write",
      `this.x = 1; try { ${persist} } catch { ${persist} } finally { ${send} }`,
      "",
      before,
    ],
    ["finally sends after the write", `this.x = 1; ${persist} try { other(); } finally { ${send} }`, "", []],
    [
      "a method that was called before throws",
      `this.bump(); try { this.bump(); } catch {} ${send}`,
      `bump() { this.x = 1; ${persist} }`,
      before,
    ],
    ...["break", "continue"].map(
      (jump) =>
        [
          `${jump} with a label`,
          `outer: for (const a of message) { for (const b of a) { this.x = 1; if (b) ${jump} outer; } ${persist} } ${send}`,
          "",
          before,
        ] as const,
    ),
    ["break out of a block", `block: { this.x = 1; if (other) break block; } ${persist} ${send}`, "", []],
    [
      "sending in a new promise",
      `this.x = 1; await new Promise((done) => this.send("p2", done)); ${persist}`,
      "",
      before,
    ],
  ])("%s", (_what, body, more, expected) => expect(rules(body, more)).toEqual(expected));
});

describe("writes that have not finished", () => {
  it.each<readonly [string, string, string, readonly string[]]>([
    [
      "a method of an interface",
      `this.x = 1; this.disk.persist(); ${send}`,
      "disk: { persist(): Promise<void> };",
      ["unawaited-persist", ...before],
    ],
    [
      "a synchronous method of an interface",
      `this.x = 1; this.disk.persist(); ${send}`,
      "disk: { persist(): void };",
      [],
    ],
    [
      "a function that is awaited elsewhere",
      `await db.persist(); this.x = 1; db.persist(); ${send}`,
      "",
      ["unawaited-persist", ...before],
    ],
    [
      "a method that returns the promise",
      `this.x = 1; this.keep(); ${send}`,
      `keep() { return this.save(); } async save() { ${persist} }`,
      ["unawaited-persist", ...before],
    ],
    ["sending after a chain", `this.x = 1; this.save().then(log); ${send}`, `async save() { ${persist} }`, before],
    [
      "sending after an awaited chain",
      `this.x = 1; await this.save().then(log); ${send}`,
      `async save() { ${persist} }`,
      [],
    ],
    ...(
      [
        [`message.forEach(async () => { this.x = 1; await this.save(); }); ${send}`, before],
        [`message.forEach(async () => { this.x = 1; await this.save(); });`, []],
        [`message.forEach(() => this.bump()); ${send}`, ["unawaited-persist", ...before]],
        [`Promise.all(message.map(async () => { this.x = 1; await this.save(); })); ${send}`, before],
        [`await Promise.all(message.map(async () => { this.x = 1; await this.save(); })); ${send}`, []],
        [
          `const all = message.map(async () => { this.x = 1; await this.save(); }); await Promise.all(all); ${send}`,
          [],
        ],
        [`setTimeout(async () => { this.x = 1; await this.save(); }); ${send}`, []],
        [`this.x = 1; (async () => { await this.save(); })(); ${send}`, ["unawaited-persist", ...before]],
        [`this.x = 1; await (async () => { await this.save(); })(); ${send}`, []],
        [`this.x = 1; this.pending = this.save().then(log); ${send}`, before],
        [`this.x = 1; this.pending = this.save().then(log); await this.pending; ${send}`, []],
        [`this.x = 1; const done = this.save().then(log); ${send} await done;`, before],
        [`this.x = 1; const done = this.save().then(log); done.then(() => { ${send} });`, []],
      ] as const
    ).map(
      ([body, expected]) =>
        [body, body, `async save() { ${persist} } async bump() { this.x = 1; await this.save(); }`, expected] as const,
    ),
    [
      "sending beside the write",
      `this.x = 1; await Promise.all([this.save(), this.send("p2", 1)]);`,
      `async save() { ${persist} }`,
      before,
    ],
    [
      "sending after a method that changes and writes",
      `this.bump(); ${send}`,
      "async bump() { this.x = 1; await db.persist(); }",
      before,
    ],
    [
      "returning after a method that changes and writes",
      "this.bump(); this.other();",
      "async bump() { this.x = 1; await db.persist(); } other() {}",
      [],
    ],
    [
      "sending after a method that changes later",
      `this.bump(); ${send}`,
      "async bump() { await sleep(); this.x = 1; await db.persist(); }",
      [],
    ],
  ])("%s", (_what, body, more, expected) => expect(rules(body, more)).toEqual(expected));
});

describe("annotations and options", () => {
  it("a `not durable:` comment with a reason suppresses the finding", () => {
    const excused = (comment: string) => rules(`${comment}\n    this.x = 1;\n    ${send}\n    ${persist}`);
    expect(excused("// not durable: nobody asks for it after a crash")).toEqual([]);
    expect(excused("/* not durable: nobody asks for it after a crash */")).toEqual([]);
    expect(excused("// not durable:")).toEqual(before);
    expect(excused("// it is durable: see below")).toEqual(before);
  });

  it("the configured names select the functions and variables", () => {
    const code = "class P {\n  go() {\n    this.x = 1;\n    this.log.append(1);\n    this.net.post(2);\n  }\n}";
    expect(durabilityFindings(code)).toEqual(["left-not-durable 3"]);
    expect(durabilityFindings(code, { persist: ["log.append"], send: ["post"] })).toEqual([]);
    expect(durabilityFindings(code, { persist: ["disk.append"], send: ["net.post"] })).toEqual([
      "sent-before-durable 5",
    ]);
    expect(durabilityFindings(code.replaceAll("x", "w"), { send: ["post"], variables: new Map([["x", "w"]]) })).toEqual(
      ["sent-before-durable 5"],
    );
  });

  it("a send in an imported file is reported if the change is in a checked one", () => {
    const library = "export function broadcast(p) { p.send(); }\nexport function other(p) { p.x = 1; p.send(); }";
    const code = (body: string) =>
      `import { broadcast, other } from "./library.ts";\nfunction go(p) { ${body} persist(); }`;
    expect(durabilityFindings(code("p.x = 1; broadcast(p);"), {}, library)).toEqual(["sent-before-durable 1"]);
    expect(durabilityFindings(code("other(p);"), {}, library)).toEqual([]);
  });

  it("code that does not parse is a syntax error", () => {
    expect(durabilityFindings("class P {\n  go( {\n}")).toEqual(
      expect.arrayContaining([expect.stringContaining("code-syntax")]),
    );
  });
});

describe("every unpersisted change is reported, even after one", () => {
  /** Returns the line numbers of the reported changes. */
  const changeLines = (text: string) =>
    causes(`class P {\n  go(other: boolean) {\n${text}\n  }\n}\ndeclare function send(): void;`);

  it.each<readonly [string, string, readonly number[]]>([
    ["to another variable", "this.x = 1;\nthis.z = 1;\nsend();", [3, 4]],
    ["to the same variable", "this.x = 1;\nthis.x = 2;\nsend();", [3, 4]],
    ["on another path", "if (other) { this.x = 1;\n} else { this.z = 1;\n}\nsend();", [3, 4]],
    ["on another path, to the same variable", "if (other) { this.x = 1;\n} else { this.x = 2;\n}\nsend();", [3, 4]],
    ["on a longer path", "if (other) { this.x = 1;\nthis.z = 1; } else\nthis.x = 2;\nsend();", [3, 4, 5]],
    ["that is suppressed", "this.x = 1; // not durable: why\nthis.z = 1;\nsend();", [4]],
    ["that is suppressed, to the same variable", "this.x = 1;\n// not durable: why\nthis.x = 2;\nsend();", [3]],
  ])("%s", (_what, text, expected) => expect(changeLines(text)).toEqual(expected));
});

describe("restoring durable state is not a change", () => {
  it.each<readonly [string, string, readonly string[]]>([
    ["a new object", "const p = new P(); p.x = 1; send(); return p;", []],
    ["but an object that has escaped is changed", "const p = new P(); add(p); p.x = 1; send(); persist();", before],
    [
      "but an object on which a method was called is changed",
      "const p = new P(); p.begin(); p.x = 1; send(); persist();",
      before,
    ],
    ["but an object passed as an argument is changed", "const p = given; p.x = 1; send(); persist();", before],
  ])("%s", (_what, body, expected) => {
    const text = `class P { x = 0; begin() {} }\nexport function start(given: P) { ${body} }\ndeclare function send(): void;`;
    expect(durabilityFindings(text).map((item) => item.replace(/ \d+$/, ""))).toEqual(expected);
  });

  it("assignments in a function that is configured as a restore function", () => {
    const text = "class P {\n  recover() {\n    this.x = read();\n    this.send();\n  }\n}";
    expect(durabilityFindings(text)).toEqual(["sent-before-durable 4"]);
    expect(durabilityFindings(text, { restore: ["recover"] })).toEqual([]);
  });

  it("a variable with the same name in the class of a process for which it is not durable", () => {
    const text = (name: string) => `class ${name} {\n  go() {\n    this.x = 1;\n    this.send();\n  }\n}`;
    expect(durabilityFindings(text("Client"))).toEqual([]);
    expect(durabilityFindings(text("P"))).toEqual(["sent-before-durable 4"]);
    expect(durabilityFindings(text("Whoever"))).toEqual(["sent-before-durable 4"]);
  });
});

describe("a trace point's name", () => {
  const known = (call: string) =>
    tracePointFindings(
      `export function go(node: string) { ${call}; }\ndeclare function trace(...all: unknown[]): void;`,
    );
  it.each([
    `trace("act")`,
    `trace(node, "act")`,
    `trace("p1", "act", { x: 1 })`,
    `trace({ node, action: "act" })`,
    `trace({ node, action: "act", args: {}, set: { x: 1 } })`,
  ])("%s", (call) => expect(known(call)).toEqual([]));

  it.each<readonly [string, string]>([
    [`trace(node)`, "the name of this trace point cannot be determined statically"],
    [`trace(node, "hello")`, "the name of this trace point cannot be determined statically"],
    [`trace("hello", { act: 1 })`, "Tiny has no action `hello`"],
    [
      `trace({ node, action: "act", args: { by: 1 } })`,
      "the arguments of this trace point do not match the parameters of `act`",
    ],
  ])("not: %s", (call, message) => expect(known(call).join()).toContain(message));
});
