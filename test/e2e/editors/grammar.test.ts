/**
 * Checks that the TextMate grammar in `editors/` covers every word of the language. Operators are covered by
 * `test/integration/language/operators.test.ts`.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { builtinNames } from "../../../src/language/ir/program/builtin-names.ts";
import { allKeywords } from "../../../src/language/syntax/lexer/tokens.ts";
import { scopeOf, tokenize } from "./textmate.ts";

describe("the TextMate grammar", () => {
  it("highlights every keyword", () => {
    const words = [...allKeywords()].filter((word) => !["True", "False"].includes(word));
    expect(words.filter((word) => !/^(keyword|storage)\./.test(scopeOf(word, word) ?? ""))).toEqual([]);
  });

  it("highlights every built-in function", () => {
    const unknown = [...builtinNames]
      .filter((name) => !["count", "sum", "inFlight", "initially"].includes(name))
      .filter((name) => scopeOf(`${name}(x)`, name) !== "support.function.lockstep");
    expect(unknown).toEqual([]);
  });

  it.each([
    ["/// doc", "/// doc", "comment.line.documentation.lockstep"],
    ["x := 1 // why", "// why", "comment.line.double-slash.lockstep"],
    ['cites "a // b"', '"a // b"', "string.quoted.double.lockstep"],
    ["model Raft", "Raft", "entity.name.namespace.lockstep"],
    ["process Server as s[1..3] {", "Server", "entity.name.type.lockstep"],
    ["urgent action expire when x {", "expire", "entity.name.function.lockstep"],
    ["step invariant Grows: x > 0", "Grows", "entity.name.function.lockstep"],
    ["on Vote from p {", "Vote", "entity.name.type.lockstep"],
    ["on round 1 {", "round", "keyword.other.lockstep"],
    ["replace define limit = 3", "replace", "keyword.other.lockstep"],
    ["replace define limit = 3", "limit", "entity.name.function.lockstep"],
    ["model B from A", "A", "entity.name.type.lockstep"],
    ["durable timer lease: 0..3", "lease", "variable.other.lockstep"],
    ["log[2].state := 3", "state", "variable.other.lockstep"],
    ["{ state: 3 }", "state", "variable.other.lockstep"],
    ["when self = p", "self", "variable.language.lockstep"],
    ["状态 := 10", "10", "constant.numeric.lockstep"],
    ["x = None", "None", "constant.language.lockstep"],
  ])("%s", (line, text, scope) => {
    expect(scopeOf(line, text)).toBe(scope);
  });

  it("tokenizes all text in the bundled models and theories", () => {
    const left = ["models", "models/as-written", "models/from-tla", "spec"].flatMap((folder) =>
      readdirSync(folder)
        .filter((name) => name.endsWith(".spec"))
        .flatMap((name) => readFileSync(join(folder, name), "utf8").split("\n"))
        .map((line) => tokenize(line).left)
        .filter((rest) => rest !== ""),
    );
    expect(left).toEqual([]);
  });

  it("belongs to an extension whose manifest refers to existing files", () => {
    const manifest = JSON.parse(readFileSync("editors/package.json", "utf8")) as {
      contributes: { languages: { configuration: string }[]; grammars: { path: string; scopeName: string }[] };
    };
    const { languages, grammars } = manifest.contributes;
    const paths = [languages[0]?.configuration, grammars[0]?.path].map((path) => join("editors", path ?? "missing"));
    for (const path of paths) JSON.parse(readFileSync(path, "utf8"));
    expect(grammars[0]?.scopeName).toBe("source.lockstep");
  });
});
