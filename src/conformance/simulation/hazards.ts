/**
 * Which faults a run may have: those that the model declares, however often, because code that was written for a network
 * without loss is not wrong when a lost message stops it. Messages may always be late.
 */
import type { Fault, Model } from "../../language/ir/index.ts";

export interface Hazards {
  /** Who may crash. */
  readonly crash: ReadonlySet<string>;
  /** How many may be down at once. */
  readonly atOnce: number;
  /** Who comes back from a crash. */
  readonly restart: ReadonlySet<string>;
  readonly loss: boolean;
  readonly duplication: boolean;
  /** Whether it befalls messages of this name. */
  loses(message: string): boolean;
  doubles(message: string): boolean;
  /** Nodes that take no steps for a while: not where the model counts ticks, unless it says that they may. */
  readonly pause: boolean;
  /** Whether a partition is more than messages that are late: failure detectors take who is cut off for failed. */
  readonly partition: boolean;
  /** Whose clock may be slow. */
  readonly drift: readonly string[];
}

const all = Number.POSITIVE_INFINITY;

export function hazardsOf({ faults, actions, processes, networks, messages }: Model): Hazards {
  const declared = faults.filter(({ total, atOnce }) => total !== 0 && atOnce !== 0);
  const has = (kind: Fault["kind"]) => declared.some((fault) => fault.kind === kind);
  const membersOf = (kinds: readonly (typeof actions)[number]["kind"][]) =>
    new Set(
      processes
        .filter((process) => actions.some((action) => action.process === process && kinds.includes(action.kind)))
        .flatMap(({ members }) => members),
    );
  const restart = membersOf(["restart"]);
  const crashes = declared.filter(({ kind }) => kind === "crash");
  // Where nobody comes back, as many are down as have ever crashed.
  const most = crashes.map(({ atOnce, total }) => Math.min(atOnce ?? all, restart.size === 0 ? (total ?? all) : all));
  /** What was sent to a network that is a set need not arrive, and may arrive again. */
  const befalls = (kind: Fault["kind"]) => (name: string) => {
    const message = messages.find((one) => one.name === name);
    if (message && networks[message.network]?.discipline === "set") return true;
    // What the model does not know, as answers to clients, suffers what befalls all messages.
    return declared.some(
      (fault) => fault.kind === kind && (message ? [message] : messages).every((one) => fault.of.includes(one.name)),
    );
  };
  return {
    crash: membersOf(["crash", "restart"]),
    atOnce: Math.min(all, ...most),
    restart,
    loss: has("loss") || networks.some(({ discipline }) => discipline === "set"),
    duplication: has("duplication") || networks.some(({ discipline }) => discipline === "set"),
    loses: befalls("loss"),
    doubles: befalls("duplication"),
    pause: has("pause") || !actions.some(({ kind }) => kind === "tick"),
    partition: has("partition"),
    drift: processes
      .filter(({ name }) => declared.some(({ kind, of }) => kind === "drift" && of.includes(name)))
      .flatMap(({ members }) => members),
  };
}
