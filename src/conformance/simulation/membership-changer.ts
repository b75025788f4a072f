/**
 * The client that runs a definition's `membership`, as a user of a cluster's shell would: it adds and removes random
 * nodes during the fault phase, one at a time. Afterwards it adds the initial members again, since a goal may need
 * them. A seed first runs without this client, because a change of members can repair the effect of a bug.
 */

import type { OperationLine } from "../../base/log/index.ts";
import { errorText } from "../../base/support/index.ts";
import type { CommandClient, CommandRun, Membership } from "../protocol/definition/index.ts";
import {
  type ClientAction,
  ImplementationError,
  type Outgoing,
  UncheckableError,
  WorkloadClient,
  type WorkloadContext,
} from "../protocol/runtime/index.ts";
import type { Connection } from "./clients.ts";
import { evaluateRule } from "./invariant-checker.ts";
import type { Random } from "./random.ts";
import type { RunPlan } from "./run-plan.ts";

type Verb = "join" | "leave";
/** `invalid` means that the command was rejected before it sent anything, as for a node that is never a member. */
type Outcome = "done" | "unknown" | "invalid";

/** Thrown through a command's code by `reject` and `fail`. */
class CommandEnd extends Error {}

const name = "operator";
/** The fraction of commands that add a member or remove a non-member. */
const redundantFraction = 0.1;

export class MembershipChanger {
  /** The number of commands that succeeded. */
  completed = 0;
  readonly #membership: Membership;
  readonly #plan: RunPlan;
  readonly #random: Random;
  readonly #connection: Connection;
  readonly #initial: readonly string[];
  /** The nodes that are members, as far as the outcomes of the commands show. */
  readonly #members: Set<string>;
  #candidates: readonly string[];
  #client: WorkloadClient;
  #clients = 0;
  #commands = 0;
  /** The id of the current wait. A timeout with an older id is stale. */
  #wait = 0;
  #onEnd: ((outcome: Outcome) => void) | undefined;
  #onRestored: (() => void) | undefined;

  constructor(membership: Membership, plan: RunPlan, random: Random, connection: Connection) {
    const { nodes, parameters, recipients } = connection;
    this.#membership = membership;
    this.#plan = plan;
    this.#random = random;
    this.#connection = connection;
    const initial: unknown = evaluateRule(
      "membership.initial",
      () => (membership.initial ? membership.initial(nodes, parameters) : recipients),
      undefined,
    );
    if (!Array.isArray(initial) || !initial.every((node) => recipients.includes(node)))
      throw new UncheckableError(`\`membership.initial\` must return some of ${recipients.join(", ")}`);
    this.#initial = initial;
    this.#members = new Set(initial);
    this.#candidates = recipients;
    this.#client = this.#newClient();
  }

  /** Calls `onRestored` once: when the initial members have joined again, or at the virtual time `deadline`. */
  begin(deadline: number, onRestored: () => void): void {
    this.#onRestored = onRestored;
    this.#connection.eventQueue.after(deadline, () => this.#finish());
    this.#scheduleNext();
  }

  get isDone(): boolean {
    return this.#onRestored === undefined;
  }

  /** Whether this is the client's current or an earlier name. */
  hasName = (other: string): boolean => other.startsWith(`${name}-`);

  receive(outgoing: Outgoing): void {
    const action = this.isDone ? undefined : this.#client.receive(outgoing);
    if (action) this.#execute(action);
  }

  #scheduleNext(): void {
    const { eventQueue } = this.#connection;
    const { calm, leisure, changes = 0 } = this.#plan;
    const isOver = this.#commands >= changes || this.#candidates.length === 0;
    const delay = isOver ? calm - eventQueue.now : this.#random.between(1, leisure);
    eventQueue.after(Math.max(1, delay), () => (eventQueue.now < calm ? this.#changeRandomly() : this.#restore()));
  }

  #changeRandomly(): void {
    const node = this.#random.pick(this.#candidates);
    const peers = Object.values(this.#connection.nodes).find((names) => names.includes(node)) ?? [];
    const isLast = !peers.some((peer) => peer !== node && this.#members.has(peer));
    const isLeaving = this.#members.has(node) !== this.#random.chance(redundantFraction) && !isLast;
    this.#run(isLeaving ? "leave" : "join", node, (outcome) => {
      if (outcome !== "invalid") {
        this.#commands++;
        this.#scheduleNext();
        return;
      }
      this.#candidates = this.#candidates.filter((other) => other !== node);
      if (this.#candidates.length > 0) this.#changeRandomly();
      else this.#scheduleNext();
    });
  }

  #restore(): void {
    const node = this.#initial.find((one) => !this.#members.has(one) && this.#candidates.includes(one));
    if (node === undefined || this.isDone) this.#finish();
    else
      this.#run("join", node, (outcome) => {
        if (outcome === "invalid") this.#candidates = this.#candidates.filter((other) => other !== node);
        this.#scheduleNext();
      });
  }

  #finish(): void {
    const onRestored = this.#onRestored;
    this.#onRestored = undefined;
    onRestored?.();
  }

  #run(verb: Verb, node: string, onEnd: (outcome: Outcome) => void): void {
    this.#onEnd = (outcome) => {
      if (outcome === "done") this.completed++;
      // After an unknown outcome, the node may have left.
      if (outcome === "done" && verb === "join") this.#members.add(node);
      else if (outcome !== "invalid" && verb === "leave") this.#members.delete(node);
      // Replies to the abandoned command must not reach the next one.
      if (outcome === "unknown") this.#client = this.#newClient();
      onEnd(outcome);
    };
    this.#execute(this.#client.beginCommand((context) => this.#drive(verb, node, context)));
  }

  *#drive(verb: Verb, node: string, context: WorkloadContext): Generator<unknown, Outcome, never> {
    const record = (line: Pick<OperationLine, "operation" | "call" | "result">) =>
      this.#connection.record({ client: context.name, id: context.operation, ...line });
    let hasBegun = false;
    let result: unknown;
    try {
      const run: CommandRun = this.#membership[verb](node, this.#commandClient(context));
      if (typeof run?.next !== "function")
        throw new UncheckableError(`\`membership.${verb}\` is not a generator function`);
      let next = run.next();
      hasBegun = true;
      record({ operation: "invoke", call: { kind: verb, node } });
      while (!next.done) next = run.next(yield next.value);
      result = next.value;
    } catch (problem) {
      if (problem instanceof ImplementationError) throw problem;
      if (!(problem instanceof CommandEnd))
        throw new ImplementationError(`\`membership.${verb}\` throws ${errorText(problem)}`);
      if (!hasBegun) return "invalid";
    }
    record(result === undefined ? { operation: "info" } : { operation: "ok", result: String(result) });
    return result === undefined ? "unknown" : "done";
  }

  #execute({ ask, within, returned }: ClientAction): void {
    const wait = ++this.#wait;
    if (ask) this.#connection.ask(ask);
    if (within === undefined) this.#onEnd?.(returned as Outcome);
    // Time must advance, or a command that polls without a delay would never reach its deadline.
    else
      this.#connection.eventQueue.after(Math.max(1, within), () => {
        if (this.#wait === wait && !this.isDone) this.#execute(this.#client.timeOut());
      });
  }

  #newClient(): WorkloadClient {
    const { nodes, parameters, recipients } = this.#connection;
    return new WorkloadClient({
      ...{ name: `${name}-${++this.#clients}`, nodes, parameters, recipients, random: this.#random.fraction },
      ...{ workload: function* () {}, operations: 0, fresh: () => 0 },
    });
  }

  /** A simulated command has no terminal and no files. */
  #commandClient(context: WorkloadContext): CommandClient {
    const end = (): never => {
      throw new CommandEnd();
    };
    return {
      ...context,
      ...{ isSimulated: true, user: undefined, session: context.name, now: () => this.#connection.eventQueue.now },
      ...{ print() {}, detach() {}, writeFile() {}, readFile: end, readRecords: end, reject: end, fail: end },
    };
  }
}
