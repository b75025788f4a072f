/** Finds the variables that a part of a model reads, following defines and procedure calls. */
import {
  blocksOf,
  type Define,
  type Expr,
  type Message,
  type Procedure,
  partsOf,
  type Stmt,
  type Variable,
} from "../../language/ir/index.ts";

/** Callbacks for `eachRead`. */
interface ReadVisitor {
  /** Called for each variable read. `own` is true if the variable belongs to the executing process. */
  read(variable: Variable, own: boolean): void;
  /**
   * Called for each expression that depends on more than variables: on sent messages, enabledness or urgency. `own`
   * is true if it asks only about messages that the executing process has sent.
   */
  peek(kind: "sent" | "enabled" | "urgent", message?: Message, own?: boolean): void;
}

/** Visits every read in an expression, a statement or a list of them. Assignment targets are not visited. */
export function eachRead(part: unknown, reader: ReadVisitor, seen: Set<object> = new Set()): void {
  if (Array.isArray(part)) {
    for (const item of part) eachRead(item, reader, seen);
    return;
  }
  if (typeof part !== "object" || part === null) return;
  if (isExpression(part)) {
    if (part.kind === "read") reader.read(part.variable, part.owner?.kind === "self");
    else if (part.kind === "sent") reader.peek(part.kind, part.message, part.from?.kind === "self");
    else if (part.kind === "enabled" || part.kind === "urgent") reader.peek(part.kind);
    if (part.kind === "apply") enter(part.define, part.self === undefined || part.self.kind === "self", reader, seen);
    for (const inner of partsOf(part)) eachRead(inner, reader, seen);
    return;
  }
  if ("procedure" in part) enter(part.procedure as Procedure, true, reader, seen);
  for (const [name, inner] of Object.entries(part)) if (!skipped.has(name)) eachRead(inner, reader, seen);
}

/** Statement fields that are not evaluated as part of the statement. */
const skipped = new Set(["type", "span", "local", "variable", "procedure", "message", "root"]);

const isExpression = (part: object): part is Expr => "kind" in part && "type" in part && "span" in part;

/** Visits the body of a define or procedure. If it is applied to another process, none of its reads count as own. */
function enter(code: Define | Procedure, own: boolean, reader: ReadVisitor, seen: Set<object>): void {
  if (own && seen.has(code)) return;
  if (own) seen.add(code);
  const inside: ReadVisitor = own
    ? reader
    : { read: (variable) => reader.read(variable, false), peek: (kind, message) => reader.peek(kind, message, false) };
  eachRead(code.body, inside, own ? seen : new Set());
}

/** Visits every statement in a list, including nested statements and the bodies of called procedures. */
export function eachStatement(statements: readonly Stmt[], visit: (statement: Stmt) => void): void {
  for (const statement of statements) {
    visit(statement);
    for (const inner of blocksOf(statement)) eachStatement(inner, visit);
  }
}

/** Returns the variables that a formula reads. */
export function variablesOf(part: unknown): ReadonlySet<Variable> {
  const found = new Set<Variable>();
  eachRead(part, { read: (variable) => found.add(variable), peek: () => {} });
  return found;
}

/** Whether a formula depends on sent messages, enabledness or urgency. */
export function readsBeyondVariables(part: unknown): boolean {
  let found = false;
  eachRead(part, {
    read: () => {},
    peek: () => {
      found = true;
    },
  });
  return found;
}
