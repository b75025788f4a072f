/** Finds the variables that a part of a model reads, following defines and procedure calls. */
import {
  type Code,
  type CodeHolder,
  calledBodyOf,
  childrenOf,
  codeOf,
  type Message,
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

/** Visits every read in the code. An assignment reads its owner and its indices, but not the variable that it assigns. */
export function eachRead(holder: CodeHolder, reader: ReadVisitor): void {
  const [visitedOwn, visitedOther] = [new Set<Code>(), new Set<Code>()];
  /** `isOwn` is false within a define that is applied to another process, where `self` is that process. */
  const visit = (code: Code, isOwn: boolean): void => {
    const visited = isOwn ? visitedOwn : visitedOther;
    if (visited.has(code)) return;
    visited.add(code);
    if (code.kind === "read") reader.read(code.variable, isOwn && code.owner?.kind === "self");
    else if (code.kind === "sent") {
      const own = isOwn && code.from?.kind === "self";
      reader.peek(code.kind, code.message, own);
      if (code.before) reader.peek(code.kind, code.before.message, own);
    } else if (code.kind === "enabled" || code.kind === "urgent") reader.peek(code.kind);
    const keepsSelf = code.kind !== "apply" || code.self === undefined || code.self.kind === "self";
    for (const part of calledBodyOf(code)) visit(part, isOwn && keepsSelf);
    for (const part of childrenOf(code)) visit(part, isOwn);
  };
  for (const code of codeOf(holder)) visit(code, true);
}

/** Returns the variables that a formula reads. */
export function variablesOf(part: CodeHolder): ReadonlySet<Variable> {
  const found = new Set<Variable>();
  eachRead(part, { read: (variable) => found.add(variable), peek: () => {} });
  return found;
}

/** Whether a formula depends on sent messages, enabledness or urgency. */
export function readsBeyondVariables(part: CodeHolder): boolean {
  let found = false;
  eachRead(part, {
    read: () => {},
    peek: () => {
      found = true;
    },
  });
  return found;
}
