/** Tests that each check of `models/components` finds the mistakes of its own part, and the excerpts in the guide. */
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { expect, it } from "vitest";
import { runLine } from "../../integration/apps/cli/option-effects.ts";
import { specs } from "./expectations.ts";

const files = Object.fromEntries(
  specs("models/components").map((path) => [basename(path), readFileSync(path, "utf8")]),
);

/** Each is the edited file, the text and its replacement, the property that fails, and the options of the check. */
const mutants: Record<string, readonly [file: string, from: string, to: string, violated: string, options?: string]> = {
  "an id that stays free": ["block-allocator.spec", "remove id from free", "", "Ids"],
  "a forgotten last id": ["block-allocator.spec", "durable taken", "volatile taken", "Ids"],
  "an answer without a quorum": [
    "quorum-register.spec",
    "isQuorum({ r for r in Replica where votes[r] = Some(value) })",
    "exists r in Replica: votes[r] = Some(value)",
    "Register",
  ],
  "a replica that votes again": ["quorum-register.spec", "if vote = None", "if True", "Register"],
  "a forgotten vote": ["quorum-register.spec", "durable vote", "volatile vote", "Register"],
  "a welcome for any chosen id": [
    "sign-up.spec",
    "account = Some(msg.value)",
    "account != None",
    "OneOwner",
    "--only OneOwner",
  ],
  "the allocator's bug, in the whole system with its fault": [
    "sign-up-flat.spec",
    "terminal when True",
    "fault duplication { of: Accounts.Reserved, total: 1 }\nterminal when True",
    "OneOwner",
    "--set IgnoresOldBlocks=False",
  ],
};

it.each(Object.entries(mutants))("finds %s", { tags: "slow" }, async (_, [file, from, to, violated, options]) => {
  expect(files[file]).toContain(from);
  const edited = { ...files, [file]: files[file]!.replace(from, to) };
  const { exit, output } = await runLine(`${file} -w 1 ${options ?? ""}`.trim(), edited);
  expect([exit, output]).toEqual([12, expect.stringContaining(`${violated} violated`)]);
});

it("the guide quotes the models exactly", () => {
  const [, guide = ""] = readFileSync("docs/language/core.md", "utf8").split("## Checking a system part by part");
  const excerpts = guide.split("\n## ")[0]!.match(/(?<=^```text\n)[\s\S]+?(?=^```)/gm) ?? [];
  expect(excerpts).not.toEqual([]);
  for (const excerpt of excerpts) expect(Object.values(files).join("")).toContain(excerpt);
});
