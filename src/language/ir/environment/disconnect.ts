/**
 * Builds the action of `fault disconnect`. It discards the messages between two connected processes, and then sends each
 * of them the notice that `on disconnect` handles.
 */
import {
  type ActionDraft,
  type Condition,
  comparison,
  conjunctionOf,
  domainOf,
  draft,
  isIn,
  localOf,
  negation,
  readOf,
  setType,
} from "../model/builders.ts";
import { areConnected, isResettable, noticeName, ownerOfNetwork } from "../model/connections.ts";
import type { Binder, Expr, Message, Network, Stmt } from "../model/model.ts";
import { bool, type ProcessKind, type Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import type { Names } from "../names/names.ts";
import type { FaultPlan } from "./environment.ts";

/** One direction of the connections between two process types, with a variable for each end. */
interface Direction {
  readonly sender: ProcessKind;
  readonly receiver: ProcessKind;
  readonly binders: readonly Binder[];
  readonly from: Expr;
  readonly to: Expr;
}

/**
 * The `disconnect` action. Its parameter is the set of the two ends, so that the step does not distinguish them.
 * `conditions` and `uses` test and update the fault's budget.
 */
export function disconnect(
  context: Context,
  names: Names,
  plan: FaultPlan,
  conditions: readonly Condition[],
  uses: readonly Stmt[],
): ActionDraft[] {
  const { span } = plan;
  const notice = names.messages.get(noticeName);
  if (notice && !notice.isNotice) {
    context.report("duplicate-name", notice.span, "`disconnect` is a built-in message of `fault disconnect`", {
      hint: "rename this message, or remove its declaration to handle resets with `on disconnect`",
    });
    return [];
  }
  const directions = directionsOf(context, names, plan);
  if (directions.length === 0) {
    context.report("type-mismatch", span, "`fault disconnect` has no connection to reset", {
      expected: "two processes that exchange messages on a `fifo` or `unordered` network",
      hint: "`of` must list the process types of both ends",
    });
    return [];
  }
  if (names.hidden.observesResets) return observedDisconnect(context, names, plan);
  if (notice) checkNoticeOrder(context, names, plan, notice, directions);
  const type = setType(plan.of);
  const local = context.local("ends", type);
  const ends = localOf(local, span);
  // Each iteration changes only its own channel, so the order of these loops does not matter.
  const eachDirection = (body: (direction: Direction) => readonly Stmt[]) =>
    directions.flatMap((direction): Stmt[] => {
      const { binders, from, to } = direction;
      const where = conjunctionOf(
        [isIn(from, ends, span), isIn(to, ends, span), comparison("!=", from, to, span)],
        span,
      );
      const statements = body(direction);
      return statements.length === 0 ? [] : [{ kind: "for", binders, where, body: statements, unordered: false, span }];
    });
  const discards = eachDirection(({ sender, receiver, from, to }) =>
    names.networks
      .filter((network) => isResettable(network) && carries(names, network.id, sender, receiver))
      .map(({ id }) => ({ kind: "discard", network: id, from, to, span })),
  );
  const notices = eachDirection(({ receiver, from, to }): readonly Stmt[] => {
    if (!notice?.to.kinds.includes(receiver)) return [];
    const send: Stmt = { kind: "send", message: notice, fields: [], from, to, span };
    const { overflow, each } = names.networks[notice.network]!;
    if (overflow !== "drop" || each) return [send];
    // A notice is never dropped: the reset waits until other channels leave room for it.
    const isInFlight: Expr = { kind: "sent", inFlight: true, message: notice, fields: [], from, to, type: bool, span };
    return [send, { kind: "require", condition: isInFlight, span }];
  });
  return [
    draft("disconnect", "disconnect", span, {
      parameters: [{ local, domain: connections(names, plan, directions) }],
      conditions,
      body: [...uses, ...discards, ...notices],
    }),
  ];
}

/** A model has one network for notices, so they cannot precede the later messages of a second component. */
function checkNoticeOrder(
  context: Context,
  names: Names,
  { span }: FaultPlan,
  notice: Message,
  directions: readonly Direction[],
): void {
  const carrier = names.networks[notice.network]!;
  const others = names.networks.filter(
    (one) => one.discipline === "fifo" && isResettable(one) && ownerOfNetwork(one) !== ownerOfNetwork(carrier),
  );
  const nameOf = ({ capacitySetting }: Network): string => capacitySetting.replace(/\.capacity$/, "");
  for (const { sender, receiver } of directions) {
    const other = notice.to.kinds.includes(receiver) && others.find(({ id }) => carries(names, id, sender, receiver));
    if (!other) continue;
    const message = `the notices for \`on disconnect\` of ${receiver.name} would not be ordered with its messages on \`${nameOf(other)}\`, because all notices use \`${nameOf(carrier)}\``;
    context.report("network-carries", span, message, {
      hint: "list in `of` only the processes that use one of these networks, and check the other resets in a separate configuration",
    });
    return;
  }
}

/** Prepares for `observedDisconnect`. The notices get a network of their own, so that no message is ahead of them. */
export function observeResets({ hidden, messages, networks }: Names): void {
  hidden.observesResets = true;
  const notice = messages.get(noticeName);
  if (!notice?.isNotice) return;
  const id = networks.length;
  networks.push({
    id,
    discipline: "fifo",
    capacitySetting: networks[notice.network]!.capacitySetting,
    each: false,
    overflow: "error",
    maxDuplicates: 0,
    span: notice.span,
  });
  messages.set(noticeName, { ...notice, network: id });
}

/**
 * The effects of a reset as separate actions: one discards a single message, and the other sends a single notice. A log
 * shows these effects at each end but not the moment of the reset, so log validation takes the actions where the log
 * requires them.
 */
function observedDisconnect(context: Context, { messages }: Names, { span }: FaultPlan): ActionDraft[] {
  const affectedMessages = [...messages.values()].filter(({ isNotice }) => !isNotice);
  const discard = draft("disconnect", "disconnect", span, { affectedMessages });
  const message = messages.get(noticeName);
  if (!message) return [discard];
  const [from, to] = [context.local("from", message.from), context.local("to", message.to)];
  const notify = draft("disconnect", "disconnect", span, {
    parameters: [
      { local: from, domain: domainOf(message.from, span) },
      { local: to, domain: domainOf(message.to, span) },
    ],
    body: [{ kind: "send", message, fields: [], from: localOf(from, span), to: localOf(to, span), span }],
  });
  return [discard, notify];
}

function directionsOf(context: Context, { messages, networks }: Names, { of, span }: FaultPlan): readonly Direction[] {
  const traffic = { messages: [...messages.values()], networks };
  const binder = (name: string, kind: ProcessKind): Binder => {
    const type = { kind: "process", kinds: [kind] } as const;
    return { local: context.local(name, type), domain: domainOf(type, span) };
  };
  return of.kinds.flatMap((sender) =>
    of.kinds
      .filter((receiver) => areConnected(traffic, sender, receiver))
      .map((receiver) => {
        const [from, to] = [binder("from", sender), binder("to", receiver)];
        return { sender, receiver, binders: [from, to], from: localOf(from.local, span), to: localOf(to.local, span) };
      }),
  );
}

const carries = ({ messages }: Names, id: number, sender: ProcessKind, receiver: ProcessKind): boolean =>
  [...messages.values()].some(
    ({ network, from, to }) => network === id && from.kinds.includes(sender) && to.kinds.includes(receiver),
  );

/** The set of all connections, each as the set of its ends. Messages of Byzantine processes use no connection. */
function connections({ hidden }: Names, { of, span }: FaultPlan, directions: readonly Direction[]): Expr {
  const item = setType(of);
  const type: Type = { kind: "set", item };
  const isHonest = (end: Expr) =>
    hidden.byzantine ? [negation(isIn(end, readOf(hidden.byzantine, undefined, span), span), span)] : [];
  return directions
    .filter(({ sender, receiver }) => of.kinds.indexOf(sender) <= of.kinds.indexOf(receiver))
    .map(({ binders, from, to }): Expr => {
      const where = conjunctionOf([comparison("!=", from, to, span), ...isHonest(from), ...isHonest(to)], span);
      return { kind: "setOf", value: { kind: "set", items: [from, to], type: item, span }, binders, where, type, span };
    })
    .reduce((left, right) => ({ kind: "setOperation", operator: "union", left, right, type, span }));
}
