/** Tests that hints spell the command the way the user started it, and suggest `npx check` only in a clone. */
import { join, resolve } from "node:path";
import { expect, it } from "vitest";
import { commandAsStarted, withCommand } from "../../../../src/host/command-name.ts";

const npm = { npm_config_user_agent: "npm/11.0.0 node/v20.19.0" };
const installed = { isClone: false, packageFolder: "/app/node_modules/lockstep", workingFolder: "/app/models" };
const clone = { isClone: true, packageFolder: "/src/lockstep", workingFolder: "/src/lockstep" };
const npxCache = "/home/u/.npm/_npx/1f/node_modules/.bin";

// npm creates links only on POSIX systems.
it.skipIf(process.platform === "win32").each([
  [installed, "/app/node_modules/.bin/lockstep", npm, "npx lockstep"],
  [installed, "/app/node_modules/.bin/check", npm, "npx lockstep"],
  [installed, "/app/node_modules/.bin/check", {}, "npx lockstep"],
  [installed, "/app/node_modules/lockstep/dist/cli.js", { npm_config_user_agent: "pnpm/10.0.0" }, "pnpm exec lockstep"],
  [installed, "/app/node_modules/.bin/lockstep", { npm_config_user_agent: "yarn/1.22.0" }, "yarn lockstep"],
  [installed, "/app/node_modules/lockstep/dist/cli.js", {}, "node /app/node_modules/lockstep/dist/cli.js"],
  [{ ...installed, workingFolder: "/other" }, "/app/node_modules/.bin/check", {}, "/app/node_modules/.bin/check"],
  [installed, "/usr/local/bin/lockstep", { PATH: "/bin:/usr/local/bin/" }, "lockstep"],
  [installed, "/usr/local/bin/check", { PATH: "/usr/local/bin", ...npm }, "check"],
  [installed, "/app/models/my tools/check", { PATH: "/bin" }, "'./my tools/check'"],
  [clone, `${npxCache}/check`, npm, "npx check"],
  [clone, `${npxCache}/lockstep`, npm, "npx lockstep"],
  [clone, "/src/lockstep/dist/cli.js", npm, "node dist/cli.js"],
  [{ ...clone, workingFolder: "/other" }, `${npxCache}/check`, npm, `${npxCache}/check`],
])("%#: %j %s", (where, script, environment, expected) => {
  expect(commandAsStarted({ ...where, script, environment })).toBe(expected);
});

it("names the runner or the script if there is no link, as on Windows", () => {
  const packageFolder = resolve("/app/node_modules/lockstep");
  const start = {
    isClone: false,
    packageFolder,
    workingFolder: resolve("/app"),
    script: join(packageFolder, "dist/cli.js"),
  };
  expect(commandAsStarted({ ...start, environment: npm })).toBe("npx lockstep");
  expect(commandAsStarted({ ...start, environment: {} })).toBe(`node ${join("node_modules", "lockstep/dist/cli.js")}`);
});

it("replaces the command name in a text, but not the keyword `check`", () => {
  const text =
    "`check types M` or `check default { }` or `check new { }`\n\n    check FILE --exact\n    check small { N = 1 }";
  expect(withCommand(text, "npx lockstep")).toBe(
    "`npx lockstep types M` or `check default { }` or `check new { }`\n\n    npx lockstep FILE --exact\n    check small { N = 1 }",
  );
});
