/** `check show`: what it prints of the package's variants is, read again, the model that each of them is. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { parse, type Unit } from "../../../../src/language/syntax/index.ts";
import { root, textUnitOf, unitOf } from "../../../e2e/models/model.ts";
import { createFakeHost } from "./fake-host.ts";

const folders = ["models", "models/known-bugs", "spec", "spec/objects"];
const files = new Map(
  folders.flatMap((folder) =>
    readdirSync(join(root, folder))
      .filter((name) => name.endsWith(".spec"))
      .map((name) => [`${folder}/${name}`, readFileSync(join(root, folder, name), "utf8")] as const),
  ),
);
const variants = [...files.keys()].filter((path) => path.startsWith("models/") && textUnitOf(path).variant);

/** Without places, and without the sources that inherited properties bring along. */
const said = ({ name, declarations }: Unit): unknown =>
  JSON.parse(JSON.stringify([name, declarations], (key, value) => (/^(span|cites)$/.test(key) ? undefined : value)));

it.each(variants)("%s", async (path) => {
  const host = createFakeHost(files);
  expect(await main(["show", path], host)).toBe(0);
  const text = host.written.map((piece) => piece.text).join("");
  const { value, diagnostics } = parse({ path, text });
  expect(diagnostics).toEqual([]);
  const [unit] = value?.units ?? [];
  expect(unit?.variant).toBeUndefined();
  expect(unit && said(unit)).toEqual(said(unitOf(path)));
});
