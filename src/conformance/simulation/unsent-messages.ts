/**
 * Standalone runs never crash where a message would be lost that the model cannot lose. This finds those places in the
 * steps that the runs have taken: the code sends such a message after another effect, and the model has both in one action.
 */
import { cached } from "../../base/support/index.ts";
import { type Action, allCodeIn, type Fault, type Message, type Model } from "../../language/ir/index.ts";
import { isLosable, type ProtocolWarning, unsentWarning } from "../compare/index.ts";
import { type Call, effectsOf } from "../protocol/definition/index.ts";
import { enabledFaultsOf } from "./enabled-faults.ts";

/** How a crash of one process can separate a message from the other effects of an action. */
interface Risk {
  readonly fault: Fault;
  /** Whether an earlier write counts. If the node never returns, nobody sees it. */
  readonly followsWrite: boolean;
  /** The types of the other messages of those actions. */
  readonly followsMessages: ReadonlySet<string>;
  /** The receivers for which the model cannot lose the message. */
  readonly receivers: readonly string[];
}

/** Watches a call of the node that implements these processes. */
export type SendWatcher = (processes: readonly string[], call: Pick<Call, "steps">) => void;

/** Returns undefined if no process that may crash sends such a message. */
export function watchUnsentMessages(model: Model, warn: (warning: ProtocolWarning) => void): SendWatcher | undefined {
  const risks = risksIn(model);
  if (risks.size === 0) return undefined;
  const members = new Set(model.processes.flatMap((process) => process.members));
  return (processes, { steps }) => {
    let hasWritten = false;
    const earlier: string[] = [];
    for (const step of steps) {
      const { written, sent } = effectsOf({ steps: [step] });
      hasWritten ||= written.length > 0;
      for (const { type, to } of sent) {
        // A call may take an action several times. In `A, B, A`, the second `A` begins an action that sends `A, B`.
        const before = earlier.includes(type) ? [type] : earlier;
        // The clients of a workload have names of their own.
        const isAtRisk = ({ followsWrite, followsMessages, receivers }: Risk): boolean =>
          (receivers.includes(to) || !members.has(to)) &&
          ((followsWrite && hasWritten) || before.some((one) => followsMessages.has(one)));
        const risk = processes.flatMap((name) => risks.get(type)?.get(name) ?? []).find(isAtRisk);
        if (risk) {
          warn(unsentWarning(type, risk.fault));
          risks.delete(type);
        }
        earlier.push(type);
      }
    }
  };
}

/** By the type of the message, and by its sender. */
function risksIn(model: Model): Map<string, Map<string, Risk>> {
  const { crash, restart, loses } = enabledFaultsOf(model);
  const risks = new Map<string, Map<string, Risk>>();
  for (const process of model.processes) {
    const faults = model.faults.filter(
      ({ kind, of, total }) => (kind === "crash" || kind === "restart") && total !== 0 && of.includes(process.name),
    );
    if (faults.length === 0) continue;
    const actions = model.actions.filter((action) => action.process === process || action.kind === "round");
    const effects = actions.map((action) => effectsIn(action, loses));
    for (const message of model.messages.filter(({ isNotice }) => !isNotice)) {
      const sending = effects.filter(({ sent }) => sent.includes(message));
      const others = sending.flatMap(({ sent }) => sent.toSpliced(sent.indexOf(message), 1));
      const followsMessages = new Set(others.map(({ name }) => name));
      for (const from of process.members.filter((name) => crash.has(name))) {
        const followsWrite = restart.has(from) && sending.some(({ isLasting }) => isLasting);
        const receivers = message.to.kinds
          .flatMap(({ members }) => members)
          .filter((to) => !isLosable(model, { message, from, to }));
        if (receivers.length > 0 && (followsWrite || others.length > 0))
          cached(risks, message.name, () => new Map()).set(from, {
            ...{ fault: faults[0]!, followsWrite, followsMessages, receivers },
          });
      }
    }
  }
  return risks;
}

/**
 * `sent` has a message twice if the action may send several of them. `isLasting` says that a crash does not undo the
 * action: it writes a durable variable, or consumes a message that cannot be lost instead.
 */
function effectsIn(
  action: Action,
  loses: (message: string) => boolean,
): { readonly sent: readonly Message[]; readonly isLasting: boolean } {
  const code = allCodeIn(action);
  const looped = new Set(allCodeIn(code.filter(({ kind }) => kind === "for")));
  const sent = code.flatMap((one) =>
    one.kind !== "send" ? [] : looped.has(one) || one.to.type.kind === "set" ? [one.message, one.message] : one.message,
  );
  const writes = code.some((one) => one.kind === "assign" && one.place.root.variable.storage === "durable");
  return { sent, isLasting: writes || (action.receives !== undefined && !loses(action.receives.message.name)) };
}
