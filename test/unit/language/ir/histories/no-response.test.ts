/** Tests the warning for a history that cannot violate `linearizable`, because it records no response. */
import { expect, it } from "vitest";
import { modelOf } from "../program.ts";

const claim = "invariant One: linearizable(ops)";

it.each([
  ["invoke ops.read()", claim, 1],
  ["", claim, 1],
  ["invoke ops.read(); invoke other.read(); respond other with 0", claim, 1],
  ["invoke ops.read(); respond ops with 0", claim, 0],
  ["invoke ops.read()", "", 0],
])("`%s` with `%s` gets %i warnings", (body, property, count) => {
  const { warnings } = modelOf(`model M
    object Cell { state value: 0..1 = 0  op read(): 0..1 { return value } }
    history ops: Cell by Client
    history other: Cell by Client
    process Client as c[1..2] { action read when idle(ops, self) { ${body} } }
    ${property}`);
  expect(warnings.map(({ rule }) => rule)).toEqual(Array(count).fill("no-effect"));
});
