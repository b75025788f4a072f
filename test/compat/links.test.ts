/** The playground links of releases still open, with the text that they were made from. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { readLink, unpackTexts, validateVersion } from "../../src/apps/web/app/link.ts";
import { fixtures, releasesWith } from "./fixtures.ts";

const textOf = (path: string): string => readFileSync(`${fixtures}/${path}`, "utf8");

it.each(releasesWith("links/faults.txt"))("opens a link of %s", async (release) => {
  const link = readLink(textOf(`${release}/links/faults.txt`).trim());
  expect(link).toMatchObject({ file: "faults.spec", check: "Never.default", at: "1" });
  expect(validateVersion(link)).toBeUndefined();
  expect(await unpackTexts(link)).toEqual(new Map([["faults.spec", textOf("7ab3765/links/faults.spec")]]));
});
