/** Tests the hints for a temporal operator under a quantifier whose domain reads the state. */
import { expect, it } from "vitest";
import { run } from "../faults/check.ts";

async function outbox(formula: string) {
  const { code, text } = await run(
    `model Outbox
    state log: Seq<1..2, 2> = []
    state published: Set<1..2> = {}
    state cursor: 0..2 = 0
    action write(v in 1..2) when len(log) < 2 { append v to log }
    action relay when cursor < len(log) { cursor += 1; insert log[cursor] into published }
    fair weak relay
    property Published: □ ${formula}
    terminal when len(log) = 2`,
  );
  return { code, text: text.replace(/\s+/g, " ") };
}

it("a missing value leads to a formula that passes", async () => {
  const { code, text } = await outbox("∀ i ∈ 1..len(log): ◇ log[i] ∈ published");
  expect(code).toBe(75);
  const [, binder] = /put `(.*?)` before the temporal operator/.exec(text)!;
  expect((await outbox(`∀ i ∈ 1..len(log): ${binder} ◇ value ∈ published`)).code).toBe(0);
});

it("the warning about `let` gives that advice first", async () => {
  const { text } = await outbox("∀ i ∈ 1..len(log): let v = log[i] in ◇ v ∈ published");
  expect(text).toContain("hint to keep the value on purpose, bind it with `forall v in {log[i]}:`");
});

it.each(["∀ i ∈ 1..2: ◇ log[i] ∈ published", "∀ i ∈ 1..len(log): log[i + 1] > 0 → ◇ cursor ≥ i"])(
  "another missing value gets no such hint: %s",
  async (formula) => {
    expect(await outbox(formula)).toMatchObject({ code: 75, text: expect.not.stringContaining("forall value") });
  },
);
