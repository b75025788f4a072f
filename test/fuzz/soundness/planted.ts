/** Mistakes that give wrong verdicts, as small edits of the sources: what the search for wrong verdicts has to find. */
import { plantedBlindly } from "./planted-blindly.ts";
import { plantedLast } from "./planted-last.ts";

export interface Planted {
  readonly name: string;
  /** Each text is in its file once, and becomes the other one. */
  readonly edits: readonly (readonly [file: string, before: string, after: string])[];
}

export const planted: readonly Planted[] = [
  {
    name: "members without an order: there and back is all orders",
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
    name: "a beginning refutes nothing where steps are cut",
    edits: [
      [
        "src/checker/checker/temporal.ts",
        'if (found.kind !== "none" || !this.#isCut) return found;',
        "if (this.#isCut || !this.#isCut) return found;",
      ],
    ],
  },
  {
    name: "a set forgets what is lost",
    edits: [
      ["src/language/ir/environment/environment.ts", "if (kept.length === 0) return;", "if (kept.length >= 0) return;"],
    ],
  },
  {
    name: "a step that changes nothing breaks step invariants",
    edits: [
      [
        "src/checker/interpreter/create-machine.ts",
        'const isOfStep = property.kind === "step invariant" && old !== undefined;',
        "const isOfStep = false;",
      ],
      [
        "src/checker/engine/compile.ts",
        "when(i32.eqz(isSame(routine, plan, next, past)), call(callback, i32.const(position))),",
        "call(callback, i32.const(position + 0 * Number(isSame(routine, plan, next, past) === undefined))),",
      ],
      ["src/checker/engine/compile.ts", "i32.eqz(sameCells(stepping,", "i32.or(i32.const(1), sameCells(stepping,"],
    ],
  },
  {
    name: "what holds until a step is taken need not hold where it is taken",
    edits: [
      [
        "src/language/ir/properties/temporal.ts",
        "const then = whenStuttering === at ? at : ",
        "const then = whenStuttering !== undefined ? at : ",
      ],
    ],
  },
  {
    name: "of a model that starts nowhere, everything holds",
    edits: [
      [
        "src/checker/interpreter/initial.ts",
        "if (states.length === 0 && failures.length === 0) failures.push(rejections.failure());",
        "if (states.length < 0) failures.push(rejections.failure());",
      ],
    ],
  },
  {
    name: "what is fair is the environment's, whatever the model's own action is called",
    edits: [["src/language/ir/properties/fairness.ts", "const environment = action || ", "const environment = "]],
  },
  {
    name: "byzantine processes owe messages",
    edits: [
      ["src/checker/interpreter/create-machine.ts", "!(honest && label.forged) &&", "(honest || !honest) &&"],
      ["src/language/ir/analysis/step-classes.ts", "own.filter(({ pattern }) => !pattern.honest)", "own"],
    ],
  },
  {
    name: "drift is not counted",
    edits: [
      [
        "src/language/ir/environment/ticks.ts",
        'comparison("<=", plus(readOf(used, undefined, span), countOf(chosen, span), span), literalOf(total, span), span)',
        'comparison("<=", readOf(used, undefined, span), literalOf(total, span), span)',
      ],
    ],
  },
  {
    name: "a crash leaves a process paused",
    edits: [
      ["src/language/ir/environment/fault-actions.ts", "set(false), ...clearPaused(paused, kind, span),", "set(false),"],
    ],
  },
  {
    name: "a restart runs no code",
    edits: [
      [
        "src/language/ir/environment/fault-actions.ts",
        "body: [set(true), ...resets(context, kind, parts.variables, span), ...(parts.restarts.get(kind) ?? [])]",
        "body: [set(true), ...resets(context, kind, parts.variables, span)]",
      ],
    ],
  },
  {
    name: "a partition keeps out whom it does not concern",
    edits: [
      [
        "src/language/ir/code/actions.ts",
        "operands: [together, free(sender), free(receiver)]",
        "operands: [together, free(sender)]",
      ],
    ],
  },
  {
    name: "fair to one value is fair to each",
    edits: [
      [
        "src/language/ir/properties/fairness.ts",
        "return values.map((value: Expr) => ({",
        "return values.slice(0, 1).map((value: Expr) => ({",
      ],
    ],
  },
  {
    name: "fair to one process is fair to each",
    edits: [
      [
        "src/language/ir/properties/fairness.ts",
        "patterns: actions.map((action) => ({ action, self, honest: true, where: [] })),",
        "patterns: actions.map((action) => ({ action, honest: true, where: [] })),",
      ],
    ],
  },
  {
    name: "a fifo doubles messages at its end",
    edits: [
      [
        "src/checker/interpreter/states/network.ts",
        "? parcels.toSpliced(position, 0, item)",
        "? parcels.toSpliced(parcels.length, 0, item)",
      ],
    ],
  },
  {
    name: "among orbits, what is fair to one member stays with its place",
    edits: [["src/checker/explore/liveness/fairness/threads.ts", "(images?.[at] ?? at)", "at"]],
  },
  {
    name: "among orbits, no way round exchanges members",
    edits: [["src/checker/explore/liveness/fairness/threads.ts", "else if (names[slot] !== name)", "else if (false)"]],
  },
  {
    name: "among orbits, a step to the same one is a pause",
    edits: [["src/checker/explore/liveness/graph/graph.ts", "!== state || (orbits?", "!== state || false && (orbits?"]],
  },
  {
    name: "among orbits, a refinement sees the step to the representative",
    edits: [["src/checker/explore/liveness/refined-graph.ts", "(graph.orbits && abstract", "(graph.none && abstract"]],
  },
  ...plantedBlindly,
  ...plantedLast,
];
