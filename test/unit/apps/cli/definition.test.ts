/** What `check lockstep ./my-lock` finds there: the definition of a protocol, however it is written; or what is wrong with it. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { rules } from "lockstep";
import { afterAll, describe, expect, it } from "vitest";
import { loadDefinition } from "../../../../src/api/internal/definition.ts";
import { disk } from "../../../../src/node/host.ts";
import { createFakeHost } from "./fake-host.ts";

const home = mkdtempSync(path.join(tmpdir(), "lockstep-definition-"));
afterAll(() => rmSync(home, { recursive: true }));

const host = { ...createFakeHost(new Map()), ...disk };

async function load(files: Readonly<Record<string, string>>, wanted = "my-lock") {
  const folder = mkdtempSync(path.join(home, "case-"));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
  const found = await loadDefinition(host, path.join(folder, wanted));
  if ("diagnostic" in found)
    return `${found.diagnostic.message} (${found.diagnostic.hint})`.replaceAll(`${folder}/`, "");
  return { ...found, file: path.relative(folder, found.file), model: path.relative(folder, found.model) };
}

const spec = { "lock.spec": "" };
const typed = `import { rules, type Protocol } from "lockstep";
import { recover } from "./server.ts";
const lock: Protocol = { model: "lock.spec", processes: { Server: { recover, step: rules } } };
export default lock;
`;

describe("a definition", () => {
  it("is a folder of TypeScript, and imports this very program", async () => {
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
export default { model: "lock.spec", processes: { Server: program("sh where.sh") } };\n`;
    const files = { ...spec, "my-lock/index.ts": definition, "my-lock/where.sh": `read line; echo '"here"'\n` };
    const found = await load(files);
    const { protocol } = found as Exclude<typeof found, string>;
    expect(protocol.processes.Server?.recover({}, {})).toBe("here");
  });

  it("is a file, a CommonJS module, or one with a URL", async () => {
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
    [{}, "there is no protocol `my-lock` (name the folder of a protocol"],
    [{ "my-lokc/index.js": "" }, "there is no protocol `my-lock` (did you mean `my-lokc`?)"],
    [
      { "my-lock/readme.md": "" },
      "there is no `index.ts` or `index.js` in `my-lock` (its default export is the protocol)",
    ],
    [{ "my-lock": "" }, "`my-lock` is no program"],
    [{ "my-lock/index.js": "export const lock = 1;" }, "defines no protocol: it has no default export"],
    [{ "my-lock/index.js": "export default 1;" }, "it is no object with a `model` and `processes`"],
    [{ "my-lock/index.js": 'export default { model: "a.spec" };' }, "it has no `processes`: an object with the code"],
    [
      { "my-lock/index.js": "export default { proceses: {} };" },
      "it has `proceses`, which no protocol has; did you mean `processes`?",
    ],
    [{ "my-lock/index.js": "export default { goal: {} };" }, "its `goal` is not an object with a function `missing`"],
    [{ "my-lock/index.js": 'throw new Error("no");' }, "`my-lock/index.js` can't be run: no"],
  ])("says what is wrong: %j", async (files, message) => {
    expect(await load(files)).toContain(message);
  });
});
