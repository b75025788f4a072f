/**
 * `src/protocols/README.md` says of each protocol what its trial holds it to, and names the models that have no code;
 * `UPDATE_DOCS=1` writes it.
 */
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import type { Protocol } from "lockstep";
import { expect, it } from "vitest";
import { modelPathOf } from "../conformance/simulation/simulators.ts";
import { subjects } from "./subjects.ts";

const page = "src/protocols/README.md";
const names = Object.keys(subjects).sort();
const linked = (model: string) => `[${model}](../../models/${model})`;
const row = (...cells: readonly (string | number)[]) =>
  `| ${cells.map((cell) => cell.toLocaleString("en")).join(" | ")} |`;

it("the table of protocols is today's", async () => {
  // Models without a `deep` configuration say what protocols are for.
  const missing = new Set(
    readdirSync("models").filter(
      (file) => file.endsWith(".spec") && /^check deep/m.test(readFileSync(`models/${file}`, "utf8")),
    ),
  );
  const rows: string[] = [];
  for (const name of names) {
    const { default: protocol }: { default: Protocol } = await import(`../../../src/protocols/${name}/index.ts`);
    const model = path.basename(modelPathOf(protocol));
    missing.delete(model);
    missing.delete(`${name}.spec`);
    const { searches, seeds, mistakes } = subjects[name]!;
    const pairs = searches.reduce((sum, [, count]) => sum + count, 0);
    const all = Object.values(mistakes);
    const found = `${all.length} (${all.filter(({ by }) => by !== "simulation").length})`;
    rows.push(row(`[${name}](${name}/README.md)`, linked(model), pairs, seeds, found, `\`check cluster ${name}\``));
  }
  for (const model of missing) rows.push(row("**missing**", linked(model), "", "", "", ""));
  const text = `# Protocols

Each folder is written [as yours would be](../../docs/your-code.md): copy one, with its model (\`NAME-more\` needs \`NAME\` beside it). \`check lockstep NAME\` holds it against its model, \`check simulate NAME\` runs it with faults, \`check cluster NAME\` starts it as processes.

The figures are what \`npm run test:full\` demands: pairs of a state of the code and one of the model in searches that end, seeds of simulated runs, and planted mistakes, all of which have to be found.

| protocol | model | pairs | seeds | mistakes found (by lock-step) | command |
|---|---|---|---|---|---|
${rows.join("\n")}

Written by \`UPDATE_DOCS=1 npx vitest run test/unit/protocols/table.test.ts\`.
`;
  if (process.env.UPDATE_DOCS) writeFileSync(page, text);
  expect(readFileSync(page, "utf8")).toBe(text);
});

it.each(names)("%s has a test file and a README", (name) => {
  expect(existsSync(`test/unit/protocols/${name}.test.ts`)).toBe(true);
  expect(existsSync(`src/protocols/${name}/README.md`)).toBe(true);
});
