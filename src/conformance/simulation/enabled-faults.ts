/**
 * Determines the faults that a run may have: the kinds that the model declares, without a limit on their number.
 * Undeclared faults are excluded because code written for a lossless network is not wrong if a lost message stalls it.
 * Messages may always be delayed.
 */
import {
  type Fault,
  type Model,
  notifiedOfResets,
  type ProcessType,
  resettableConnections,
} from "../../language/ir/index.ts";

export interface EnabledFaults {
  /** The nodes that may crash. */
  readonly crash: ReadonlySet<string>;
  /** The maximum number of nodes that may be down at once. */
  readonly atOnce: number;
  /** The nodes that restart after a crash. */
  readonly restart: ReadonlySet<string>;
  readonly loss: boolean;
  readonly duplication: boolean;
  /** Whether messages of this type may be lost, or duplicated. */
  loses(message: string): boolean;
  duplicates(message: string): boolean;
  /** The message types that the attacker may replay, each with its possible senders and receivers. */
  readonly attacked: ReadonlyMap<string, Readonly<Record<"from" | "to", readonly string[]>>>;
  /** Whether nodes may be paused. If the model counts ticks, it must declare this fault. */
  readonly pause: boolean;
  /** Whether a partition does more than delay messages: failure detectors report unreachable nodes as failed. */
  readonly partition: boolean;
  /** Whether a partition may leave some nodes that reach both sides. */
  readonly partialPartition: boolean;
  /** The pairs of processes whose connection may be reset. */
  readonly connections: readonly (readonly [string, string])[];
  /** The processes that are notified of a reset. */
  readonly notified: ReadonlySet<string>;
  /** The nodes whose clocks may run slow. */
  readonly drift: readonly string[];
}

const namesOf = ({ kinds }: ProcessType): readonly string[] => kinds.flatMap(({ members }) => members);

const all = Number.POSITIVE_INFINITY;

export function enabledFaultsOf(model: Model): EnabledFaults {
  const { faults, actions, processes, networks, attacker } = model;
  const messages = model.messages.filter(({ isNotice }) => !isNotice);
  const declared = faults.filter(({ total, atOnce }) => total !== 0 && atOnce !== 0);
  const has = (kind: Fault["kind"]) => declared.some((fault) => fault.kind === kind);
  const affectedBy = (kind: Fault["kind"]): readonly string[] => {
    const { of = [], members } = declared.find((fault) => fault.kind === kind) ?? {};
    return members ?? processes.filter(({ name }) => of.includes(name)).flatMap((process) => process.members);
  };
  const membersOf = (kinds: readonly Fault["kind"][]) =>
    new Set(processes.flatMap(({ members }) => members).filter((name) => kinds.flatMap(affectedBy).includes(name)));
  const restart = membersOf(actions.some(({ repairs }) => repairs) ? ["crash", "restart"] : ["restart"]);
  const crashes = declared.filter(({ kind }) => kind === "crash");
  // Without restarts, the total number of crashes also bounds the number of nodes that are down.
  const limits = crashes.map(({ atOnce, total }) => Math.min(atOnce ?? all, restart.size === 0 ? (total ?? all) : all));
  /** On a `set` network, any message may be lost or delivered again. */
  const appliesTo = (kind: Fault["kind"]) => (name: string) => {
    const message = model.messages.find((one) => one.name === name);
    if (message && networks[message.network]?.discipline === "set") return true;
    // Messages that the model does not have, such as replies to clients, get the faults that apply to all messages.
    return declared.some(
      (fault) => fault.kind === kind && (message ? [message] : messages).every((one) => fault.of.includes(one.name)),
    );
  };
  return {
    crash: membersOf(["crash", "restart"]),
    atOnce: Math.min(all, ...limits),
    restart,
    loss: has("loss") || networks.some(({ discipline }) => discipline === "set"),
    duplication: has("duplication") || networks.some(({ discipline }) => discipline === "set"),
    loses: appliesTo("loss"),
    duplicates: appliesTo("duplication"),
    attacked: new Map(
      messages
        .filter(({ id }) => attacker?.forgeries.has(id))
        .map(({ name, from, to }) => [name, { from: namesOf(from), to: namesOf(to) }]),
    ),
    pause: has("pause") || !actions.some(({ kind }) => kind === "tick"),
    partition: has("partition"),
    partialPartition: declared.some(({ isPartial }) => isPartial),
    connections: resettableConnections(model),
    notified: notifiedOfResets(model),
    drift: affectedBy("drift"),
  };
}
