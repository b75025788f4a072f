/** Tests that the parser returns a tree or diagnostics for any input, quickly and without throwing. */
import { describe, expect, it } from "vitest";
import { standardSample } from "../../../sample.ts";
import { randomTextTests, survive } from "./robustness.suite.ts";

const repeated = (piece: string, times: number) => piece.repeat(times);

describe("extreme input", () => {
  it.each([
    ["parentheses", `model M\nassume ${repeated("(", 10_000)}1${repeated(")", 10_000)}`],
    ["parentheses that are not closed", `model M\nassume ${repeated("(", 10_000)}`],
    ["brackets that don't match", `model M\nassume ${repeated("( ] ", 100_000)}`],
    ["closing braces", `model M\n${repeated("} ", 100_000)}`],
    ["negations", `model M\nassume ${repeated("not ", 10_000)}a`],
    ["nested conditionals", `model M\nassume ${repeated("if a then b else ", 10_000)}c`],
    ["nested quantifiers", `model M\nassume ${repeated("∀ x ∈ S: ", 10_000)}c`],
    ["terms", `model M\nassume 1${repeated(" + 1", 10_000)} = 1`],
    ["suffixes", `model M\nassume a${repeated(".b", 10_000)}`],
    ["nested types", `model M\ntype T = ${repeated("Set<", 10_000)}Bool${repeated(">", 10_000)}`],
    ["else if", `model M\naction a { ${repeated("if x { } else ", 10_000)} { } }`],
    ["nested blocks", `model M\naction a { ${repeated("if x { ", 10_000)}${repeated("}", 10_000)} }`],
    ["nested record types", `model M\ntype T = ${repeated("{a: ", 10_000)}Bool${repeated("}", 10_000)}`],
    ["temporal operators", `model M\nproperty P: ${repeated("always ", 10_000)}a`],
    ["an unterminated string on one huge line", `model M\nuse "${repeated("a", 1_000_000)}`],
    ["implications", `model M\nassume a${repeated(" => a", 10_000)}`],
  ])("%s", (_, text) => {
    expect(survive(text).length).toBeGreaterThan(0);
  });

  it("at most 50 errors are reported", () => {
    expect(survive(`model M\n${repeated("state x: = 1\n", 5_000)}`)).toHaveLength(50);
  });

  it("a 10 MB file is rejected", () => {
    expect(survive(repeated("model M // very long\n", 500_000)).map(({ rule }) => rule)).toEqual(["file-size"]);
  });

  it("a file with 5,000 declarations is parsed", { tags: "slow" }, () => {
    expect(survive(`model M\n${repeated("define f(x: T) = { a: x.b, c: [1, 2, x] }\n", 5_000)}`)).toEqual([]);
  });
});

describe("random texts", () => {
  it("with half of a surrogate pair", () => {
    for (const half of ["\ud800", "\udc00", "a\ud83d", "\ude00b"]) {
      survive(half);
      survive(`model M\nassume ${half} = "${half}" // ${half}\n`);
      survive(`model ${half}\nassume x${half}y`);
    }
  });
});

randomTextTests(standardSample);
