/** Tests the check of optional peer dependencies. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { unusablePackages } from "../../../src/files/index.ts";

it("lets npm install Lockstep beside any version", () => {
  const { peerDependencies } = JSON.parse(readFileSync("package.json", "utf8"));
  expect(peerDependencies).toEqual({ bullmq: "*", ioredis: "*", "ts-morph": "*" });
});

it("accepts the installed versions, and later ones", () => {
  expect(unusablePackages(["bullmq", "ioredis", "ts-morph"])).toBeUndefined();
  for (const version of ["5.100.0", "10.0.0-beta.1"])
    expect(unusablePackages(["bullmq"], () => version)).toBeUndefined();
});

it("names a package that is too old or missing, and the command that installs it", () => {
  expect(unusablePackages(["bullmq", "ioredis"], (name) => (name === "bullmq" ? "5.9.0" : undefined))).toEqual({
    reason: expect.stringMatching(/^bullmq 5\.9\.0 is older than 5\.\S+ and ioredis is not installed$/),
    command: expect.stringMatching(/^npm install --save-dev "bullmq@>=5\.\S+" "ioredis@>=5\.0\.0"$/),
  });
});
