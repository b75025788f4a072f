/** Serves the nodes of an async service as a stateful program: it answers the requests `boot`, `step` and `drop`. */
import type { NodeContext, Step } from "../../conformance/protocol/definition/index.ts";
import {
  heldField,
  historyField,
  nowField,
  seedField,
  type TypedData,
} from "../../conformance/protocol/runtime/index.ts";
import { NodeError, type Runtime } from "../runtime/index.ts";
import { hashOf, Identities, SearchedNode } from "./searched-node.ts";
import type { AsyncService } from "./service.ts";
import { type NodeSetup, ServiceError, ServiceNode } from "./service-node.ts";

interface Request {
  readonly op?: "boot" | "step" | "drop";
  readonly handle: number;
  readonly want: readonly string[];
  readonly disk: NodeSetup["disk"];
  readonly me: NodeContext;
  readonly input: TypedData;
}

/** A node of a simulation or a cluster. It only runs forward, so it keeps no history. */
interface RunningNode {
  readonly setup: NodeSetup;
  node: ServiceNode;
}

const greeting = {
  protocol: "lockstep-stateful/1",
  identity: "id",
  assumption:
    "idle states with equal fields, closures, timers and disk are equal, and so are states before and after an input that changes none of these",
};

const controlAdvice =
  "`asyncProcess` cannot control that. To check this code unchanged, use a definition with `system` (`lockstep explain code/system`).";

/** The answer for a service that the runtime cannot control. A service has no `load`, stores or stand-ins to recommend. */
export const refusalAnswer = ({ reason, finding, message }: NodeError): object => ({
  error: reason === "io" || reason === "nondeterminism" ? `${finding} ${controlAdvice}` : message,
  uncheckable: true,
});

export class ServiceServer {
  readonly #runtime: Runtime;
  readonly #service: AsyncService;
  readonly #identities: Identities;
  readonly #nodes = new Map<number, SearchedNode | RunningNode>();

  constructor(runtime: Runtime, service: AsyncService, mergesIdle: boolean) {
    this.#runtime = runtime;
    this.#service = service;
    this.#identities = new Identities(mergesIdle);
  }

  /** Returns the answer to one line. Must be called inside a turn of the runtime. */
  answer(line: string): object {
    const request = JSON.parse(line) as Request;
    const { op, handle } = request;
    if (op === undefined) return greeting;
    try {
      if (op === "drop") this.#nodes.delete(handle);
      else return this.#reportOf(request, op === "boot" ? this.#boot(request) : this.#step(request));
      return {};
    } catch (error) {
      this.#nodes.delete(handle);
      if (error instanceof NodeError) return refusalAnswer(error);
      if (error instanceof ServiceError) return { error: error.message };
      throw error;
    }
  }

  #boot({ handle, disk, me, want }: Request): readonly Step[] {
    const setup = { runtime: this.#runtime, service: this.#service, me, disk, seed: hashOf(disk) };
    const isRunning = want.includes("shows") && !want.includes("id");
    this.#nodes.set(
      handle,
      isRunning ? { setup, node: new ServiceNode(setup) } : new SearchedNode(setup, this.#identities),
    );
    return [];
  }

  #step({ handle, input: given }: Request): readonly Step[] {
    const found = this.#nodes.get(handle);
    if (!found) throw new ServiceError("the node has failed");
    const { [nowField]: time, [seedField]: seed, ...input } = given;
    const now = time as number | undefined;
    if (found instanceof SearchedNode) return found.step(input as TypedData, now);
    // `recover` gets no readings, so the service starts again with those of its first input.
    if (typeof seed === "string" && input.from === found.setup.me.name)
      found.node = new ServiceNode({ ...found.setup, seed, now });
    found.node.take(input as TypedData, now);
    return found.node.effects();
  }

  #reportOf({ handle, want }: Request, effects: readonly Step[]): object {
    if (want.length === 0) return {};
    const found = this.#nodes.get(handle)!;
    const { shown, held } = found.node;
    const shows = { ...shown, [heldField]: held };
    if (!(found instanceof SearchedNode)) return { shows, effects };
    const { id, length, fields } = found.identity;
    return { shows: { ...shows, [historyField]: length }, id, fields, effects };
  }
}
