/** Tests that the output of `check show` for each bundled variant parses back to the same model. */
// @module-tag slow
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { parse, type Unit } from "../../../../src/language/syntax/index.ts";
import { root, textUnitOf, unitOf } from "../../../e2e/models/model.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";

const folders = ["models", "models/known-bugs", "spec", "spec/objects"];
const files = new Map(
  folders.flatMap((folder) =>
    readdirSync(join(root, folder))
      .filter((name) => name.endsWith(".spec"))
      .map((name) => [`${folder}/${name}`, readFileSync(join(root, folder, name), "utf8")] as const),
  ),
);
const variants = [...files.keys()].filter((path) => path.startsWith("models/") && textUnitOf(path).variant);

/** Returns a unit without its source spans, and without the citations that inherited properties carry. */
const normalized = ({ name, declarations }: Unit): unknown =>
  JSON.parse(JSON.stringify([name, declarations], (key, value) => (/^(span|cites)$/.test(key) ? undefined : value)));

it.each(variants)("%s", async (path) => {
  const host = createFakeHost(files);
  expect(await main(["show", path], host)).toBe(0);
  const text = host.written.map((piece) => piece.text).join("");
  const { value, diagnostics } = parse({ path, text });
  expect(diagnostics).toEqual([]);
  const [unit] = value?.units ?? [];
  expect(unit?.variant).toBeUndefined();
  expect(unit && normalized(unit)).toEqual(normalized(unitOf(path)));
});
