/** Tests the output of `check types --mapping`: a mapping compiles exactly if every name in it exists in the model. */
import { readFileSync } from "node:fs";
import { Project, ts } from "ts-morph";
import { expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { lower } from "../../../../src/language/ir/index.ts";
import { mappingTypes } from "../../../../src/traces/logs/model/type-writer.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";
import { requestOf } from "../../../unit/traces/logs/logs.ts";

const { program, unit } = requestOf("models/raft.spec", "");
const model = lower(program, unit, []).value;

const validMapping = `{
  events: { electionTimeout: "timeout", receiveVote: ["on RequestVoteResponse"], heartbeat: { ignore: "no transition" } },
  variables: { term: "currentTerm" },
  messages: { Vote: "RequestVoteResponse" },
  nodes: { "10.0.0.1": "s1" },
  silent: { apply: "the log does not tell of it" },
  grow: ["MaxTerm"],
}`;
const invalidMappings: readonly (readonly [what: string, mapping: string, complaint: string])[] = [
  ["an action", `{ events: { electionTimeout: "tiemout" } }`, '"tiemout"'],
  ["one of several actions", `{ events: { vote: ["timeout", "become leader"] } }`, '"become leader"'],
  ["a variable", `{ variables: { term: "currentTrem" } }`, '"currentTrem"'],
  ["a ghost variable, which cannot be logged", `{ variables: { leaders: "leaders" } }`, '"leaders"'],
  ["a message", `{ messages: { Vote: "Vote" } }`, '"Vote"'],
  ["a process", `{ nodes: { a: "server" } }`, '"server"'],
  ["a silent action", `{ silent: { aply: "…" } }`, "aply"],
  ["a parameter", `{ grow: ["MaxTrem"] }`, "MaxTrem"],
  ["a key of the mapping", `{ event: {} }`, "event"],
  ["an ignored event without a reason", `{ events: { heartbeat: { ignore: true } } }`, "boolean"],
];

/** Compiles all the mappings together against Raft's types, and returns the compiler's errors for each. */
function compilerErrors(mappings: readonly string[]): readonly string[] {
  if (!model) throw new Error("the model cannot be lowered");
  const project = new Project({
    useInMemoryFileSystem: true,
    compilerOptions: {
      strict: true,
      lib: ["lib.es5.d.ts"],
      module: ts.ModuleKind.ESNext,
      allowImportingTsExtensions: true,
      noEmit: true,
      types: [],
    },
  });
  project.createSourceFile("raft.types.ts", mappingTypes(model, "models/raft.spec"));
  const files = mappings.map((mapping, at) => {
    const text = `import type { Mapping } from "./raft.types.ts";\nexport const mapping: Mapping = ${mapping};\n`;
    return project.createSourceFile(`raft-${at}.map.ts`, text);
  });
  const diagnostics = project.getPreEmitDiagnostics();
  return files.map((file) =>
    diagnostics
      .filter((diagnostic) => diagnostic.getSourceFile() === file)
      .map((diagnostic) => ts.flattenDiagnosticMessageText(diagnostic.compilerObject.messageText, " "))
      .join("\n"),
  );
}

it("lets the compiler find names that are not in the model", () => {
  const [accepted, ...errors] = compilerErrors([validMapping, ...invalidMappings.map(([, mapping]) => mapping)]);
  expect(accepted).toBe("");
  for (const [at, [what, , message]] of invalidMappings.entries()) expect(errors[at], what).toContain(message);
});

it("writes the same types to a file from the command line", async () => {
  const files = new Map<string, string | Uint8Array>([["vote.spec", readFileSync("examples/vote/vote.spec", "utf8")]]);
  const host = createFakeHost(files);
  expect(await main(["types", "vote.spec", "--mapping", "--out", "vote.types.ts"], host)).toBe(0);
  expect(String(files.get("vote.types.ts"))).toContain("export type Action =");
  expect(await main(["types", "nothing.spec"], host)).toBe(151);
});
