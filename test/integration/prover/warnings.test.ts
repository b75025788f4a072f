/** Tests that a proof which is not strict still shows the warnings that would fail a strict one. */
import { expect, it } from "vitest";
import { prove } from "../../../src/index.ts";

const modelWith = (next: string) => ({
  file: "ring.spec",
  text: `model Ring\nstate i: 0..3 = 0\naction turn when i < 2 { i := ${next} }\ninvariant Small: i < 3\n`,
});

it("`prove` returns the warnings about the model", async () => {
  const { verdict, warnings } = await prove(modelWith("i + 1 mod 2"));
  expect([verdict, warnings?.map(({ rule }) => rule)]).toEqual(["proved", ["misleading-precedence"]]);
  expect(await prove(modelWith("(i + 1) mod 2"))).not.toHaveProperty("warnings");
});
