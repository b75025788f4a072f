/** Tests `fair weak deliver` without a message type. */
import { expect, it } from "vitest";
import { diagnose, modelOf } from "./program.ts";

const conditionsOf = (declarations: string, second = "Pong"): readonly string[] =>
  modelOf(`model M
    param On = True
    message Ping from Node to Hub
    message ${second} from Hub to Node
    process Hub as hub { on Ping { reply ${second} } }
    process Node as n[1..2] { action ask { send Ping to hub } on ${second} { } }
    ${declarations}`).behaviours.fairness.map(({ strength, name, family }) => `${strength} ${name} of ${family.name}`);

it.each([
  "",
  " when On",
  " for each to",
  " invariant I: On",
  "\nproperty P: eventually On",
  "\nstep invariant I: On",
  "\nterminal when On",
  "\nconstraint\n  On",
  "\naction run { }",
  "\ncheck default { } expect holds",
])("covers each type, sender and receiver before %j", (rest) => {
  for (const fair of ["fair weak", "fair strong"])
    expect(conditionsOf(`${fair} deliver${rest}`)).toEqual(
      conditionsOf(`${fair} deliver Ping, deliver Pong for each from, to`),
    );
});

it("can be in a list or a group", () => {
  expect(conditionsOf("fair weak deliver, Node")).toHaveLength(6);
  expect(conditionsOf("fair weak (deliver | Node.ask)")).toHaveLength(1);
});

it.each(["Pong", "check", "terminal"])("takes the message type %s from the next line", (name) => {
  for (const rest of ["", " when On", "\ninvariant I: On", " invariant I: On"])
    expect(conditionsOf(`fair weak deliver\n${name}${rest}`, name)).toEqual([
      `weak deliver ${name} of deliver ${name}`,
    ]);
});

it("means an action of that name", () => {
  expect(conditionsOf("action deliver { } fair weak deliver")).toEqual(["weak deliver of deliver"]);
});

it("is an error if there are only handshakes", () => {
  const text = `model M message Go from A to B network fifo capacity 0
    process A as a { action ask { send Go to b } } process B as b { on Go { } } fair weak deliver`;
  expect(diagnose(text)).toMatchObject([{ rule: "handshake" }]);
  expect(diagnose(`${text} when False`)).toEqual([]);
});
