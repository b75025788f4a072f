/** Collects what a piece of code may read and write, including through definitions and procedures. */
import type { Expr, Message, StateRead, Stmt, Variable } from "../model/model.ts";
import { allCodeIn, type Code, type CodeHolder } from "../model/traversal.ts";

export interface Accesses {
  readonly reads: Set<Variable>;
  readonly writes: Set<Variable>;
  /** The variables that it may access for another owner than `self`, or read inside `old`. */
  readonly shared: Set<Variable>;
  /** The variables that it may write for another owner than `self`. */
  readonly writtenByOthers: Set<Variable>;
  /** The messages that `sent`, `inFlight`, `copies` or an inbox asks about. */
  readonly queried: Set<Message>;
  readonly sent: Set<Message>;
  /** The names of the record fields that it reads. */
  readonly fields: Set<string>;
  /** The expressions on which it may branch. */
  readonly conditions: Expr[];
  readonly loops: Extract<Stmt, { kind: "for" }>[];
  /** Whether it uses `enabled` or `urgent`, which run other actions. */
  runsActions: boolean;
}

const known = new WeakMap<object, Accesses>();

export function accessesOf(code: NonNullable<CodeHolder>): Accesses {
  const found = known.get(code) ?? collect(code);
  known.set(code, found);
  return found;
}

function collect(code: CodeHolder): Accesses {
  const found: Accesses = {
    reads: new Set(),
    writes: new Set(),
    shared: new Set(),
    writtenByOthers: new Set(),
    queried: new Set(),
    sent: new Set(),
    fields: new Set(),
    conditions: [],
    loops: [],
    runsActions: false,
  };
  const nodes = allCodeIn(code);
  for (const node of nodes) record(node, found);
  for (const node of allCodeIn(nodes.filter(readsElsewhere))) if (node.kind === "read") found.shared.add(node.variable);
  return found;
}

/** Whether `self` or the state differs within this node. */
const readsElsewhere = (node: Code): boolean =>
  node.kind === "old" || (node.kind === "apply" && (node.self?.kind ?? "self") !== "self");

function record(node: Code, found: Accesses): void {
  switch (node.kind) {
    case "read":
      found.reads.add(node.variable);
      if (node.owner?.kind !== "self") found.shared.add(node.variable);
      break;
    case "assign": {
      const { variable, owner } = node.place.root;
      found.writes.add(variable);
      if (owner?.kind === "self") break;
      found.shared.add(variable);
      found.writtenByOthers.add(variable);
      break;
    }
    case "sent":
      found.queried.add(node.message);
      if (node.before) found.queried.add(node.before.message);
      break;
    case "inbox":
      found.queried.add(node.message);
      break;
    case "enabled":
    case "urgent":
      found.runsActions = true;
      break;
    case "send":
      found.sent.add(node.message);
      break;
    case "field":
      found.fields.add(node.name);
      break;
    case "if":
    case "require":
      found.conditions.push(node.condition);
      break;
    case "let":
    case "letIn":
      found.conditions.push(node.value);
      break;
    case "match":
      found.conditions.push(node.subject);
      break;
    case "for":
      found.loops.push(node);
      break;
    case "setLocal":
    case "pick":
    case "discard":
    case "assert":
    case "call":
    case "leave":
      break;
    default:
      // The remaining expressions read the state only through their parts, which are visited too.
      node satisfies Exclude<Expr, StateRead>;
  }
}
