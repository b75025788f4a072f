/**
 * Tests how `check compare ./my-lock` loads a protocol definition in each supported form, and the errors for invalid
 * ones.
 */
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { rules } from "lockstep";
import { afterAll, describe, expect, it } from "vitest";
import { disk } from "../../../../src/host/host.ts";
import { loadDefinition } from "../../../../src/runs/definition.ts";
import { removeBusyFolder, withSlashes } from "../../../paths.ts";
import { createFakeHost } from "./fake-host.ts";

const home = mkdtempSync(path.join(tmpdir(), "lockstep-definition-"));
// A definition's program goes on running in its folder.
afterAll(() => removeBusyFolder(home));

const host = { ...createFakeHost(new Map()), ...disk };

async function load(files: Readonly<Record<string, string>>, wanted = "my-lock") {
  const folder = mkdtempSync(path.join(home, "case-"));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
  const found = await loadDefinition(host, path.join(folder, wanted));
  if ("diagnostic" in found)
    return withSlashes(`${found.diagnostic.message} (${found.diagnostic.hint})`.replaceAll(folder + path.sep, ""));
  const inFolder = (file: string) => withSlashes(path.relative(folder, file));
  return { ...found, file: inFolder(found.file), model: inFolder(found.model) };
}

const spec = { "lock.spec": "" };
const typed = `import { rules, type Protocol } from "lockstep";
import { recover } from "./server.ts";
const lock: Protocol = { model: "lock.spec", processes: { Server: { recover, step: rules } } };
export default lock;
`;

describe("a definition", () => {
  it("can be a TypeScript folder, whose `lockstep` import is the running copy", async () => {
    const files = {
      "my-lock/lock.spec": "",
      "my-lock/index.ts": typed,
      "my-lock/server.ts": "export const recover = (disk: object) => disk;\n",
    };
    const found = await load(files);
    expect(found).toMatchObject({ name: "my-lock", file: "my-lock/index.ts", model: "my-lock/lock.spec" });
    expect(found).toHaveProperty("protocol.processes.Server.step", rules);
  });

  it("starts its programs in its own folder", async () => {
    const definition = `import { program } from "lockstep";
export default { model: "lock.spec", processes: { Server: program("node where.cjs") } };\n`;
    const files = {
      ...spec,
      "my-lock/index.ts": definition,
      "my-lock/where.cjs": `process.stdin.once("data", () => console.log('"here"'));`,
    };
    const found = await load(files);
    const { protocol } = found as Exclude<typeof found, string>;
    expect(protocol.processes.Server?.recover({}, {})).toBe("here");
  });

  it("can be a single file or a CommonJS module, and can name its model by URL", async () => {
    const text = '{ model: "lock.spec", processes: {} }';
    expect(await load({ ...spec, "locks.cjs": `module.exports = ${text};` }, "locks.cjs")).toMatchObject({
      name: "locks",
    });
    const compiled = `Object.defineProperty(exports, "__esModule", { value: true }); exports.default = ${text};`;
    expect(await load({ ...spec, "my-lock/index.js": compiled })).toMatchObject({ model: "lock.spec" });
    const url = 'export default { model: new URL("../a b/lock.spec", import.meta.url), processes: {} };';
    expect(await load({ "a b/lock.spec": "", "my-lock/index.mjs": url })).toMatchObject({ model: "a b/lock.spec" });
  });

  it.each([
    [{}, "cannot find the protocol `my-lock` (name the folder of a protocol"],
    [{ "my-lokc/index.js": "" }, "cannot find the protocol `my-lock` (did you mean `my-lokc`?)"],
    [
      { "my-lock/readme.md": "" },
      "there is no `index.ts` or `index.js` in `my-lock` (add one whose default export is the protocol)",
    ],
    [{ "my-lock": "" }, "`my-lock` is not a TypeScript or JavaScript file"],
    [{ "my-lock/index.js": "export const lock = 1;" }, "does not define a valid protocol: it has no default export"],
    [{ "my-lock/index.js": "export default 1;" }, "expected an object with `model` and `processes`"],
    [
      { "my-lock/index.js": 'export default { model: "a.spec" };' },
      "`processes` is missing; it must be an object with the implementation",
    ],
    [
      { "my-lock/index.js": "export default { proceses: {} };" },
      "unknown property `proceses`; did you mean `processes`?",
    ],
    [{ "my-lock/index.js": "export default { goal: {} };" }, "`goal` must be an object with a function `missing`"],
    [{ "my-lock/index.js": 'throw new Error("no");' }, "cannot load `my-lock/index.js`: no"],
  ])("is rejected with an explanation: %j", async (files, message) => {
    expect(await load(files)).toContain(message);
  });
});
