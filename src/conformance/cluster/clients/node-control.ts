/** Sends control requests to nodes (see `node/control.ts`), and waits for their reports. */
import { setTimeout as sleep } from "node:timers/promises";
import { isRecord } from "../../protocol/runtime/index.ts";
import { type ControlRequest, type NodeReport, reportShape } from "../node/control.ts";
import type { ClientTransport } from "./client-transport.ts";

/** `down`: no connection can be made. `silent`: the node did not answer in time. */
export type ControlResult = NodeReport | "down" | "silent";

/** In milliseconds. */
const pollInterval = 5;

export class NodeControl {
  readonly #links: ClientTransport["links"];
  readonly #newName: () => string;
  readonly #timeout: number;

  /** Each request has a client name of its own, from `newName`. `timeout` is in milliseconds. */
  constructor(links: ClientTransport["links"], newName: () => string, timeout: number) {
    this.#links = links;
    this.#newName = newName;
    this.#timeout = timeout;
  }

  /** Sends a request as soon as there is a connection, ahead of any later one, without waiting for the report. */
  post(node: string, request: ControlRequest): void {
    this.#links.askWhenConnected(node, this.#newName(), request);
  }

  /** Downloads a snapshot of a node's state. `text` is undefined for a Byzantine node. */
  async stateOf(node: string): Promise<{ readonly text: string | undefined } | Exclude<ControlResult, NodeReport>> {
    for (let text = ""; ; ) {
      const result = await this.ask(node, { control: "state", peers: [], offset: text.length });
      if (typeof result === "string") return result;
      if (!result.snapshot) return { text: undefined };
      const { piece, length } = result.snapshot;
      // A node that has restarted in the meantime has no snapshot.
      text = piece === "" ? "" : text + piece;
      if (piece !== "" && text.length >= length) return { text };
    }
  }

  async ask(node: string, request: ControlRequest): Promise<ControlResult> {
    const links = this.#links;
    const client = this.#newName();
    let result: ControlResult | undefined;
    const stopListening = links.listen(client, (_, answer: unknown) => {
      if (isRecord(answer)) result = reportShape(answer.report);
    });
    const end = performance.now() + this.#timeout;
    const refusals = links.refusalsOf(node);
    /** The connection on which the request was sent, identified by the number of earlier ones. */
    let sentOn: number | undefined;
    while (result === undefined) {
      if (sentOn !== links.cutsOf(node) && links.ask(node, client, request)) sentOn = links.cutsOf(node);
      links.reconnectNow(node);
      if (!links.living.includes(node) || links.refusalsOf(node) > refusals) result = "down";
      else if (performance.now() > end) result = "silent";
      else await sleep(pollInterval);
    }
    stopListening();
    return result;
  }
}
