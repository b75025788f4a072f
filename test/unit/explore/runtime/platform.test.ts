/** Tests that Node's own functions are recognized. Inspecting a timer function would lead into the test runner. */
// @module-tag node
import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { Agent, createServer } from "node:http";
import { Session } from "node:inspector";
import { Transform } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { runInThisContext } from "node:vm";
import { expect, it, onTestFinished, vi } from "vitest";
import { Inspector, Reachable } from "../../../../src/instrumentation/interception/index.ts";

function openInspector(): Inspector {
  const inspector = Inspector.open()!;
  onTestFinished(() => inspector.close());
  return inspector;
}

it("inspects the user's functions, and not Node's", () => {
  const inspector = openInspector();
  const own = () => sleep(1);
  const functions = {
    own,
    setTimeout,
    clearTimeout,
    clearImmediate,
    sleep,
    queueMicrotask,
    promisify,
    randomBytes,
    readFileSync,
  };
  const inspected = Object.entries(functions).filter(([, fn]) => !inspector.isNodeFunction(fn));
  expect(inspected.map(([name]) => name)).toEqual(["own"]);
});

it.each(["http", "https", "http2", "net", "tls", "tty", "stream", "stream/consumers", "perf_hooks", "v8", "zlib"])(
  "agrees with the debugger about each function of node:%s",
  (name) => {
    const inspector = openInspector();
    const functions = Object.values(Object.getOwnPropertyDescriptors(process.getBuiltinModule(name)))
      .map(({ value }) => value)
      .filter((value) => typeof value === "function");
    const recognized = functions.filter((fn) => inspector.isNodeFunction(fn));
    expect(recognized).not.toEqual([]);
    expect(recognized).toEqual(functions.filter((fn) => inspector.fileOf(fn)?.startsWith("node:")));
  },
);

it("reaches the user's function that Node has wrapped, and none of Node's variables", () => {
  const save = () => {};
  const roots = { createServer, Transform, agent: new Agent(), headers: new Headers(), wrapped: promisify(save) };
  expect([...new Reachable(openInspector(), roots).variables.keys()]).toEqual([save]);
});

it("takes a copy of Node's function for the user's, even at the same line and column", () => {
  const inspector = openInspector();
  const { lineNumber, columnNumber } = inspector.locationOf(createServer)!;
  const copy = runInThisContext(`(${"\n".repeat(lineNumber)}${createServer})`, { filename: "copy.js" });
  expect(inspector.locationOf(copy)).toMatchObject({ lineNumber, columnNumber });
  expect(inspector.isNodeFunction(copy)).toBe(false);
});

it("attaches no debugger for the user's code, because that would discard the user's coverage", () => {
  const post = vi.spyOn(Session.prototype, "post");
  onTestFinished(() => post.mockRestore());
  expect(openInspector().isNodeFunction(runInThisContext("(order) => order.isPaid"))).toBe(false);
  expect(post).toHaveBeenCalled();
  expect(post.mock.calls.map(([method]) => method)).not.toContain("Debugger.enable");
});

it("reaches what the user has assigned to Node's class, also under a symbol or in its prototype", () => {
  const [key, first, second] = [Symbol(), () => 1, () => 2];
  Headers[key] = first;
  Headers.prototype.second = second;
  onTestFinished(() => void [delete Headers[key], delete Headers.prototype.second]);
  expect([...new Reachable(openInspector(), { Headers }).variables.keys()]).toEqual([first, second]);
});
