/** Planted bugs that cause wrong verdicts, written as small source edits. The fuzzers must detect all of them. */
import { plantedBlindly } from "./planted-blindly.ts";
import { plantedLast } from "./planted-last.ts";
import { plantedInTypes } from "./planted-types.ts";

export interface Planted {
  readonly name: string;
  /** `before` must occur exactly once in the file, and is replaced by `after`. */
  readonly edits: readonly (readonly [file: string, before: string, after: string])[];
}

export const planted: readonly Planted[] = [
  {
    name: "loops over unordered members are tried only forwards and backwards",
    edits: [
      [
        "src/checker/interpreter/actions/commute.ts",
        'proof === "all" ? otherOrders(rows) : [rows.toReversed()]',
        "[rows.toReversed()]",
      ],
      ["src/checker/engine/actions/orders.ts", 'if (proof === "some") {', 'if (proof === "some" || proof === "all") {'],
    ],
  },
  {
    name: "finite prefixes do not refute temporal properties when steps are cut",
    edits: [
      [
        "src/checker/driver/search/temporal.ts",
        'if (found.kind !== "none" || !this.#isCut) return found;',
        "if (this.#isCut || !this.#isCut) return found;",
      ],
    ],
  },
  {
    name: "loss and duplication on a set network are silently accepted",
    edits: [
      ["src/language/ir/environment/environment.ts", "if (kept.length === 0) return;", "if (kept.length >= 0) return;"],
    ],
  },
  {
    name: "step invariants are checked on stuttering steps",
    edits: [
      [
        "src/checker/interpreter/create-machine.ts",
        'const isOfStep = property.kind === "step invariant" && old !== undefined;',
        "const isOfStep = false;",
      ],
      [
        "src/checker/engine/properties.ts",
        "when(i32.eqz(isStuttering), [first, call(callback, i32.const(position))]),",
        "[first, call(callback, i32.const(position))],",
      ],
      ["src/checker/engine/properties.ts", "after.words, isStuttering)", "after.words, i32.const(0))"],
    ],
  },
  {
    name: "in `a until taken(b)`, a need not hold in the state where b is taken",
    edits: [
      [
        "src/language/ir/properties/temporal.ts",
        "const then = whenStuttering === at ? at : ",
        "const then = whenStuttering !== undefined ? at : ",
      ],
    ],
  },
  {
    name: "a model without initial states satisfies every property",
    edits: [
      [
        "src/checker/interpreter/initial.ts",
        "return { states, failures: [rejections.failure()] };",
        "return { states, failures: [] };",
      ],
    ],
  },
  {
    name: "`fair` refers to the environment step even if the model has an action of that name",
    edits: [["src/language/ir/properties/fairness.ts", "const environment = action || ", "const environment = "]],
  },
  {
    name: "forged messages count for fairness",
    edits: [
      ["src/checker/interpreter/create-machine.ts", "!(honest && label.forged) &&", "(honest || !honest) &&"],
      ["src/language/ir/analysis/step-classes.ts", "own.filter(({ pattern }) => !pattern.honest)", "own"],
    ],
  },
  {
    name: "drift ignores its budget",
    edits: [
      [
        "src/language/ir/environment/ticks.ts",
        "plus(readOf(used, undefined, span), countOf(chosen, span), span),",
        "readOf(used, undefined, span),",
      ],
    ],
  },
  {
    name: "a crash leaves a process paused",
    edits: [
      [
        "src/language/ir/environment/fault-actions.ts",
        "set(false),\n      ...clearPaused(paused, kind, span),",
        "set(false),",
      ],
    ],
  },
  {
    name: "a restart does not run `on restart`",
    edits: [
      [
        "src/language/ir/environment/fault-actions.ts",
        "body: [set(true), ...resets(context, kind, parts.variables, span), ...(parts.restarts.get(kind) ?? [])]",
        "body: [set(true), ...resets(context, kind, parts.variables, span)]",
      ],
    ],
  },
  {
    name: "a partition also cuts off receivers that it does not cover",
    edits: [
      [
        "src/language/ir/expressions/partitions.ts",
        "operands: [together, free(sender), free(receiver)]",
        "operands: [together, free(sender)]",
      ],
    ],
  },
  {
    name: "`for each` is fair to the first value only",
    edits: [
      [
        "src/language/ir/properties/fairness.ts",
        "return values.map((value: Expr) => ({",
        "return values.slice(0, 1).map((value: Expr) => ({",
      ],
    ],
  },
  {
    name: "fairness to one member of a process counts for all members",
    edits: [
      [
        "src/language/ir/properties/fairness.ts",
        "patterns: actions.map((action) => ({ action, self, honest: true, where: [] })),",
        "patterns: actions.map((action) => ({ action, honest: true, where: [] })),",
      ],
    ],
  },
  {
    name: "a FIFO network appends duplicates at the end of the channel",
    edits: [
      [
        "src/checker/interpreter/states/network.ts",
        "? parcels.toSpliced(endOfEqual(parcels, position), 0, copy)",
        "? parcels.toSpliced(parcels.length, 0, copy)",
      ],
    ],
  },
  {
    name: "symmetry: per-member fairness conditions do not follow the permutation",
    edits: [["src/checker/search/liveness/fairness/threads.ts", "(images?.[at] ?? at)", "at"]],
  },
  {
    name: "symmetry: cycles that permute members are not recognized",
    edits: [["src/checker/search/liveness/fairness/threads.ts", "else if (names[slot] !== name)", "else if (false)"]],
  },
  {
    name: "symmetry: a step within an orbit counts as stuttering",
    edits: [["src/checker/search/liveness/graph/graph.ts", "!== state || (orbits?", "!== state || false && (orbits?"]],
  },
  {
    name: "symmetry: refinement sees the step to the orbit representative",
    edits: [["src/checker/search/liveness/refined-graph.ts", "(graph.orbits && abstract", "(graph.none && abstract"]],
  },
  {
    name: "symmetry: a sort that shares a value with a searched sort is only sorted",
    edits: [["src/checker/engine/symmetry/columns.ts", "this.#entangleSharedValues();", ""]],
  },
  {
    name: "symmetry: a sort is identified by its name",
    edits: [
      ["src/checker/engine/symmetry/members.ts", "=> sort.type === type)", "=> sort.name === type.name)"],
      ["src/checker/engine/symmetry/members.ts", "(sort.type === type ?", "(sort.name === type.name ?"],
    ],
  },
  {
    name: "fault queries in a theory do not see the model's faults",
    edits: [
      [
        "src/language/ir/expressions/environment-reads.ts",
        "{ usage }: Scope, fault: FaultKind)",
        "{ usage, names }: Scope, fault: FaultKind)",
      ],
      ["src/language/ir/expressions/environment-reads.ts", "  return hidden;", "  return names.hidden;"],
    ],
  },
  {
    name: "a parameter freezes the fault queries of the defines that it uses",
    edits: [["src/language/ir/lower.ts", "forgetFaultQueries(context, declared.names);", ""]],
  },
  {
    name: "an empty set of initial values rules out a crash",
    edits: [
      [
        "src/language/ir/environment/fault-actions.ts",
        "readsState(value) ? [hasInitialValue(variable), pick] : pick",
        "pick",
      ],
    ],
  },
  {
    name: "a cut step of any action hides a timelock",
    edits: [["src/checker/driver/search/temporal.ts", " || (!events.includes(timelock.urgent) && isCut(target))", ""]],
  },
  ...plantedBlindly,
  ...plantedLast,
  ...plantedInTypes,
];
