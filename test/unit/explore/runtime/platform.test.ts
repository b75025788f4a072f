/** Tests that Node's own functions are recognized. Inspecting a timer function would lead into the test runner. */
import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { expect, it, onTestFinished } from "vitest";
import { Inspector, isNodeScope } from "../../../../src/instrumentation/interception/index.ts";

it("inspects the user's functions, and not Node's", () => {
  const inspector = Inspector.open()!;
  onTestFinished(() => inspector.close());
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
  const inspected = Object.entries(functions).filter(([, fn]) => !isNodeScope(inspector.internalsOf(fn).scopes));
  expect(inspected.map(([name]) => name)).toEqual(["own"]);
});
