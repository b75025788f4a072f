/**
 * Checks that the axiom coverage table in `spec/README.md` matches the current output (`UPDATE_DOCS=1` rewrites it),
 * and that `models/README.md` gives the correct trace length for each model in `as-written` and `known-bugs`.
 */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { savedTraces } from "../models/model.ts";
import { createSession } from "./session.ts";

const page = "spec/README.md";
const begin = "<!-- theories -->\n";
const end = "<!-- /theories -->";

it("the axiom coverage table is up to date", { tags: "slow" }, async () => {
  const text = readFileSync(page, "utf8");
  const from = text.indexOf(begin) + begin.length;
  const to = text.indexOf(end, from);
  const { code, output } = await createSession().run(["spec", "--format", "md"]);
  expect(code).toBe(0);
  expect(output).not.toContain("no model yet");
  const table = output.replaceAll("](spec/", "]("); // Make the links relative to the page.
  if (process.env.UPDATE_DOCS) writeFileSync(page, text.slice(0, from) + table + text.slice(to));
  else expect(text.slice(from, to)).toBe(table);
});

describe.each(["as-written", "known-bugs"])("the table of models/%s", (folder) => {
  const rows = readFileSync("models/README.md", "utf8")
    .split("\n")
    .filter((line) => line.includes(`](${folder}/`));

  it.each(readdirSync(`models/${folder}`).filter((name) => name.endsWith(".spec")))(
    "gives the trace length of %s",
    (name) => {
      const row = rows.find((line) => line.includes(`](${folder}/${name})`));
      const steps = stepsOf(name);
      if (steps === undefined) expect(row).toContain("Safe within the bounds");
      else expect(row).toContain(steps === 1 ? "1 step " : `${steps} steps`);
    },
  );
});

function stepsOf(name: string): number | undefined {
  const [path] = savedTraces(name);
  if (path === undefined) return undefined;
  return (JSON.parse(readFileSync(path, "utf8")) as { readonly states: readonly unknown[] }).states.length - 1;
}
