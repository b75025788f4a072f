/** Tests the diff that the editor uses to change one text into another. */
import { ChangeSet, Text } from "@codemirror/state";
import fc from "fast-check";
import { expect, it } from "vitest";
import { changesBetween, movedLines } from "../../../../src/apps/web/editor/difference.ts";

it("changes any text into any other", () => {
  const text = fc.string({ unit: fc.constantFrom("a", "b", " ", "\n", "😀"), maxLength: 6 });
  fc.assert(
    fc.property(text, text, (old, now) => {
      const changes = ChangeSet.of(changesBetween(old, now), old.length);
      expect(String(changes.apply(Text.of(old.split("\n"))))).toBe(now);
    }),
  );
});

it.each([
  ["a\nnew\nb\nc", [1, 3, 4]],
  ["a\nbe\nc", [1, 2, 3]],
  ["a\nc", [1, undefined, 2]],
  ["x\nb\ny", [undefined, 2, undefined]],
])("finds the lines a, b and c in %j", (now, lines) => {
  expect([1, 2, 3].map(movedLines("a\nb\nc", now))).toEqual(lines);
});
