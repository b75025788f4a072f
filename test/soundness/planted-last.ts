/** The fifth ten of those in `planted-blindly.ts`. */
export const plantedLast = [
  {
    name: "a paused process still takes part in synchronous rounds",
    edits: [
      [
        "src/ir/code/actions.ts",
        "processConditions(names, kind, node.span).map((one) => one.condition);",
        'processConditions(names, kind, node.span).filter((one) => one.blocked !== "it is paused").map((one) => one.condition);',
      ],
    ],
  },
  {
    name: "time that nobody declared fair is strongly fair, not weakly",
    edits: [
      ["src/ir/properties/fairness.ts", '{ name: "tick", strength: "weak",', '{ name: "tick", strength: "strong",'],
    ],
  },
  {
    name: "a forged message that could be received hides a deadlock",
    edits: [["src/engine/compile.ts", "return living.has(action.kind) && !forged;", "return living.has(action.kind);"]],
  },
  {
    name: "the fingerprint of an orbit forgets the order of the messages in a fifo",
    edits: [
      [
        "src/engine/symmetry/parts.ts",
        'network.kind === "slots" && network.network.discipline !== "fifo"',
        'network.kind === "slots"',
      ],
    ],
  },
  {
    name: "a fair action of the abstract model is not owed where its bound cuts it",
    edits: [
      [
        "src/explore/liveness/abstract-engine.ts",
        "        for (const at of probe.label()?.fair ?? []) this.#known.at(-1)?.enabled.add(at);\n",
        "",
      ],
    ],
  },
  {
    name: "what a property said is remembered by the variables it names, even where it asks what is enabled",
    edits: [
      [
        "src/engine/remembered/properties.ts",
        "  if ([...reads.values()].some(({ everything }) => everything)) return code;\n",
        "",
      ],
    ],
  },
  {
    name: "an initial state outside the constraints is not checked",
    edits: [
      [
        "src/explore/compiled/search.ts",
        "      this.#findings.check(state, undefined, !known.has(key), 1, arrival);\n      const inside = this.#machine.inside(state);",
        '      const inside = this.#machine.inside(state);\n      if ("failure" in inside || inside.value) this.#findings.check(state, undefined, !known.has(key), 1, arrival);',
      ],
    ],
  },
  {
    name: "messages of several cells are sorted by their first cell only, so one bag of messages is several states",
    edits: [
      [
        "src/engine/network/changes.ts",
        "code = i32.or(i32.gtU(other, own), i32.and(i32.eq(other, own), code));",
        "code = i32.gtU(other, own);",
      ],
    ],
  },
  {
    name: "a temporal part nested inside what recurs or lasts is required to be true: the case in which it is false is forgotten",
    edits: [
      [
        "src/explore/liveness/formulas/formula.ts",
        "return disjunction([conjunction([first, given(yes)]), given(no)]);",
        "return conjunction([first, given(yes)]);",
      ],
    ],
  },
  {
    name: "in the interpreter, which computes initial states, a union of bags keeps the larger multiplicity in place of the sum",
    edits: [
      [
        "src/interpreter/expressions/operators.ts",
        "inLeft(item) + inRight(item)",
        "Math.max(inLeft(item), inRight(item))",
      ],
    ],
  },
] as const;
