/** Checks that everything a new user copies is strict: the starters, tutorials, examples, skills and workflows. */
import { readdirSync, readFileSync } from "node:fs";
import ts from "typescript";
import { expect, it } from "vitest";
import { main } from "../../../src/apps/cli/main.ts";
import { createFakeHost } from "../../unit/apps/cli/fake-host.ts";
import { documentation, isStartingPoint } from "./documentation.ts";
import { createSession, wordsOf } from "./session.ts";

const read = (path: string): string => readFileSync(path, "utf8");
const filesIn = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, encoding: "utf8" }).map((name) => `${folder}/${name}`);

/** The commands that check a model, a log or source code without `--strict`. A module has its own `strict`. */
function laxCommands(text: string): readonly string[] {
  const commands =
    text.replace(/^ {2}again .*/gm, "").match(/(?<=npx (?:--no-install )?(?:lockstep|check) )[^`&\n]+/g) ?? [];
  return commands.filter((command) => {
    const [name = "", operand = ""] = command.split(" ");
    if (["new", "fmt", "explain", "cluster", "view", "types", "mcp", "--help"].includes(name)) return false;
    const takesModule = ["compare", "simulate", "explore"].includes(name) && !operand.endsWith(".spec");
    return !takesModule && !command.includes("--strict");
  });
}

/** The definitions, systems and library calls with a model's path that lack `strict: true`. A spread inherits it. */
function laxCode(text: string): readonly string[] {
  const found: string[] = [];
  const needsStrict = (node: ts.Node): boolean =>
    ts.isObjectLiteralExpression(node)
      ? node.properties.some(({ name }) =>
          /^(?:processes|system|stores|nodes|operations)$/.test(name?.getText() ?? ""),
        ) && !node.properties.some(ts.isSpreadAssignment)
      : ts.isCallExpression(node) && /^(?:lockstep|simulate|check|prove|conform)\("/.test(node.getText());
  const visit = (node: ts.Node): void => {
    if (needsStrict(node) && !node.getText().includes("strict: true")) found.push(node.getText());
    node.forEachChild(visit);
  };
  visit(ts.createSourceFile("example.ts", text, ts.ScriptTarget.Latest, true));
  return found;
}

it("recognises checks that are not strict", () => {
  expect(laxCommands("npx lockstep new a && npx lockstep a.spec\nnpx lockstep compare a.spec --run A=b")).toHaveLength(
    2,
  );
  expect(laxCode('export default { model, processes }; lockstep("a.spec", {}); explore({ nodes });')).toHaveLength(3);
});

it.each([...documentation().filter(isStartingPoint), ...filesIn(".github/workflows")])("%s", (path) => {
  const blocks = [...read(path).matchAll(/^```[jt]s\b.*?\n(.*?)^```/gms)];
  expect([...laxCommands(read(path)), ...blocks.flatMap(([, code]) => laxCode(code!))]).toEqual([]);
});

it("the examples' code", () => {
  const modules = filesIn("examples").filter((path) => /\.m?[jt]s$/.test(path) && !path.includes("node_modules"));
  expect(modules.map(read).flatMap(laxCode)).toEqual([]);
});

it("`new NAME` prints a strict command, which passes", async () => {
  const session = createSession();
  const { args } = wordsOf((await session.run(["new", "first"])).text.split("Next: ")[1]!);
  expect(args).toContain("--strict");
  expect(await session.run(args)).toMatchObject({ code: 0, text: expect.stringContaining("--strict --all") });
  expect(await session.run([...args, "--all"])).toMatchObject({ code: 0 });
});

it("`new service` writes a strict system", async () => {
  const host = createFakeHost(new Map([["package.json", "{}"]]));
  await main(["new", "service"], host);
  expect(host.files.get("races.mjs")).toContain("\n  strict: true,\n");
});
