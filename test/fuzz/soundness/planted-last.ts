/** The fifth and sixth batches of planted bugs; see `planted-blindly.ts`. */
export const plantedLast = [
  {
    name: "a paused process still takes part in synchronous rounds",
    edits: [
      [
        "src/language/ir/code/actions.ts",
        "processConditions(names, kind, node.span).map((one) => one.condition);",
        'processConditions(names, kind, node.span).filter((one) => one.blocked !== "it is paused").map((one) => one.condition);',
      ],
    ],
  },
  {
    name: "the default fairness of `tick` is strong instead of weak",
    edits: [
      [
        "src/language/ir/properties/fairness.ts",
        '{ name: "tick", strength: "weak",',
        '{ name: "tick", strength: "strong",',
      ],
    ],
  },
  {
    name: "a deliverable forged message hides a deadlock",
    edits: [
      [
        "src/checker/engine/compile.ts",
        "return progressKinds.has(action.kind) && !forged;",
        "return progressKinds.has(action.kind);",
      ],
    ],
  },
  {
    name: "symmetry: the orbit fingerprint ignores the order of FIFO messages",
    edits: [
      [
        "src/checker/engine/symmetry/envelope-sums.ts",
        "local.get(side.index), keys, local.get(position))",
        "local.get(side.index), keys, i32.const(0))",
      ],
    ],
  },
  {
    name: "a fair abstract action counts as disabled where its bound cuts it",
    edits: [
      [
        "src/checker/search/liveness/abstract-engine.ts",
        "        for (const at of probe.label()?.fair ?? []) this.#fairnessByImage.at(-1)?.enabled.add(at);\n",
        "",
      ],
    ],
  },
  {
    name: "a property that uses `enabled` is memoized by the variables that it names",
    edits: [["src/checker/engine/memo/properties.ts", " || recorded.some(({ everything }) => everything)", ""]],
  },
  {
    name: "an initial state outside the constraints is not checked",
    edits: [
      [
        "src/checker/search/compiled/initial-states.ts",
        "    findings.check(state, undefined, ordinal < interpreted || findings.hasOpenClaim, 1, arrival);",
        '    if ("failure" in inside || inside.value) findings.check(state, undefined, ordinal < interpreted || findings.hasOpenClaim, 1, arrival);',
      ],
    ],
  },
  {
    name: "multi-cell messages are sorted by their first cell only, so equal bags are distinct states",
    edits: [
      [
        "src/checker/engine/network/changes.ts",
        "code = i32.or(i32.gtU(other, own), i32.and(i32.eq(other, own), code));",
        "code = i32.gtU(other, own);",
      ],
    ],
  },
  {
    name: "the case split on a temporal subformula inside `□◇` or `◇□` omits the false case",
    edits: [
      [
        "src/checker/search/liveness/formulas/formula.ts",
        "return disjunction([conjunction([first, given(trueFormula)]), given(falseFormula)]);",
        "return conjunction([first, given(trueFormula)]);",
      ],
    ],
  },
  {
    name: "interpreter (initial states): bag union takes the larger multiplicity instead of the sum",
    edits: [
      [
        "src/checker/interpreter/expressions/operators.ts",
        "inLeft(item) + inRight(item)",
        "Math.max(inLeft(item), inRight(item))",
      ],
    ],
  },
  {
    name: "FIFO `capacity N each` is counted per message type instead of per channel",
    edits: [
      [
        "src/checker/engine/network/changes.ts",
        'discipline === "fifo" ? [plan.from, plan.to] : [plan.tag, plan.from, plan.to]',
        "[plan.tag, plan.from, plan.to]",
      ],
    ],
  },
  {
    name: "a round handler's guard sees changes made by earlier handlers of the same round",
    edits: [
      [
        "src/checker/engine/actions/rounds.ts",
        "holds(guard, { ...past, past: past.state, inboxes })",
        "holds(guard, { ...scope, inboxes })",
      ],
    ],
  },
  {
    name: "a loop's `where` is evaluated at each iteration instead of before the first",
    edits: [
      ["src/checker/engine/actions/statements.ts", "if (!where && binders.every(", "if (binders.every("],
      [
        "src/checker/engine/actions/statements.ts",
        "eachAssignment(binders, undefined, scope,",
        "eachAssignment(binders, where, scope,",
      ],
    ],
  },
  {
    name: "the timers of a paused process stop",
    edits: [
      [
        "src/language/ir/environment/ticks.ts",
        "body: countDown(context, timers, undefined, span),",
        "body: countDown(context, timers, undefined, span, parts.variables),",
      ],
      [
        "src/language/ir/environment/ticks.ts",
        "except: Expr | undefined, span: Span): Stmt[] {",
        "except: Expr | undefined, span: Span, all: readonly Variable[] = []): Stmt[] {",
      ],
      [
        "src/language/ir/environment/ticks.ts",
        'return [{ kind: "for", binders: [{ local, domain: domainOf(of, span) }], where, body,',
        'const paused = all.find(({ role, process }) => role === "paused" && process === timer.process);\n    const awake = paused && negation(readOf(paused, owner, span), span);\n    return [{ kind: "for", binders: [{ local, domain: domainOf(of, span) }], where: where ?? awake, body,',
      ],
    ],
  },
  {
    name: "fairness to a whole process also covers its restart and resume steps",
    edits: [
      [
        "src/language/ir/properties/fairness.ts",
        "candidate.process === kind && userActionKinds.has(candidate.kind)",
        "candidate.process === kind && canBeFair(candidate)",
      ],
    ],
  },
  {
    name: "symmetry: disjuncts about different members count as separate clauses, so too few members are tracked",
    edits: [
      [
        "src/language/ir/analysis/tracked-members.ts",
        "more.map((other) => clauseOf([...one, ...other]))",
        "more.flatMap((other) => [one, other])",
      ],
    ],
  },
  {
    name: "a step of one fair abstract action counts for all that are fair and enabled",
    edits: [
      [
        "src/checker/search/liveness/abstract-engine.ts",
        "return [...(this.#fairnessByImage[before]!.taken.get(after) ?? [])];",
        "return this.#fairnessByImage[before]!.taken.has(after) ? this.enabled(before) : [];",
      ],
    ],
  },
  {
    name: "in `□◇a ∨ ◇□b`, stuttering in a state where a holds does not satisfy a",
    edits: [
      [
        "src/checker/search/liveness/fairness/fairness-checker.ts",
        "      for (const at of this.again(valuation, events)) add(this.#taken, at);\n",
        "",
      ],
      [
        "src/checker/search/liveness/fairness/fairness-checker.ts",
        "      count += staying;\n",
        "      count += staying;\n      if (staying > 0 && graph.changes(state, step))\n        for (const at of this.again(valuation, events)) add(this.#taken, at);\n",
      ],
    ],
  },
  {
    name: "interpreter (initial states): `sum` counts equal terms once",
    edits: [
      [
        "src/checker/interpreter/expressions/bind.ts",
        "sumOf(summands, expr, scope)",
        "sumOf([...new Set(summands)], expr, scope)",
      ],
    ],
  },
  {
    name: "a handshake receiver's guard is evaluated in the state before the sender's code ran",
    edits: [
      [
        "src/checker/engine/actions/handshake.ts",
        "holds(formula, scope)",
        "holds(formula, { ...scope, state: scope.past, changes: false })",
      ],
    ],
  },
] as const;
