/** Mistakes that were planted by somebody who did not know what is searched for, and how: ten at a time. */

export const plantedBlindly = [
  {
    name: "time passes only while each kind of timer runs somewhere",
    edits: [
      [
        "src/language/ir/environment/ticks.ts",
        'return { kind: "logic", operator: "or", operands, type: bool, span };',
        'return { kind: "logic", operator: "and", operands, type: bool, span };',
      ],
    ],
  },
  {
    name: "`atOnce` of a crash is counted for each kind of process by itself",
    edits: [
      [
        "src/language/ir/environment/fault-actions.ts",
        "...concurrencyLimit(context, plan, up, false),",
        '...concurrencyLimit(context, { ...plan, of: { kind: "process", kinds: [kind] } }, up, false),',
      ],
    ],
  },
  {
    name: "on a fifo, what one process sends to different receivers waits in one queue",
    edits: [
      [
        "src/checker/engine/actions/instances.ts",
        "    const shift = i32.const(Math.min(plan.from.shift, plan.to.shift));\n    const other =",
        "    const shift = i32.const(Math.max(plan.from.shift, plan.to.shift));\n    const other =",
      ],
    ],
  },
  {
    name: "strong fairness gives up a whole component where the condition is enabled somewhere",
    edits: [
      [
        "src/checker/explore/liveness/fairness/fairness-checker.ts",
        "const left = members.filter(",
        "const left = members.slice(0, 0).filter(",
      ],
    ],
  },
  {
    name: "□ (a until b) no longer asks that b comes at last",
    edits: [
      [
        "src/checker/explore/liveness/formulas/formula.ts",
        "return disjunction([until(trueFormula, conjunction([right.left, right.right])), eventuallyAlways(right.right)]);",
        "return until(trueFormula, conjunction([right.left, right.right]));",
      ],
    ],
  },
  {
    name: "members inside of messages keep their names when symmetry renames the others",
    edits: [
      [
        "src/checker/engine/symmetry/images.ts",
        "const image = imageValue(routine, renaming, content);\n  return {",
        "const image = { before: [] as Code, value: content };\n  return {",
      ],
    ],
  },
  {
    name: "what a refinement may do next is remembered by the abstract state before the step only",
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
    name: "half of the members are a quorum, too, where a model starts",
    edits: [
      [
        "src/checker/interpreter/expressions/builtins.ts",
        "return 2 * (first as ImmutableSet<Value>).size > (second as ImmutableSet<Value>).size;",
        "return 2 * (first as ImmutableSet<Value>).size >= (second as ImmutableSet<Value>).size;",
      ],
    ],
  },
  {
    name: "the least difference of two ranges is thought to be that of their least values",
    edits: [
      [
        "src/language/ir/expressions/operators.ts",
        "return integer(left.low - right.high, left.high - right.low);",
        "return integer(left.low - right.low, left.high - right.low);",
      ],
    ],
  },
  // The second ten.
  {
    name: "a drift uses up one of its budget, however many processes miss the tick",
    edits: [
      [
        "src/language/ir/environment/ticks.ts",
        "countOf(late, span), span), span)]",
        "literalOf(1, span), span), span)]",
      ],
    ],
  },
  {
    name: "rows of a loop that insert into a collection commute with rows that remove from it",
    edits: [
      [
        "src/language/ir/analysis/independence.ts",
        "{ what: stored.name, operands: [item] }",
        '{ what: "membership", operands: [item] }',
      ],
    ],
  },
  {
    name: "fairness of the delivery of a message is owed to each receiver separately",
    edits: [
      [
        "src/language/ir/properties/fairness.ts",
        "isOneKind && !isDelivery ?",
        "isOneKind && !(isDelivery && target.grouped) ?",
      ],
    ],
  },
  {
    name: "all members of a process start with the same value where a field starts as any value of a type",
    edits: [
      [
        "src/checker/interpreter/initial.ts",
        "    for (const self of variable.process?.members ?? [undefined]) {\n      const value = initialValue(variable, new Scope(evaluator, branch, { self }), choices);",
        '    let value: Value | undefined;\n    for (const self of variable.process?.members ?? [undefined]) {\n      // A whole type is the same for every member.\n      if (value === undefined || variable.initial.value.kind !== "domain")\n        value = initialValue(variable, new Scope(evaluator, branch, { self }), choices);',
      ],
    ],
  },
  {
    name: "a remainder is never larger than the largest dividend, even where the dividend may be negative",
    edits: [
      ["src/checker/engine/values/arithmetic.ts", "int(0, a.low >= 0 ? Math.min", "int(0, a.high >= 0 ? Math.min"],
    ],
  },
  {
    name: "a message that is in a set network already competes for room when a send overflows and drops",
    edits: [
      [
        "src/checker/engine/actions/sending.ts",
        "i32.add(local.get(left), needsSlot(item))",
        "i32.add(local.get(left), i32.const(1))",
      ],
    ],
  },
  {
    name: "whether a message was sent depends on the channels of its first sender only, so a remembered answer stays good when another one sends",
    edits: [
      [
        "src/checker/engine/code/reads.ts",
        "shapes.space(message.from) * shapes.space(message.to)",
        "shapes.space(message.to)",
      ],
    ],
  },
  {
    name: "a fair behaviour cannot stay in any part of a component in which two conditions of strong fairness fail",
    edits: [
      [
        "src/checker/explore/liveness/fairness/fairness-checker.ts",
        "const left = members.filter(",
        "if (this.#conditions.filter((_one, at) => has(failing, at)).length > 1) return rejected; const left = members.filter(",
      ],
    ],
  },
  {
    name: "`always (a until b)` fails only where neither side holds, not by b staying away for ever",
    edits: [
      [
        "src/checker/explore/liveness/formulas/formula.ts",
        "disjunction([until(trueFormula, conjunction([right.left, right.right])), eventuallyAlways(right.right)])",
        "until(trueFormula, conjunction([right.left, right.right]))",
      ],
    ],
  },
  {
    name: "what is strongly fair in the abstract model is met by being disabled again and again",
    edits: [
      [
        "src/checker/checker/abstract-fairness.ts",
        '{ kind: "eventually", operand: { kind: "always", operand: disabled } }',
        '{ kind: "always", operand: { kind: "eventually", operand: disabled } }',
      ],
    ],
  },
  // The third ten.
  {
    name: "a restart that is a fault of its own runs `on restart` before the volatile fields start anew",
    edits: [
      [
        "src/language/ir/environment/fault-actions.ts",
        "...resets(context, kind, parts.variables, span),\n            ...(parts.restarts.get(kind) ?? []),",
        "...(parts.restarts.get(kind) ?? []),\n            ...resets(context, kind, parts.variables, span),",
      ],
    ],
  },
  {
    name: "fairness to a group of actions of several kinds of processes is owed to each kind by itself",
    edits: [["src/language/ir/properties/fairness.ts", "kinds.length === 1 || target.grouped", "kinds.length === 1"]],
  },
  {
    name: "a drift need not wait for urgent actions",
    edits: [["src/language/ir/environment/ticks.ts", "conditions: waits,", "conditions: [],"]],
  },
  {
    name: "only the first `initially` clause can refuse an initial state",
    edits: [
      [
        "src/checker/interpreter/initial.ts",
        "if (!formula) return state;",
        "if (!formula || refusing > 0) return state;",
      ],
    ],
  },
  {
    name: "an argument of a procedure follows later changes of the variable that was passed",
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
    name: "the least and the greatest item of a small set of integers are counted from zero, wherever their range begins",
    edits: [["src/checker/engine/expressions/builtins.ts", "i32.add(ordinal, i32.const(item.low))", "ordinal"]],
  },
  {
    name: "of two alternatives that something lasts for ever, only the first can come true",
    edits: [
      [
        "src/checker/explore/liveness/formulas/cases.ts",
        "if (second || (again.length > 0 && mentionsSteps(first)))",
        "if (again.length > 0 && (second || mentionsSteps(first)))",
      ],
    ],
  },
  {
    name: "a goal is within reach wherever a bound cuts a way on",
    edits: [
      [
        "src/checker/explore/liveness/formulas/reach.ts",
        "this.formula(formula, false)), false)",
        "this.formula(formula, false)), true)",
      ],
    ],
  },
  {
    name: "time can stand still only in a model that has a property of behaviours",
    edits: [
      [
        "src/checker/checker/needs-graph.ts",
        "properties.length > 0 || timelock !== undefined ||",
        "properties.length > 0 ||",
      ],
    ],
  },
  // The fourth ten.
  {
    name: "a process that comes back keeps the volatile values that were computed when it crashed",
    edits: [
      [
        "src/language/ir/environment/fault-actions.ts",
        "[set(true), ...resets(context, kind, parts.variables, span), ",
        "[set(true), ",
      ],
    ],
  },
  {
    name: "a crash stops durable timers, too",
    edits: [
      [
        "src/language/ir/environment/fault-actions.ts",
        'variable.storage === "volatile")',
        '(variable.storage === "volatile" || variable.role === "timer"))',
      ],
    ],
  },
  {
    name: "fairness for each of two parameters tells only the values of the last one apart",
    edits: [["src/language/ir/properties/fairness.ts", "[...pattern.where, { local: locals", "[{ local: locals"]],
  },
  {
    name: "of several initial states, only the first has to be one at which the abstract model starts",
    edits: [
      [
        "src/checker/interpreter/refinement.ts",
        "if (!old) return this.#startsAt(after.value.key);",
        "if (!old) return this.#initial ? { value: true } : this.#startsAt(after.value.key);",
      ],
    ],
  },
  {
    name: "actions of the same name share the compiled code that says whether they are enabled",
    edits: [["src/checker/engine/actions/enabled.ts", "action.id}`", "action.name}`"]],
  },
  {
    name: "taking an item of several cells out of a list clears only the first cell of the place that is freed",
    edits: [["src/checker/engine/values/lists.ts", "offset: at.offset + 4 }, cells),", "offset: at.offset + 4 }, 1),"]],
  },
  {
    name: "among orbits, eventually is thought to distribute over what is said of all members, as always does",
    edits: [
      [
        "src/language/ir/analysis/tracked-members.ts",
        'formula.kind === (ofAll ? "always" : "eventually");',
        'formula.kind === "always" || formula.kind === "eventually";',
      ],
    ],
  },
  {
    name: "a witness of an exists over a temporal formula may also be a value outside of its set",
    edits: [["src/language/ir/properties/temporal.ts", ": conjunction([inside, formula]);", ": formula;"]],
  },
  {
    name: "`eventually (a until b)` is taken for `eventually a` in place of `eventually b`",
    edits: [
      [
        "src/checker/explore/liveness/formulas/formula.ts",
        'if (right.kind === "release") return release(falseFormula, right.right);',
        'if (right.kind === "release") return release(falseFormula, right.left);',
      ],
    ],
  },
  {
    name: "a parameter of the same name wins over what the mapping of a refinement says",
    edits: [
      [
        "src/language/ir/properties/refinement.ts",
        "entry ? evaluateConstant(entry.value, this.#names) : own;",
        "own ?? (entry && evaluateConstant(entry.value, this.#names));",
      ],
    ],
  },
] as const;
