/** The playground links of releases still open, with the text that they were made from. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { readLink, unpackContent, validateVersion } from "../../src/apps/web/app/link.ts";
import { createSession } from "../e2e/docs/session.ts";
import { fixtures, releasesWith } from "./fixtures.ts";

const textOf = (path: string): string => readFileSync(`${fixtures}/${path}`, "utf8");

it("opens a link of a2a68938 with a model and the file that it uses", async () => {
  const link = readLink(textOf("a2a68938/links/mine.txt").trim());
  expect(link).toMatchObject({ file: "models/mine.spec", check: "Mine.forgetful", at: "2" });
  expect(validateVersion(link)).toBeUndefined();
  const files = ["models/mine.spec", "models/block.spec"];
  expect(await unpackContent(link)).toEqual({
    files: new Map(files.map((file) => [file, textOf(`a2a68938/${file}`)])),
  });
});

it("a link of a2a68938 without a text still names a check of a bundled model", { tags: "slow" }, async () => {
  const link = readLink(textOf("a2a68938/links/bundled.txt").trim());
  expect(validateVersion(link)).toBeUndefined();
  const [model = "", config = ""] = link.check!.split(".");
  const { output } = await createSession().run([
    link.file!,
    "--model",
    model,
    "--config",
    config,
    "--max-states",
    "1",
    "--engine",
    "interpreter",
    "--json",
  ]);
  expect(JSON.parse(output).results).toMatchObject([{ model: "Gateway", config: "replacement" }]);
});

it.each(releasesWith("links/faults.txt"))("opens a link of %s", async (release) => {
  const link = readLink(textOf(`${release}/links/faults.txt`).trim());
  expect(link).toMatchObject({ file: "faults.spec", check: "Never.default", at: "1" });
  expect(validateVersion(link)).toBeUndefined();
  expect(await unpackContent(link)).toEqual({ files: new Map([["faults.spec", textOf("7ab3765/links/faults.spec")]]) });
});

it("opens a link of version 2, with a component and a watched expression", async () => {
  const link = readLink(textOf("e171ace1c/links/mirror.txt").trim());
  expect(link).toMatchObject({ v: "2", file: "mirror.spec", at: "1" });
  expect(await unpackContent(link)).toEqual({
    files: new Map(["mirror.spec", "cell.spec"].map((file) => [file, textOf(`e171ace1c/models/${file}`)])),
    overrides: { set: ["Waits=False"], fault: [] },
    watched: ["len(Right.values)"],
  });
});

it("opens a link of version 2, with its settings and its trace", async () => {
  const link = readLink(textOf("e171ace1c/links/trace.txt").trim());
  expect(link).toMatchObject({ v: "2", file: "stock.spec", check: "saved trace", at: "4" });
  expect(validateVersion(link)).toBeUndefined();
  expect(await unpackContent(link)).toMatchObject({
    files: new Map([["stock.spec", expect.stringContaining("model Stock")]]),
    overrides: { set: ["ChecksAgain=False"] },
    trace: { name: "stock.itf.json", model: "Stock", text: expect.stringContaining("NoOversell") },
  });
});
