/** Recognizes the operations of an object that act like the read and the write of a register. */
import { allCodeIn, type Expr, type TypedOperation, type Variable } from "../../language/ir/index.ts";

/** Whether `read` returns a stored value, and `write` replaces all of that by one computed from its arguments alone. */
export function overwrites(write: TypedOperation, read: TypedOperation): boolean {
  const isFromArguments = (value: Expr): boolean =>
    allCodeIn(value).every((code) =>
      code.kind === "local" ? write.parameters.some(({ id }) => id === code.local.id) : code.kind !== "read",
    );
  const results = assignmentsTo(read.result, read).map(({ value }) => storedPart(value));
  return (
    results.length > 0 &&
    results.every((part) => {
      if (!part) return false;
      const all = assignmentsTo(part.variable, write);
      return (
        all.length > 0 && all.every(({ place, value }) => place.path.length <= part.depth && isFromArguments(value))
      );
    })
  );
}

const assignmentsTo = (variable: Variable | undefined, { body }: TypedOperation) =>
  allCodeIn(body).flatMap((code) => (code.kind === "assign" && code.place.root.variable === variable ? code : []));

function storedPart(expr: Expr, depth = 0): { readonly variable: Variable; readonly depth: number } | undefined {
  if (expr.kind === "checked") return storedPart(expr.operand, depth);
  if (expr.kind === "field") return storedPart(expr.record, depth + 1);
  if (expr.kind === "index") return storedPart(expr.collection, depth + 1);
  return expr.kind === "read" ? { variable: expr.variable, depth } : undefined;
}
