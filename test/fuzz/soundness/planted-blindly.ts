/** Bugs that were planted without knowledge of the fuzzers, in batches of ten. */

export const plantedBlindly = [
  {
    name: "time passes only while every timer is running in some member",
    edits: [
      [
        "src/language/ir/environment/ticks.ts",
        'return { kind: "logic", operator: "or", operands, type: bool, span };',
        'return { kind: "logic", operator: "and", operands, type: bool, span };',
      ],
    ],
  },
  {
    name: "`atOnce` of a crash is counted separately for each process type",
    edits: [
      [
        "src/language/ir/environment/fault-actions.ts",
        "...concurrencyLimit(context, plan, up, false),",
        '...concurrencyLimit(context, { ...plan, of: { kind: "process", kinds: [kind] } }, up, false),',
      ],
    ],
  },
  {
    name: "FIFO messages from one sender to different receivers share a queue",
    edits: [
      [
        "src/checker/engine/network/envelopes.ts",
        "const other = channelOfCode(plan,",
        "const other = channelOfCode({ ...plan, to: plan.from },",
      ],
    ],
  },
  {
    name: "strong fairness rejects a whole component if the condition is enabled anywhere in it",
    edits: [
      [
        "src/checker/search/liveness/fairness/fairness-checker.ts",
        "const left = members.filter(",
        "const left = members.slice(0, 0).filter(",
      ],
    ],
  },
  {
    name: "`□ (a until b)` does not require b to happen eventually",
    edits: [
      [
        "src/checker/search/liveness/formulas/formula.ts",
        "return disjunction([until(trueFormula, conjunction([right.left, right.right])), eventuallyAlways(right.right)]);",
        "return until(trueFormula, conjunction([right.left, right.right]));",
      ],
    ],
  },
  {
    name: "symmetry: members inside messages are not permuted",
    edits: [
      [
        "src/checker/engine/symmetry/images.ts",
        "const image = imageValue(routine, renaming, content);\n  return {",
        "const image = { before: [] as Code, value: content };\n  return {",
      ],
    ],
  },
  {
    name: "the refinement cache is keyed by the abstract source state only",
    edits: [
      ["src/checker/engine/refinement.ts", "hash(routine, before, 2 * wordCount)", "hash(routine, before, wordCount)"],
      [
        "src/checker/engine/refinement.ts",
        "sameCells(routine, slot, before, 2 * wordCount)",
        "sameCells(routine, slot, before, wordCount)",
      ],
    ],
  },
  {
    name: "a disabled action whose bound is false hides a deadlock",
    edits: [
      [
        "src/checker/engine/actions/instances.ts",
        "            late.map((formula) => jumpIf(i32.eqz(holds(formula, scope)), skip)),\n            bound ? when(i32.eqz(holds(bound, scope)), [visitor.cut(instance, scope), jump(skip)]) : [],",
        "            bound ? when(i32.eqz(holds(bound, scope)), [visitor.cut(instance, scope), jump(skip)]) : [],\n            late.map((formula) => jumpIf(i32.eqz(holds(formula, scope)), skip)),",
      ],
    ],
  },
  {
    name: "interpreter (initial states): exactly half of the members are a quorum",
    edits: [["src/checker/interpreter/expressions/builtins.ts", "> whole.size;", ">= whole.size;"]],
  },
  {
    name: "the lower bound of a difference is computed from both lower bounds",
    edits: [
      [
        "src/language/ir/expressions/operators.ts",
        "return integer(left.low - right.high, left.high - right.low);",
        "return integer(left.low - right.low, left.high - right.low);",
      ],
    ],
  },
  // The second batch.
  {
    name: "a drift uses one unit of its budget, however many processes miss the tick",
    edits: [
      [
        "src/language/ir/environment/ticks.ts",
        "countOf(late, span), span), span)]",
        "literalOf(1, span), span), span)]",
      ],
    ],
  },
  {
    name: "loop iterations that insert into a collection commute with those that remove from it",
    edits: [["src/language/ir/analysis/updates.ts", "{ kind: name }", '{ kind: "membership" }']],
  },
  {
    name: "fair delivery of a message applies to each receiver separately",
    edits: [
      [
        "src/language/ir/properties/fairness.ts",
        "isOneKind && !isDelivery ?",
        "isOneKind && !(isDelivery && target.grouped) ?",
      ],
    ],
  },
  {
    name: "all members get the same value if a field starts as any value of a type",
    edits: [
      [
        "src/checker/interpreter/initial.ts",
        "    for (const self of variable.process?.members ?? [undefined]) {\n      const value = initialValue(variable, new Scope(evaluator, branch, { self }), choices);",
        '    let value: Value | undefined;\n    for (const self of variable.process?.members ?? [undefined]) {\n      // A whole type is the same for every member.\n      if (value === undefined || variable.initial.value.kind !== "domain")\n        value = initialValue(variable, new Scope(evaluator, branch, { self }), choices);',
      ],
    ],
  },
  {
    name: "a remainder is bounded by the largest dividend, even if the dividend can be negative",
    edits: [
      ["src/checker/engine/values/arithmetic.ts", "int(0, a.low >= 0 ? Math.min", "int(0, a.high >= 0 ? Math.min"],
    ],
  },
  {
    name: "a message already in a set network competes for capacity under `overflow drop`",
    edits: [
      [
        "src/checker/engine/actions/sending.ts",
        "i32.add(local.get(left), needsSlot(item))",
        "i32.add(local.get(left), i32.const(1))",
      ],
    ],
  },
  {
    name: "the memo key of `sent` covers only the channels of the first sender",
    edits: [
      [
        "src/checker/engine/code/reads.ts",
        "bit < first + count;",
        "bit < first + count / this.#plan.shapes.space(message.from);",
      ],
    ],
  },
  {
    name: "a component in which two strong fairness conditions fail is rejected whole",
    edits: [
      [
        "src/checker/search/liveness/fairness/fairness-checker.ts",
        "const left = members.filter(",
        "if (this.#conditions.filter((_one, at) => has(failing, at)).length > 1) return rejected; const left = members.filter(",
      ],
    ],
  },
  {
    name: "`always (a until b)` fails only where neither side holds, not when b never happens",
    edits: [
      [
        "src/checker/search/liveness/formulas/formula.ts",
        "disjunction([until(trueFormula, conjunction([right.left, right.right])), eventuallyAlways(right.right)])",
        "until(trueFormula, conjunction([right.left, right.right]))",
      ],
    ],
  },
  {
    name: "strong fairness of the abstract model is satisfied by being disabled infinitely often",
    edits: [
      [
        "src/checker/driver/fairness/abstract-fairness.ts",
        '{ kind: "eventually", operand: { kind: "always", operand: disabled } }',
        '{ kind: "always", operand: { kind: "eventually", operand: disabled } }',
      ],
    ],
  },
  // The third batch.
  {
    name: "the `restart` fault runs `on restart` before volatile fields are reset",
    edits: [
      [
        "src/language/ir/environment/fault-actions.ts",
        "...resets(context, kind, parts.variables, span),\n            ...(parts.restarts.get(kind) ?? []),",
        "...(parts.restarts.get(kind) ?? []),\n            ...resets(context, kind, parts.variables, span),",
      ],
    ],
  },
  {
    name: "fairness to a group of actions of several process types applies to each type separately",
    edits: [["src/language/ir/properties/fairness.ts", "kinds.length === 1 || target.grouped", "kinds.length === 1"]],
  },
  {
    name: "a drift does not wait for urgent actions",
    edits: [["src/language/ir/environment/ticks.ts", "conditions: waits,", "conditions: [],"]],
  },
  {
    name: "only the first `initially` clause can reject an initial state",
    edits: [
      ["src/checker/interpreter/initial.ts", "of initially.entries())", "of initially.slice(0, 1).entries())"],
      ["src/checker/interpreter/initial.ts", "if (refusing < 0) return state;", "if (refusing !== 0) return state;"],
    ],
  },
  {
    name: "procedure arguments are passed by reference",
    edits: [
      [
        "src/checker/engine/actions/statements.ts",
        "return keep(routine, asParameter(",
        "return hold(routine, asParameter(",
      ],
    ],
  },
  {
    name: "an action whose send is cut by `overflow bound` is not enabled",
    edits: [["src/checker/engine/actions/enabled.ts", "cut: yes,", "cut: [],"]],
  },
  {
    name: "min and max of a small integer set ignore the lower bound of its range",
    edits: [["src/checker/engine/expressions/builtins.ts", "i32.add(ordinal, i32.const(item.low))", "ordinal"]],
  },
  {
    name: "in a disjunction of two `◇□` formulas, only the first can be satisfied",
    edits: [
      [
        "src/checker/search/liveness/formulas/cases.ts",
        "if (second || (again.length > 0 && mentionsSteps(first)))",
        "if (again.length > 0 && (second || mentionsSteps(first)))",
      ],
    ],
  },
  {
    name: "a goal counts as reachable wherever a bound cuts a path",
    edits: [
      [
        "src/checker/search/liveness/formulas/reach.ts",
        "this.formula(formula, false)), false)",
        "this.formula(formula, false)), true)",
      ],
    ],
  },
  {
    name: "timelocks are detected only in models with a temporal property",
    edits: [
      [
        "src/checker/driver/plan/needs-graph.ts",
        "properties.length > 0 || timelock !== undefined ||",
        "properties.length > 0 ||",
      ],
    ],
  },
  // The fourth batch.
  {
    name: "a restarted process keeps the volatile values that were computed at the crash",
    edits: [
      [
        "src/language/ir/environment/fault-actions.ts",
        "[set(true), ...resets(context, kind, parts.variables, span), ",
        "[set(true), ",
      ],
    ],
  },
  {
    name: "a crash also stops durable timers",
    edits: [
      [
        "src/language/ir/environment/fault-actions.ts",
        'variable.storage === "volatile")',
        '(variable.storage === "volatile" || variable.role === "timer"))',
      ],
    ],
  },
  {
    name: "`for each` with two parameters distinguishes only the values of the last one",
    edits: [["src/language/ir/properties/fairness.ts", "[...pattern.where, { local: locals", "[{ local: locals"]],
  },
  {
    name: "refinement checks only the first initial state against the abstract initial states",
    edits: [
      [
        "src/checker/interpreter/refinement.ts",
        "if (!old) return this.#startsAt(after.value.key);",
        "if (!old) return this.#initial ? { value: true } : this.#startsAt(after.value.key);",
      ],
    ],
  },
  {
    name: "actions with the same name share their compiled `enabled` code",
    edits: [["src/checker/engine/actions/enabled.ts", "action.id}`", "action.name}`"]],
  },
  {
    name: "removing a multi-cell item from a list clears only the first cell of the freed slot",
    edits: [["src/checker/engine/values/lists.ts", "offset: at.offset + 4 }, cells),", "offset: at.offset + 4 }, 1),"]],
  },
  {
    name: "symmetry: `eventually` distributes over `forall`, as `always` does",
    edits: [
      [
        "src/language/ir/analysis/tracked-members.ts",
        'formula.kind === (ofAll ? "always" : "eventually");',
        'formula.kind === "always" || formula.kind === "eventually";',
      ],
    ],
  },
  {
    name: "the witness of an `exists` over a temporal formula can be outside its domain",
    edits: [["src/language/ir/properties/temporal.ts", ": conjunction([inside, formula]);", ": formula;"]],
  },
  {
    name: "`eventually (a until b)` is simplified to `eventually a` instead of `eventually b`",
    edits: [
      [
        "src/checker/search/liveness/formulas/formula.ts",
        'if (right.kind === "release") return release(falseFormula, right.right);',
        'if (right.kind === "release") return release(falseFormula, right.left);',
      ],
    ],
  },
  {
    name: "a parameter of the same name overrides the refinement mapping",
    edits: [
      [
        "src/language/ir/properties/refinement.ts",
        "entry ? evaluateUnpinned(entry.value, this.#names) : own;",
        "own ?? (entry && evaluateUnpinned(entry.value, this.#names));",
      ],
    ],
  },
] as const;
