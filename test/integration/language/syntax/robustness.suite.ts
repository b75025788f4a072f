/** Tests the parser on random and damaged text. */
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type Diagnostic, rules } from "../../../../src/base/source/index.ts";
import { parse, print } from "../../../../src/language/syntax/index.ts";
import type { Sample } from "../../../sample.ts";
import { examples, runs, source } from "../../../unit/language/syntax/compare.ts";

/** Parses `text` and checks that the diagnostics are well formed. */
export function survive(text: string): readonly Diagnostic[] {
  const { value, diagnostics } = parse(source(text));
  expect(value !== undefined || diagnostics.length > 0).toBe(true);
  expect(diagnostics.length).toBeLessThanOrEqual(51);
  for (const { rule, span, message } of diagnostics) {
    expect(rules).toHaveProperty([rule]);
    expect(message).not.toMatch(/undefined|NaN|\[object/);
    if (span) expect(span.start >= 0 && span.start <= span.end && span.end <= text.length, `${span.start}`).toBe(true);
  }
  if (value && diagnostics.length === 0) expect(parse(source(print(value))).diagnostics).toEqual([]);
  return diagnostics;
}

/** Splits a text into the pieces that mutations operate on: words, symbols and whitespace. */
const piecesOf = (text: string) =>
  text.match(/[\p{L}_][\p{L}\p{N}_]*|\d+|"[^"\n]*"|\/\/.*|\s+|[:+-]=|\.\.|[^\s]/gu) ?? [];

type Mutation = "delete" | "duplicate" | "swap" | "replace";

function mutate(pieces: string[], kind: Mutation, at: number, other: number): void {
  const here = at % pieces.length;
  const there = other % pieces.length;
  const piece = pieces[here] ?? "";
  if (kind === "delete") pieces.splice(here, 1);
  else if (kind === "duplicate") pieces.splice(here, 0, piece);
  else if (kind === "replace") pieces[here] = pieces[there] ?? "";
  else {
    pieces[here] = pieces[there] ?? "";
    pieces[there] = piece;
  }
}

export function randomTextTests(sample: Sample): void {
  describe("random texts", () => {
    it("of any characters", () => {
      const text = fc.oneof(fc.string({ unit: "binary", maxLength: 80 }), fc.string({ maxLength: 200 }));
      fc.assert(
        fc.property(
          text,
          fc.boolean(),
          (characters, named) => void survive(named ? `model M\n${characters}` : characters),
        ),
        runs(sample, 60),
      );
    });
  });

  describe("mutated examples", () => {
    const mutations = fc.array(
      fc.tuple(fc.constantFrom<Mutation>("delete", "duplicate", "swap", "replace"), fc.nat(), fc.nat()),
      { minLength: 1, maxLength: 4 },
    );

    it("by tokens", () => {
      fc.assert(
        fc.property(fc.constantFrom(...examples), mutations, ({ text }, changes) => {
          const pieces = [...piecesOf(text)];
          for (const [kind, at, other] of changes) mutate(pieces, kind, at, other);
          survive(pieces.join(""));
        }),
        runs(sample, 20),
      );
    });

    it("by characters", () => {
      fc.assert(
        fc.property(fc.constantFrom(...examples), mutations, ({ text }, changes) => {
          const characters = text.split("");
          for (const [kind, at, other] of changes) mutate(characters, kind, at, other);
          survive(characters.join(""));
        }),
        runs(sample, 60),
      );
    });

    it("with one token deleted get few follow-on errors", () => {
      let reported = 0;
      const tried = sample.isExtended ? 100 : 30;
      for (const seed of sample.seeds(tried)) {
        const pieces = [...piecesOf(examples[seed % examples.length]?.text ?? "")];
        pieces.splice((seed * 7919) % pieces.length, 1);
        reported += survive(pieces.join("")).length;
      }
      expect(reported / tried).toBeLessThan(1.3);
    });
  });
}
