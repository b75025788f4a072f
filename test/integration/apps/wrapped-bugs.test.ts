/** Every bundled known bug must fail through every way of wrapping or selecting its model. */
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { spanText } from "../../../src/base/source/index.ts";
import { createLibrary } from "../../../src/host/files.ts";
import { disk } from "../../../src/host/host.ts";
import { check } from "../../../src/index.ts";
import { configurations, defaultConfiguration, expectedViolations, link } from "../../../src/language/ir/index.ts";
import { slowIf } from "../../tiers.ts";
import { observe } from "./cli/jobs/fake-queue.ts";
import { callTool, hostOf } from "./entry-points.ts";

const home = mkdtempSync(join(tmpdir(), "lockstep-wrapped-"));
afterAll(() => rmSync(home, { recursive: true }));

function bugIn(file: string) {
  const path = resolve("models/known-bugs", file);
  const [unit] = link(path, createLibrary(disk)).value!.units;
  const configuration = defaultConfiguration(configurations(unit));
  const [property] = expectedViolations(configuration)!;
  const settings = configuration.settings.map(({ span }) => spanText(span));
  const declared = unit.declarations.flatMap((node) => [node.name?.text, node.alias?.text]).filter(Boolean);
  const faults = unit.declarations.filter(({ kind }) => kind === "fault").map(({ span }) => spanText(span));
  const isOfFault = (text: string) => /^\w+\.\w+ =/.test(text) && !text.startsWith("network");
  /** Faults are not included, so a system states them again, for each of its components. */
  const systemOf = (name: string, includes: string, prefixes: readonly string[]) => {
    const isDeclared = (word: string) => declared.includes(word) || declared.includes(word.replace(/\d+$/, ""));
    const qualified = (text: string, prefix: string) =>
      text.replace(/(?<![\w.])(?<!fault )[A-Za-z]\w*\b(?![.:])/g, (word) => (isDeclared(word) ? prefix + word : word));
    const own = settings.flatMap((text) =>
      isOfFault(text) ? qualified(text, prefixes[0]) : prefixes.map((prefix) => prefix + text),
    );
    return `model ${name}\n${includes}\n${faults.map((text) => qualified(text, prefixes[0])).join("\n")}
      terminal when True\ncheck default { ${own.join(", ")} } expect holds\n`;
  };
  const write = (text: string, others = {}) => {
    const folder = mkdtempSync(join(home, "wrapper-"));
    for (const [name, content] of Object.entries({ "wrapper.spec": `use ${JSON.stringify(path)}\n${text}`, ...others }))
      writeFileSync(join(folder, name), content);
    return { folder, spec: join(folder, "wrapper.spec") };
  };
  const variant = `model Copy from ${unit.name.text}\ncheck default { ${settings.join(", ")} } expect holds\n`;
  return { name: unit.name.text, property, systemOf, write, variant };
}

async function expectViolation(args: readonly string[], property: string): Promise<void> {
  const { exit, output, errors } = await observe([...args, "--json"], hostOf());
  expect([12, 13, 14], output + errors).toContain(exit);
  const { verdict, results } = JSON.parse(output);
  expect(verdict).toBe("violated");
  if (args.includes("--only")) expect(results.map((one) => one.property)).toContain(property);
}

describe.each(readdirSync("models/known-bugs").filter((file) => file.endsWith(".spec")))("%s", (file) => {
  const options = slowIf(file !== "forgotten-commit.spec");

  it("fails as a component", options, async () => {
    const { name, property, systemOf, write } = bugIn(file);
    const { spec } = write(systemOf("Outer", `include ${name} as X`, ["X."]));
    await expectViolation([spec, "--only", `X.${property}`], `X.${property}`);
  });

  it("fails as a component of a component", options, async () => {
    const { name, property, systemOf, write } = bugIn(file);
    const { spec } = write(`model Middle\ninclude ${name} as X\n${systemOf("Outer", "include Middle as A", ["A.X."])}`);
    await expectViolation([spec, "--model", "Outer", "--only", `A.X.${property}`], `A.X.${property}`);
  });

  it("has its claim in each of two components", options, async () => {
    const { name, property, systemOf, write } = bugIn(file);
    const { spec } = write(systemOf("Outer", `include ${name} as X\ninclude ${name} as Y`, ["X.", "Y."]));
    // The states of two copies multiply, so only the smallest bug is sought in them.
    if (options.tags.length === 0) await expectViolation([spec], property);
    const { output } = await observe([spec, "--max-states", "1", "--json"], hostOf());
    const names = JSON.parse(output).results[0].properties.map((one) => one.name);
    expect(names).toEqual(expect.arrayContaining([`X.${property}`, `Y.${property}`]));
  });

  it("fails as a variant, in a folder with a setting of another model", options, async () => {
    const { property, variant, write } = bugIn(file);
    const other =
      "model Other\nparam Unrelated = 1\nstate n: 0..Unrelated = 0\naction add when n < Unrelated { n += 1 }";
    const { folder } = write(variant, { "other.spec": `${other}\nterminal when True` });
    await expectViolation([folder, "--set", "Unrelated=2"], property);
  });

  it("fails under `only` in the library", options, async () => {
    const { property, variant, write } = bugIn(file);
    await expect(check(write(variant).spec, { only: [property] })).rejects.toMatchObject({
      result: { verdict: "violated", property },
    });
  });

  it("fails through MCP", options, async () => {
    const { variant, write } = bugIn(file);
    expect(await callTool("check", write(variant), false)).toMatchObject({ verdict: "violated" });
  });
});
