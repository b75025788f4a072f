/** Finds the variables whose values depend on the exact value of a parameter, as `done` does after `done := n >= Max`. */
import { cached } from "../../../base/support/index.ts";
import { type Action, allCodeIn, type Code, type CodeHolder, isUniformMap } from "../../../language/ir/index.ts";
import type { ModelSource } from "../witness/instance.ts";
import { variesWith } from "./dimensions.ts";

interface Influence {
  /** The names of the variables and locals that depend on the parameter, and `sent` if messages do. */
  readonly affected: ReadonlySet<string>;
  /** The variables that meet the parameter itself in a statement or in their initial value, such as `n`. */
  readonly operands: ReadonlySet<string>;
}

export const namesReadIn = (part: CodeHolder): readonly string[] =>
  allCodeIn(part).flatMap((code) =>
    code.kind === "read" ? code.variable.name : code.kind === "local" ? code.local.name : [],
  );

const namesWrittenIn = (part: CodeHolder, actions: readonly Action[]): readonly string[] =>
  allCodeIn(part).flatMap((code) => {
    if (code.kind === "assign") return code.place.root.variable.name;
    if (code.kind === "let" || code.kind === "setLocal") return code.local.name;
    if (code.kind !== "send" || actions.length === 0) return [];
    const handlers = actions.flatMap(({ receives, body }) => (receives ? body : []));
    return ["sent", ...namesWrittenIn(handlers, [])];
  });

/** What decides the effect of a statement. A `require` has no effect, and the domain of a `pick` only needs room. */
function inputsOf(code: Code): CodeHolder {
  if (code.kind === "assign") return code.value.kind === "mapOf" && isUniformMap(code.value) ? code.value.value : code;
  if (code.kind === "let" || code.kind === "setLocal" || code.kind === "send") return code;
  if (code.kind === "for") return [code.binders, code.where ?? []];
  if (code.kind === "pick") return code.where ?? [];
  if (code.kind === "call") return code.arguments;
  return "subject" in code ? code.subject : code.kind === "if" ? code.condition : [];
}

const known = new WeakMap<ModelSource, Map<string, Influence>>();

export const influenceOf = (source: ModelSource, name: string): Influence =>
  cached(
    cached(known, source, () => new Map()),
    name,
    () => {
      const { actions, variables, initially } = source.written;
      const ofStatements = actions.flatMap(({ body }) =>
        allCodeIn(body).map((code) => {
          // After `if n < Max { return }`, the rest of the action depends on the condition.
          const scope = allCodeIn(code).some(({ kind }) => kind === "leave") ? body : code;
          return { inputs: inputsOf(code), outputs: namesWrittenIn(scope, actions) };
        }),
      );
      const ofStart = variables.flatMap(({ name, initial: { mode, value } }) =>
        mode === "value" ? { inputs: value.kind === "mapOf" ? value.value : value, outputs: [name] } : [],
      );
      const flows = [
        ...ofStatements,
        ...ofStart,
        ...initially.map((one) => ({ inputs: one, outputs: namesReadIn(one) })),
      ];
      const direct = flows.filter(({ inputs }) => allCodeIn(inputs).some((code) => variesWith(source, code, { name })));
      const affected = new Set(direct.flatMap(({ outputs }) => outputs));
      const operands = new Set([...affected, ...direct.flatMap(({ inputs }) => namesReadIn(inputs))]);
      const readers = flows.map(({ inputs, outputs }) => ({ reads: namesReadIn(inputs), outputs }));
      // The iteration also visits the names that it adds.
      for (const one of affected)
        for (const { reads, outputs } of readers) if (reads.includes(one)) for (const to of outputs) affected.add(to);
      return { affected, operands };
    },
  );
