/** Tests what the network attacker can derive, and `fresh`, in both evaluators and with symmetry reduction. */
import { describe, expect, it } from "vitest";
import { diagnose, modelOf } from "../../language/ir/program.ts";
import { allSymmetry } from "../engine/symmetry/behaviours.ts";
import { check, summary } from "../search/liveness/check.ts";

/** Alice sends one message to Bob, and Bob accepts a message that satisfies `accepts`. */
const exchange = (fields: string, sent: string, accepts: string, settings = "") => `model M
  type Key = k[1..2] ordered
  type Tag = Mac(key: Key, text: Bool)
  type Signed = Signature(key: Key, text: Bool)
  message Note { ${fields} } from Node to Node
  network fifo capacity 1
  fault attacker { secrets: {Key, Signed}, hashes: {Tag}${settings} }
  process Node as n[1..2] ordered {
    durable done: Bool = False
    durable fooled: Bool = False
    action speak when self = n1 ∧ ¬done { done := True; send Note { ${sent} } to n2 }
    on Note from peer when ${accepts} { fooled := True }
  }
  invariant Safe: ∀ p ∈ Node: ¬p.fooled`;

const mac = "tag: Mac(k1, True)";

describe.each(["compiled", "interpreter"] as const)("%s", (engine) => {
  it.each<[string, boolean, Parameters<typeof exchange>]>([
    ["change a plain field", true, ["tag: Tag, text: Bool", `${mac}, text: True`, "¬msg.text ∧ msg.tag.text"]],
    ["reflect a message", true, ["tag: Tag", mac, "self = n1 ∧ peer = n2"]],
    ["make a MAC without the key", false, ["tag: Tag", mac, "¬msg.tag.text"]],
    ["make a MAC with a key that it is given", true, ["tag: Tag", mac, "msg.tag = Mac(k2, False)", ", knows: {k2}"]],
    ["make a MAC with another key", false, ["tag: Tag", mac, "msg.tag = Mac(k1, False)", ", knows: {k2}"]],
    ["make a MAC with a key that was sent", true, ["tag: Tag, key: Key", `${mac}, key: k1`, "¬msg.tag.text"]],
    ["take the key out of a MAC", false, ["tag: Tag, key: Option<Key>", `${mac}, key: None`, "msg.key ≠ None"]],
    [
      "read a secret variant",
      true,
      ["s: Signed, key: Option<Key>", "s: Signature(k1, True), key: None", "msg.key ≠ None"],
    ],
    ["make a secret variant from its fields", false, ["s: Signed", "s: Signature(k1, True)", "¬msg.s.text"]],
    ["regroup nested values", true, ["x: (Seq<Tag, 2>, Set<Key>)", "x: ([Mac(k1, True)], {})", "len(msg.x.0) = 2"]],
    ["guess inside a collection", false, ["x: Set<Key>", "x: {k1}", "k2 ∈ msg.x"]],
    ["do anything if it is turned off", false, ["tag: Tag", mac, "self = n1", ", active: False"]],
  ])("can the attacker %s? %s", async (_name, isPossible, parts) => {
    const checked = await check(modelOf(exchange(...parts)), { engine });
    expect(summary(checked)).toBe(isPossible ? "Safe: violated" : "Safe: holds");
  });

  const nonces = `model M
    type Nonce = symmetric x[1..3]
    message Hello { nonce: Nonce } from Node to Node
    network set
    fault attacker { secrets: Nonce }
    process Node as n[1..2] {
      durable own: Option<Nonce> = None
      durable heard: Option<Nonce> = None
      action draw { pick nonce in fresh(Nonce); own := Some(nonce) }
      on Hello when heard = None { heard := Some(msg.nonce) }
    }
    invariant Unique: ∀ p, q ∈ Node: p ≠ q ∧ p.own ≠ None → p.own ≠ q.own
    invariant Unguessed: ∀ p, q ∈ Node: p.own ≠ None → p.own ≠ q.heard ∧ ¬known(p.own.value)
    invariant Silent: ∀ p ∈ Node: p.heard = None`;

  it("draws each nonce once, gives the attacker its own, and cuts the step when none is left", async () => {
    const checked = await check(modelOf(nonces), { engine });
    expect(summary(checked)).toBe("Unique: holds, Unguessed: holds, Silent: violated");
    expect(checked.verdict.statistics.cut).toBeGreaterThan(0);
  });

  if (engine === "compiled")
    it("keeps nonces and processes interchangeable", async () => {
      const model = modelOf(nonces);
      const [plain, reduced] = [
        await check(model),
        await check(model, { renaming: { ...allSymmetry(model), fewStates: 0 } }),
      ];
      expect(summary(reduced)).toBe(summary(plain));
      expect(reduced.verdict.statistics.states).toBeLessThan(plain.verdict.statistics.states / 6);
    });

  it("reports a model error if the attacker overhears more than it can remember", async () => {
    const text = (memory: number) => `model M
      type Tag = Mac(n: 0..200)
      message Note { tag: Tag } from Node to Node
      network set
      fault attacker { secrets: Tag, memory: ${memory} }
      process Node as node { action speak(n in 1..3) { send Note { tag: Mac(n) } to self } on Note { } }`;
    expect(summary(await check(modelOf(text(2)), { engine }))).toBe("error");
    expect(summary(await check(modelOf(text(3)), { engine }))).toBe("");
  });
});

const base = `model M
  type Key = k[1..2] ordered
  type Pair = (Key, Bool)
  message Note { key: Key } from Node to Node
  state held: Key = k1
  process Node as n[1..2] { on Note { } }`;

it.each([
  ["fault attacker { secrets: Pair }", "Pair cannot be a secret or a hash"],
  ["fault attacker { secrets: Kye }", "this is not the name of a type"],
  ["fault attacker { hashes: Key }", "Key has no fields"],
  ["fault attacker { secrets: Key, hashes: Key }", "is listed in both"],
  ["fault attacker { secrets: Key, knows: {True} }", "`knows` can list only"],
  ["fault attacker { secrets: Key, knows: {held} }", "cannot read a variable"],
  ["fault attacker { total: 2 }", "has no budget"],
  ["fault attacker { atOnce: 1 }", "has no setting `atOnce`"],
  ["fault attacker fault byzantine", "cannot be combined"],
  ["fault attacker network unordered capacity 0", "cannot forge Note"],
  ["fault attacker network set invariant P: sent(Note)", "`sent` would miss"],
  ["fault attacker action peek when known(k1) { }", "counts as a ghost"],
  ["invariant P: known(k1)", "needs a `fault attacker`"],
  ["action draw(key in fresh(Key)) { }", "must be the only domain of a `pick`"],
  ["type Id = 0..500 action draw { pick id in fresh(Id) }", "at most 128 values"],
])("rejects %s", (declarations, message) => {
  expect(diagnose(`${base}\n${declarations}`).map((one) => one.message)).toEqual([expect.stringContaining(message)]);
});

it("leaves the new words usable as names", () => {
  const model = modelOf(`model M
    type Id = 0..1
    state attacker: Id = 0
    define fresh(ids: Set<Id>) = ids ∖ {attacker}
    define known(id: Id) = id = attacker
    action secrets when known(0) { pick hashes in fresh(Id); attacker := hashes }`);
  expect(model.variables.map(({ name }) => name)).toEqual(["attacker"]);
});
