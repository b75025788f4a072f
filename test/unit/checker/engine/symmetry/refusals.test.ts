/** Tests which constructs break symmetry, and the reason that is reported. */
import { describe, expect, it } from "vitest";
import { symmetryOf } from "../../../../../src/language/ir/index.ts";
import { modelIn } from "../../../../fuzz/soundness/examine.ts";

const head = "model Small process Node as n[1..3] { durable up: Bool = False action go when not up { up := True } }";

function symmetryIn(text: string): { readonly sorts: readonly string[]; readonly reasons: readonly string[] } {
  const { sorts, refused } = symmetryOf(modelIn(text));
  return {
    sorts: sorts.map(({ name }) => name),
    reasons: refused.map(({ type, reason }) => `${type ?? "all"}: ${reason}`),
  };
}

describe("symmetry", () => {
  it("is found if nothing distinguishes the members", () => {
    expect(symmetryIn(`${head} terminal when True`)).toEqual({ sorts: ["Node"], reasons: [] });
  });

  // A model cannot name a member of an unordered type, but the IR that some constructs lower to does.
  it("is broken by a sequence built from a set", () => {
    const text = `${head} type V = symmetric {a, b} state s: Seq<V, 2> = [] action list { s := [v for v in V] }`;
    expect(symmetryIn(text)).toEqual({
      sorts: ["Node"],
      reasons: ["V: list builds a sequence from a set of members"],
    });
  });

  it("is not broken by a sequence built from a sequence", () => {
    const text = `${head} type V = symmetric {a, b} state s: Seq<V, 2> = [] action turn { s := [v for v in s] }`;
    expect(symmetryIn(text)).toEqual({ sorts: ["Node", "V"], reasons: [] });
  });

  it("is broken by a partition, whose sides are identified by the first process", () => {
    const { sorts, reasons } = symmetryIn(`${head} fault partition { total: 1 }`);
    expect(sorts).toEqual([]);
    expect(reasons).toEqual(["Node: partition refers to n1 by name"]);
  });

  it("does not apply to ordered members", () => {
    expect(symmetryIn(head.replace("n[1..3]", "n[1..3] ordered"))).toEqual({ sorts: [], reasons: [] });
  });

  it("is not broken by scenarios, which run separately", () => {
    expect(symmetryIn(`${head} run one { n1.go expect n1.up }`).sorts).toEqual(["Node"]);
  });
});
