/**
 * Warns of faults and network clauses that cannot affect a model, since its verdict would seem to cover them.
 *
 * The warnings are static, so they miss a fault that is never enabled for a reason that depends on the state. A
 * partition does not filter `sent`, which may stand for a message that arrived earlier or for a relayed signature, so
 * that gets a warning too.
 */
import type { Span } from "../../../base/source/index.ts";
import { unreachable } from "../../../base/support/index.ts";
import type { Unit } from "../../syntax/tree.ts";
import { canSeparate } from "../expressions/partitions.ts";
import { isResettable } from "../model/connections.ts";
import type { Message, Model } from "../model/model.ts";
import { allCodeIn, type CodeHolder } from "../model/traversal.ts";
import type { Context } from "../names/context.ts";
import { crossingQueries, isMeantToEnd } from "./crossing-queries.ts";
import { type FaultPlan, lastRoundOf, warnOfEmptyFault } from "./environment.ts";
import { isSide } from "./partition-tests.ts";
import { userActionKinds } from "./step-names.ts";

type Warn = (span: Span, message: string, hint: string) => void;

export function warnOfIneffective(context: Context, unit: Unit, model: Model, plans: readonly FaultPlan[]): void {
  const warn: Warn = (span, message, hint) => context.warn({ rule: "no-effect", span, message, hint });
  for (const plan of plans) {
    checkFault(warn, model, plan);
    if (plan.kind === "partition") checkSent(context, model, plan);
  }
  for (const fault of model.faults) if (fault.of.length === 0) warnOfEmptyFault(context, fault);
  checkNetworks(warn, unit, model);
}

function checkFault(warn: Warn, model: Model, plan: FaultPlan): void {
  const { kind, span, of, messages, targets } = plan;
  const report = (reason: string, remedy: string, on = ""): void =>
    warn(span, `\`fault ${kind}\` has no effect${on}, because ${reason}`, `${remedy}, or remove it`);
  /** Unless the fault lists its messages, it is enough that it affects one. */
  const checkMessages = (isAffected: (message: Message) => boolean, reason: string, remedy: string): void => {
    const spared = messages.filter((message) => !isAffected(message));
    if (spared.length > 0 && (plan.listsMessages || spared.length === messages.length))
      report(reason, remedy, ` on ${spared.map(({ name }) => name).join(", ")}`);
  };
  const networkOf = ({ network }: Message) => model.networks[network]!;
  switch (kind) {
    case "loss":
      checkMessages((one) => !networkOf(one).handshake, "a handshake is never in flight", "raise the capacity above 0");
      break;
    case "duplication":
      // Duplication on a `network set` has a warning of its own.
      checkMessages(
        (one) => isResettable(networkOf(one)) || networkOf(one).discipline === "set",
        "handshakes and rounds deliver a message only once",
        "use a `fifo` or `unordered` network with a capacity above 0",
      );
      break;
    case "byzantine":
      if (plan.listsMessages)
        checkMessages(
          ({ from }) => from.kinds.some((sender) => of.kinds.includes(sender)),
          "a process can forge messages only in its own name",
          "add the sender's type to `of`",
        );
      break;
    case "drift": {
      const affected = of.kinds.filter(({ members }) => targets?.members.some((one) => members.includes(one)) ?? true);
      if (!model.variables.some(({ role, process }) => role === "timer" && process && affected.includes(process)))
        report("none of its processes has a timer", "apply it to a process with a `timer`");
      break;
    }
    case "partition":
      if (!canAffectCode(model, plan))
        report("no message travels between its processes", "list the types of both senders and receivers in `of`");
      break;
    case "crash":
    case "restart":
    case "pause":
    case "disconnect":
      break;
    default:
      unreachable(kind);
  }
}

/** Whether a partition can hold back a message, or code asks about it with `partitioned`. */
function canAffectCode({ messages, actions }: Model, { of }: FaultPlan): boolean {
  if (messages.some((message) => message.to.kinds.some((receiver) => canSeparate(of, message, receiver)))) return true;
  const written = actions.filter(({ kind }) => userActionKinds.has(kind) || kind === "round" || kind === "restart");
  return readsPartition(written.map(({ parameters, guard, body, rounds }) => [parameters, guard, body, rounds]));
}

const readsPartition = (holder: CodeHolder): boolean => allCodeIn(holder).some(isSide);

function checkSent(context: Context, model: Model, plan: FaultPlan): void {
  for (const { query } of crossingQueries(model, plan, isMeantToEnd(model, plan)))
    context.warn({
      rule: "sent-and-fault",
      span: query.span,
      message: "`fault partition` has no effect on `sent`, which also sees messages from the other side",
      hint: `receive the message with \`on ${query.message.name}\`, or test \`not partitioned(self, sender)\` in the same condition; if a guard only waits for it, and is not urgent or under \`enabled\`, a \`total\` and \`fair weak heal\` are enough`,
    });
}

function checkNetworks(warn: Warn, { declarations }: Unit, { networks, messages }: Model): void {
  const nodes = declarations.filter((node) => node.kind === "network");
  const last = lastRoundOf(networks);
  const listed = nodes.flatMap(({ carries }) => carries.map(({ text }) => text));
  const hasUnlisted = messages.some(({ name }) => !listed.includes(name));
  for (const [id, { discipline, rounds, capacity, each, overflow, carries, span }] of nodes.entries()) {
    const network = networks[id]!;
    const limit = capacity ? "capacity" : each ? "each" : overflow && "overflow";
    // A synchronous network also provides the rounds.
    if (carries.length === 0 && !hasUnlisted && discipline !== "synchronous")
      warn(span, "this network carries no message", "list its messages in `carries`, or remove it");
    if (discipline !== "synchronous") {
      if (rounds)
        warn(rounds.span, "`rounds` has no effect on this network", "write `network synchronous`, or remove `rounds`");
      if (limit && network.capacity === undefined)
        warn(span, `\`${limit}\` has no effect without a capacity`, "add `capacity N`, or remove the clause");
      continue;
    }
    if (limit && !(capacity && !each && overflow === "drop"))
      warn(
        span,
        `\`${limit}\` has no effect on a synchronous network`,
        "remove it; to lose messages, use `fault loss`",
      );
    if (rounds && network.rounds !== last)
      warn(
        rounds.span,
        `this limit has no effect, because all networks run until round ${last}`,
        "give them the same `rounds`",
      );
    if (!nodes.some((node) => node.discipline === "synchronous" && node.rounds))
      warn(
        span,
        "without `rounds`, only round 0 runs, so no message is received",
        "add `rounds K` to run the rounds 0..K",
      );
  }
}
