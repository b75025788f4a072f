/**
 * Generates random models whose fair behaviours leave the explored states, so a formula is decided by a finite prefix
 * or not at all. The formulas use few predicates, which often contradict each other.
 */
import { type Dice, rolled } from "../../../../fuzz/soundness/dice.ts";

/** Returns model number `run` for `seed`. */
export const edgeModel = (seed: number, run: number): string => rolled(writeModel, seed, run);

function writeModel(dice: Dice): string {
  const [constrained, bounded, sends] = [dice.chance(50), dice.chance(50), dice.chance(40)];
  const edge = dice.between(1, 3);
  const lines = [
    "model Edges",
    `state x: 0..6 ${dice.chance(20) ? "in {0, 2, 4}" : "= 0"}`,
    "state y: 0..1 = 0",
    ...(constrained || (!bounded && !sends)
      ? [`constraint ${dice.one([`x < ${edge}`, `x ≠ ${edge}`, `x < ${edge} ∨ y = 1`])}`]
      : []),
    ...(sends
      ? [
          "message Tell from A to B",
          `network ${dice.one(["unordered", "fifo", "set"])} capacity 1 overflow bound`,
          `process A as a { durable said: 0..2 = 0 action tell when said < 2 { said += 1; send Tell to b${dice.chance(50) ? "; x := 6" : ""} } }`,
          `process B as b { on Tell ${dice.one(["", "when x > 1 "])}{ y := 1 } }`,
        ]
      : []),
    `action up when x < 6 ${bounded ? `bound x < ${dice.between(1, 4)} ` : ""}{ x += ${dice.one(["1", "1", "if x < 5 then 2 else 1"])} }`,
    `action flip ${dice.one(["", "when x > 0 ", "when x ≠ 3 "])}{ y := ${dice.one(["1 - y", "1"])} }`,
    `fair ${dice.one(["weak", "strong"])} up`,
    ...(dice.chance(70) ? [`fair ${dice.one(["weak", "strong"])} flip`] : []),
    ...(sends ? ["fair weak A, deliver Tell"] : []),
    `property Wanted: ${formula(dice, dice.between(1, 3), false)}`,
    "terminal when True",
  ];
  return `${lines.join("\n")}\n`;
}

/** `taken` is whether `taken(…)` is allowed at this position. */
function formula(dice: Dice, depth: number, taken: boolean): string {
  if (depth === 0)
    return dice.one([
      ...["x < 2", "x = 1", "x = 3", "x > 3", "y = 0", "y = 1", "x ≠ 1"],
      ...(taken ? ["taken(up)", "taken(flip)"] : []),
    ]);
  const inner = (isTaken: boolean) => formula(dice, dice.between(0, depth - 1), isTaken);
  switch (dice.between(0, 8)) {
    case 0:
    case 1:
      return `□ (${inner(false)})`;
    case 2:
      return `◇ (${inner(true)})`;
    case 3:
      return `((${inner(false)}) until (${inner(true)}))`;
    case 4:
      return `((${formula(dice, depth - 1, false)}) ∧ (${inner(false)}))`;
    case 5:
      return `((${formula(dice, depth - 1, false)}) ∨ (${inner(false)}))`;
    case 6:
      return `¬(${formula(dice, depth - 1, false)})`;
    case 7:
      return `□ ((${formula(dice, 0, true)}) → (${inner(false)}))`;
    default:
      return `((${inner(false)}) ⇝ (${inner(true)}))`;
  }
}
