/** The fifth and the sixth ten of those in `planted-blindly.ts`. */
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
    name: "time that nobody declared fair is strongly fair, not weakly",
    edits: [
      [
        "src/language/ir/properties/fairness.ts",
        '{ name: "tick", strength: "weak",',
        '{ name: "tick", strength: "strong",',
      ],
    ],
  },
  {
    name: "a forged message that could be received hides a deadlock",
    edits: [
      [
        "src/checker/engine/compile.ts",
        "return progressKinds.has(action.kind) && !forged;",
        "return progressKinds.has(action.kind);",
      ],
    ],
  },
  {
    name: "the fingerprint of an orbit forgets the order of the messages in a fifo",
    edits: [
      [
        "src/checker/engine/symmetry/parts.ts",
        'network.kind === "slots" && network.network.discipline !== "fifo"',
        'network.kind === "slots"',
      ],
    ],
  },
  {
    name: "a fair action of the abstract model is not owed where its bound cuts it",
    edits: [
      [
        "src/checker/explore/liveness/abstract-engine.ts",
        "        for (const at of probe.label()?.fair ?? []) this.#fairnessByImage.at(-1)?.enabled.add(at);\n",
        "",
      ],
    ],
  },
  {
    name: "what a property said is remembered by the variables it names, even where it asks what is enabled",
    edits: [
      [
        "src/checker/engine/memo/properties.ts",
        "  if ([...reads.values()].some(({ everything }) => everything)) return code;\n",
        "",
      ],
    ],
  },
  {
    name: "an initial state outside the constraints is not checked",
    edits: [
      [
        "src/checker/explore/compiled/search.ts",
        "      this.#findings.check(state, undefined, !initialKeys.has(key), 1, arrival);\n      const inside = this.#machine.inside(state);",
        '      const inside = this.#machine.inside(state);\n      if ("failure" in inside || inside.value) this.#findings.check(state, undefined, !initialKeys.has(key), 1, arrival);',
      ],
    ],
  },
  {
    name: "messages of several cells are sorted by their first cell only, so one bag of messages is several states",
    edits: [
      [
        "src/checker/engine/network/changes.ts",
        "code = i32.or(i32.gtU(other, own), i32.and(i32.eq(other, own), code));",
        "code = i32.gtU(other, own);",
      ],
    ],
  },
  {
    name: "a temporal part nested inside what recurs or lasts is required to be true: the case in which it is false is forgotten",
    edits: [
      [
        "src/checker/explore/liveness/formulas/formula.ts",
        "return disjunction([conjunction([first, given(trueFormula)]), given(falseFormula)]);",
        "return conjunction([first, given(trueFormula)]);",
      ],
    ],
  },
  {
    name: "in the interpreter, which computes initial states, a union of bags keeps the larger multiplicity in place of the sum",
    edits: [
      [
        "src/checker/interpreter/expressions/operators.ts",
        "inLeft(item) + inRight(item)",
        "Math.max(inLeft(item), inRight(item))",
      ],
    ],
  },
  {
    name: "on a fifo, `capacity N each` is counted for each kind of message, not for the whole channel",
    edits: [
      [
        "src/checker/engine/network/changes.ts",
        'network.discipline === "fifo" ? [plan.from, plan.to] : [plan.tag, plan.from, plan.to]',
        "[plan.tag, plan.from, plan.to]",
      ],
    ],
  },
  {
    name: "the guard of a round's handler sees what earlier handlers of the same round have changed",
    edits: [
      [
        "src/checker/engine/actions/rounds.ts",
        "holds(guard, { ...past, past: past.state, inboxes })",
        "holds(guard, { ...scope, inboxes })",
      ],
    ],
  },
  {
    name: "the `where` of a loop is asked of each item when its turn comes, not of all before the first",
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
    name: "the timers of a process stand still while it is paused",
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
    name: "fairness to a whole process also owes its restart and its resumption",
    edits: [
      [
        "src/language/ir/properties/fairness.ts",
        "candidate.process === kind && userActionKinds.has(candidate.kind)",
        "candidate.process === kind && canBeFair(candidate)",
      ],
    ],
  },
  {
    name: "among orbits, alternatives about different members count as clauses of their own, so too few members are followed",
    edits: [
      [
        "src/language/ir/analysis/tracked-members.ts",
        "more.map((other) => clauseOf([...one, ...other]))",
        "more.flatMap((other) => [one, other])",
      ],
    ],
  },
  {
    name: "a step of one fair action of the abstract model counts for all that are fair and enabled there",
    edits: [
      [
        "src/checker/explore/liveness/abstract-engine.ts",
        "return [...(this.#fairnessByImage[before]!.taken.get(after) ?? [])];",
        "return this.#fairnessByImage[before]!.taken.has(after) ? this.enabled(before) : [];",
      ],
    ],
  },
  {
    name: "of `a recurs or b lasts`, a is met only by steps that change something, not by staying where it is true",
    edits: [
      [
        "src/checker/explore/liveness/fairness/fairness-checker.ts",
        "      for (const at of this.again(valuation, events)) add(this.#taken, at);\n",
        "",
      ],
      [
        "src/checker/explore/liveness/fairness/fairness-checker.ts",
        "      count += staying;\n",
        "      count += staying;\n      if (staying > 0 && graph.changes(state, step))\n        for (const at of this.again(valuation, events)) add(this.#taken, at);\n",
      ],
    ],
  },
  {
    name: "in the interpreter, which computes initial states, a sum over assignments counts equal summands once",
    edits: [
      [
        "src/checker/interpreter/expressions/bind.ts",
        "sumOf(summands, expr, scope)",
        "sumOf([...new Set(summands)], expr, scope)",
      ],
    ],
  },
  {
    name: "the guard of who takes a handshake is asked in the state before the sender's code ran",
    edits: [
      [
        "src/checker/engine/actions/handshake.ts",
        "holds(formula, scope)",
        "holds(formula, { ...scope, state: scope.past, changes: false })",
      ],
    ],
  },
] as const;
