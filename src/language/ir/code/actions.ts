/**
 * Lowers a model's code to IR actions: one for each action, handler and task step, and a single one for all round
 * handlers.
 */
import type { Span } from "../../../base/source/index.ts";
import type { ActionDeclaration, HandlerDeclaration, TaskDeclaration } from "../../syntax/tree.ts";
import type { Declared } from "../declarations/declare.ts";
import { lastRoundOf } from "../environment/environment.ts";
import { processConditions } from "../environment/fault-actions.ts";
import { declaredContent, incarnationCheck } from "../environment/replies.ts";
import { bindAll, withPlainNames } from "../expressions/binders.ts";
import { Deduction } from "../expressions/deduction.ts";
import { condition, typed } from "../expressions/expected.ts";
import { receivedType } from "../expressions/messages.ts";
import { canCommunicate } from "../expressions/partitions.ts";
import { type ActionDraft, draft, literalOf, localOf, self } from "../model/builders.ts";
import type { Action, Expr, Message, RoundHandler, Stmt, Variable } from "../model/model.ts";
import { blocksOf } from "../model/parts.ts";
import { isTrackedReply } from "../model/replies.ts";
import { allCodeIn } from "../model/traversal.ts";
import { bool, integer, type ProcessKind } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import type { Names } from "../names/names.ts";
import { bindHidden, codeScope, declareLocal, type Scope } from "../names/scope.ts";
import type { Program } from "../program/program.ts";
import { setProgramCounter, wholeBody } from "./statements.ts";

interface CodeActions {
  readonly actions: readonly ActionDraft[];
  readonly rounds: readonly RoundHandler[];
  readonly restarts: ReadonlyMap<ProcessKind, readonly Stmt[]>;
  /** The message types that are sent anywhere in the code. */
  readonly sent: ReadonlySet<Message>;
}

export function codeActions(context: Context, declared: Declared, { storedOffsetOf }: Program): CodeActions {
  const { names } = declared;
  const actions: ActionDraft[] = [];
  const rounds: RoundHandler[] = [];
  const restarts = new Map<ProcessKind, Stmt[]>();
  const sent = new Set<Message>();
  const sends = (message: Message) => void sent.add(message);
  // Handlers that run in the same step keep their declaration order, which in a variant differs from their source
  // order.
  const sortKey = ({ node }: Declared["code"][number]) =>
    node.kind === "handler" && node.event.kind !== "message" ? 0 : (storedOffsetOf?.(node.span) ?? node.span.start);
  const inOrder = declared.code.toSorted((a, b) => sortKey(a) - sortKey(b));
  for (const { node, kind } of inOrder) {
    if (node.kind === "action") actions.push(lowerAction(context, names, node, kind, sends));
    else if (node.kind === "task") actions.push(...lowerTask(context, names, node, kind, sends));
    else if (node.kind === "handler") {
      if (!kind) {
        context.report("no-self", node.span, "a handler must be declared in a process", {
          hint: "move the handler into a process",
        });
        continue;
      }
      if (node.bound && node.event.kind !== "message")
        context.report("restart-guard", node.bound.span, `\`on ${node.event.kind}\` cannot have a bound`, {
          hint:
            node.event.kind === "round"
              ? "the network's `rounds K` limits the number of rounds"
              : "the fault's `total` limits the number of restarts",
        });
      if (node.event.kind === "message") actions.push(...lowerHandler(context, names, node, kind, sends));
      else if (node.event.kind === "round") rounds.push(lowerRound(context, names, node, kind, sends));
      else {
        const earlier = isolated(context, kind, restarts.get(kind) ?? [], node.span);
        restarts.set(kind, [...earlier, ...lowerRestart(context, names, node, kind, sends)]);
      }
    }
  }
  return { actions: [...actions, ...dropHandlers(context, names, actions)], rounds, restarts, sent };
}

type Sends = (message: Message) => void;

function lowerAction(
  context: Context,
  names: Names,
  node: ActionDeclaration,
  kind: ProcessKind | undefined,
  sends: Sends,
): ActionDraft {
  const { binders, inner } = bindAll(context, codeScope(names, kind), node.binders);
  const guard = node.guard && condition(context, inner, node.guard);
  const bound = node.bound && condition(context, inner, node.bound);
  const body = wholeBody(context, { sends }, inner, node.body);
  const conditions = kind ? processConditions(names, kind, node.span) : [];
  return draft(node.name.text, "action", node.span, {
    body,
    process: kind,
    parameters: withPlainNames(binders),
    guard,
    bound,
    conditions,
    urgent: node.urgent,
  });
}

function lowerTask(
  context: Context,
  names: Names,
  node: TaskDeclaration,
  kind: ProcessKind | undefined,
  sends: Sends,
): ActionDraft[] {
  const control = names.hidden.controls.get(kind as ProcessKind)?.find((variable) => variable.span === node.span);
  if (!kind || control?.type.kind !== "variant") {
    context.report("no-self", node.span, "a task must be declared in a process", {
      hint: "move the task into a process",
    });
    return [];
  }
  const { type } = control;
  const seen = new Set<string>();
  return node.steps.map((step, at) => {
    const scope: Scope = { ...codeScope(names, kind), otherSteps: node.steps.filter((other) => other !== step) };
    if (seen.has(step.name.text) || step.name.text === "done")
      context.report(
        "duplicate-name",
        step.name.span,
        `the step \`${step.name.text}\` ${step.name.text === "done" ? "is reserved for the end of a task" : "is declared twice"}`,
      );
    seen.add(step.name.text);
    const read: Expr = {
      kind: "read",
      variable: control,
      owner: { kind: "self", type: { kind: "process", kinds: [kind] }, span: step.span },
      type,
      span: step.span,
    };
    const isAtStep: Expr = { kind: "is", operand: read, caseIndex: at, type: bool, span: step.span };
    const guard = step.guard && condition(context, scope, step.guard);
    const bound = step.bound && condition(context, scope, step.bound);
    const body = wholeBody(context, { control, sends }, scope, step.body, [
      setProgramCounter(control, at + 1, scope, step.span),
    ]);
    const conditions = [
      ...processConditions(names, kind, step.span),
      { condition: isAtStep, blocked: `${node.name.text} is not at ${step.name.text}` },
    ];
    return draft(step.name.text, "step", step.span, { body, process: kind, guard, bound, conditions });
  });
}

/** Creates the scope of a handler, which binds `msg` and the sender's name. */
function handlerScope(
  context: Context,
  names: Names,
  node: HandlerDeclaration,
  kind: ProcessKind,
  message: Message,
): { scope: Scope; receives: NonNullable<Action["receives"]> } {
  const name = node.event.kind === "message" ? node.event.from : undefined;
  const sender = context.local(name?.text ?? "sender", message.from);
  const content = context.local("msg", receivedType(message));
  const scope: Scope = {
    ...bindHidden(codeScope(names, kind), "msg", declaredContent(context, message, content, node.span)),
    sender,
    content,
    received: message,
  };
  return { scope: name ? declareLocal(context, scope, name, sender) : scope, receives: { message, sender, content } };
}

function lowerHandler(
  context: Context,
  names: Names,
  node: HandlerDeclaration,
  kind: ProcessKind,
  sends: Sends,
): ActionDraft[] {
  if (node.event.kind !== "message") return [];
  const { text, span } = node.event.message;
  const message = names.messages.get(text);
  if (!message) {
    context.report("unknown-name", span, `unknown message \`${text}\``, {
      expected: [...names.messages.keys()].join(", "),
      hint: unknownEventHint(names, kind, text),
    });
    return [];
  }
  if (names.networks[message.network]?.discipline === "synchronous") {
    context.report(
      "inbox-outside-round",
      span,
      `${text} is sent on a synchronous network; read it with \`inbox(${text})\` in \`on round\``,
    );
  }
  if (!message.to.kinds.includes(kind)) {
    context.report("type-mismatch", span, `${text} is not sent to ${kind.name}`, {
      expected: message.to.kinds.map((one) => one.name).join(" or "),
    });
  }
  const { scope, receives } = handlerScope(context, names, node, kind, message);
  const guard = node.guard && condition(context, scope, node.guard);
  const bound = node.bound && condition(context, scope, node.bound);
  const attack = underAttack(context, names, receives);
  const senderKinds = honestSenders(names, message);
  const body = [...attack.body, ...wholeBody(context, { sends }, { ...scope, senderKinds }, node.body)];
  const conditions = [
    ...processConditions(names, kind, node.span),
    ...connected(names, receives, kind, node.span),
    ...incarnationCheck(names, kind, receives),
    ...attack.conditions,
  ];
  return [draft(`on ${text}`, "handler", node.span, { body, process: kind, receives, guard, bound, conditions })];
}

/** Says what to write for the handler of an event that is not a message. */
function unknownEventHint(names: Names, kind: ProcessKind, event: string): string | undefined {
  const isTimer = names.fieldOf(kind, event)?.role === "timer";
  if (isTimer || /^(?:timeout|timer|expired)$/.test(event)) {
    const timer = isTimer ? event : "t";
    return `a timer has no handler; write \`urgent action timeout when expired(${timer}) { stop ${timer}; … }\``;
  }
  if (event === "crash")
    return "no code runs at a crash, which resets the volatile fields; recover in `on restart { … }`";
  if (!/^(?:start(?:up)?|init(?:ial|ialize)?|boot)$/.test(event)) return undefined;
  return "no handler runs at the start, and the network starts empty. Send initial messages from an action with a flag: `action begin when not started { started := True; send … }`";
}

const honestSenders = ({ senders }: Names, message: Message): readonly ProcessKind[] =>
  message.from.kinds.filter((kind) => message.isNotice || senders.get(message.name)?.has(kind));

/**
 * For each caller and each reply that it handles, the handler that drops it if its request preceded a crash. A `network set`
 * needs none, since it keeps every message: such a step would stay enabled forever, and hide a deadlock.
 */
function dropHandlers(context: Context, names: Names, written: readonly ActionDraft[]): readonly ActionDraft[] {
  return [...names.hidden.incarnations].flatMap(([kind, { span }]) => {
    const handled = written.flatMap(({ process, receives }) => (process === kind && receives?.message) || []);
    const consumed = [...new Set(handled)].filter(({ network }) => names.networks[network]?.discipline !== "set");
    return consumed.filter(isTrackedReply).map((message) => {
      const [sender, content] = [context.local("sender", message.from), context.local("msg", receivedType(message))];
      const receives = { message, sender, content };
      const conditions = [
        ...processConditions(names, kind, span),
        ...connected(names, receives, kind, span),
        ...incarnationCheck(names, kind, receives, true),
      ];
      return draft(`drop ${message.name}`, "handler", span, { process: kind, receives, conditions, dropsReply: true });
    });
  });
}

/** Restricts a handler to the messages that the attacker can derive. These include all that were really sent. */
function underAttack(
  context: Context,
  { hidden: { attacker } }: Names,
  { message, content }: NonNullable<Action["receives"]>,
): Pick<Action, "conditions" | "body"> {
  if (!attacker?.messages.includes(message)) return { conditions: [], body: [] };
  const deduction = new Deduction(context, attacker.knowledge, attacker.span);
  const received = localOf(content, attacker.span);
  const blocked = "no process sent this message, and the attacker cannot derive it";
  return {
    conditions: deduction.isProtected(content.type) ? [{ condition: deduction.canDerive(received), blocked }] : [],
    body: deduction.claimFresh(received),
  };
}

/** The condition that no partition separates the sender from the receiver. */
function connected(
  names: Names,
  receives: NonNullable<Action["receives"]>,
  kind: ProcessKind,
  span: Span,
): Action["conditions"][number][] {
  const { side } = names.hidden;
  // Each end detects a reset locally, so its notice does not cross the partition.
  if (!side || receives.message.isNotice) return [];
  const condition = canCommunicate(side, localOf(receives.sender, span), self(kind, span), span);
  return [{ condition, blocked: "a partition separates the sender from the receiver" }];
}

/** Wraps `body` in a procedure if it has a `return`, which would otherwise also skip the code that follows. */
function isolated(context: Context, process: ProcessKind, body: readonly Stmt[], span: Span): readonly Stmt[] {
  const leaves = (one: Stmt): boolean =>
    one.kind === "leave" || (one.kind !== "call" && blocksOf(one).flat().some(leaves));
  if (!body.some(leaves)) return body;
  const procedure = { id: context.number(), name: "on restart", process, parameters: [], body, span };
  return [{ kind: "call", procedure, arguments: [], span }];
}

function lowerRestart(
  context: Context,
  names: Names,
  node: HandlerDeclaration,
  kind: ProcessKind,
  sends: Sends,
): Stmt[] {
  if (node.guard)
    context.report("restart-guard", node.guard.span, "`on restart` cannot have a guard, because it always runs", {
      hint: "use `if` in its body",
    });
  const body = wholeBody(context, { sends }, codeScope(names, kind), node.body);
  const warn = (span: Span, when: string, hint: string): void =>
    context.warn({ rule: "restart-guard", span, message: `no restart is checked in a state where ${when}`, hint });
  for (const code of allCodeIn(body))
    if (code.kind === "require" && !code.cuts)
      warn(code.span, "this is false", "use `if` for a conditional effect, or `pick … where` to restrict a choice");
  for (const { domain } of body.flatMap((one) => (one.kind === "pick" ? one.binders : [])))
    if (domain.kind === "read") warn(domain.span, "this is empty", "put the `pick` in an `if` that tests for that");
  return body;
}

function lowerRound(
  context: Context,
  names: Names,
  node: HandlerDeclaration,
  kind: ProcessKind,
  sends: Sends,
): RoundHandler {
  const network = names.networks.find((candidate) => candidate.discipline === "synchronous");
  if (!network) context.report("inbox-outside-round", node.span, "`on round` requires `network synchronous rounds K`");
  const reads = new Set<Message>();
  const scope: Scope = { ...codeScope(names, kind), inbox: reads };
  const last = lastRoundOf(names.networks);
  const index =
    node.event.kind === "round" && node.event.index
      ? typed(context, codeScope(names, kind), node.event.index, integer(0, last), "the round")
      : undefined;
  if (index?.type.kind === "int" && (index.type.low > last || index.type.high < 0))
    context.warn({
      rule: "no-effect",
      span: index.span,
      message: `this handler never runs, because the rounds are 0..${last}`,
      hint: "raise the network's `rounds`; if it is meant only for other settings, write `on round when round = …`",
    });
  const guard = node.guard && condition(context, scope, node.guard);
  const body = wholeBody(context, { sends }, scope, node.body);
  const conditions = processConditions(names, kind, node.span).map((one) => one.condition);
  return { process: kind, conditions, guard, index, reads: [...reads], body, span: node.span };
}

/**
 * The action that runs every process's round handlers and advances to the next round. It is disabled after the last
 * round.
 */
export function roundAction(names: Names, handlers: readonly RoundHandler[]): ActionDraft | undefined {
  const { round, over } = names.hidden;
  const network = names.networks.find((candidate) => candidate.discipline === "synchronous");
  if (!round || !over || !network) return undefined;
  const { span } = network;
  const read = (variable: Variable): Expr => ({ kind: "read", variable, type: variable.type, span });
  const assign = (variable: Variable, value: Expr): Stmt => ({
    kind: "assign",
    place: { root: { variable }, path: [], type: variable.type, span },
    value,
    span,
  });
  const last: Expr = {
    kind: "compare",
    operator: "=",
    left: read(round),
    right: literalOf(lastRoundOf(names.networks), span),
    type: bool,
    span,
  };
  const next: Expr = {
    kind: "arithmetic",
    operator: "+",
    left: read(round),
    right: literalOf(1, span),
    type: round.type,
    span,
  };
  const body: Stmt[] = [
    {
      kind: "if",
      condition: last,
      then: [assign(over, literalOf(true, span))],
      otherwise: [assign(round, next)],
      span,
    },
  ];
  const running: Expr = { kind: "not", operand: read(over), type: bool, span };
  return draft("round", "round", network.span, {
    body,
    rounds: handlers,
    conditions: [{ condition: running, blocked: "the last round has run" }],
  });
}
