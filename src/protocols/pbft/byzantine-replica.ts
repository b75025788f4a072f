/**
 * A Byzantine replica. It runs a correct replica internally to keep up with the others, and alters or drops that
 * replica's messages, using every signature available to it. The seed determines which messages it falsifies and
 * whether it equivocates.
 */
import type { OneOrMany, Process, Step } from "lockstep";
import { replica } from "./replica.ts";
import { nullRequest, requestOf } from "./service.ts";
import { digestOf, type Statement, sign } from "./signatures.ts";
import type { Message, Replica, Reply, SignedRequest, State } from "./types.ts";
import { statementOf } from "./view-change.ts";

interface ByzantineState {
  readonly core: State;
  readonly seed?: number;
  /** The last two requests from the client. */
  readonly requests: readonly SignedRequest[];
}

const invented = requestOf({ client: "nobody", timestamp: 1, operation: { kind: "put", key: "x", value: -1 } });

const listOf = <Item>(some: OneOrMany<Item>): readonly Item[] => (Array.isArray(some) ? some : [some as Item]);

/** The falsified variants of a correct message, as fields to override. */
function falsifications(truth: Message | Reply, { requests }: ByzantineState, name: string): readonly object[] {
  const proofOf = (statement: Statement) => Array(3).fill(sign(name, statement));
  switch (truth.type) {
    case "PrePrepare":
      return [...requests, { request: invented }, { sequence: truth.sequence + 9 }];
    case "Prepare":
    case "Commit":
      return requests.flatMap(({ request, signature }) => [
        { request, signature: sign(name, [truth.type, truth.sequence, truth.view, request]) },
        { type: "PrePrepare", sequence: truth.sequence + 1, request, signature },
      ]);
    case "Reply":
      return [{ value: -1 }];
    case "Checkpoint":
      return [{ signature: "" }, { sequence: truth.sequence + 9 }];
    case "StateTransfer":
      return [{ snapshot: "[[],[]]" }];
    case "ViewChange": {
      const [sequence, view] = [truth.stable + 1, truth.view - 1];
      const certificate = { view, request: invented, proof: proofOf(["Prepare", sequence, view, invented]) };
      const lies = [
        { prepared: {} },
        { prepared: { [sequence]: certificate } },
        { view: view + 3 },
        { stable: sequence },
      ];
      return lies.map((lie) => ({ ...lie, signature: sign(name, statementOf({ ...truth, ...lie })) }));
    }
    case "NewView":
      return [
        { ordered: {} },
        { ordered: Object.fromEntries(Object.keys(truth.ordered).map((at) => [at, nullRequest])) },
      ];
  }
}

export const byzantineReplica: Process = {
  recover: (disk): ByzantineState => ({ core: replica.recover(disk), requests: [] }),

  step(before: ByzantineState, input, me) {
    const step: Step<Replica> | undefined = replica.step(before.core, input, me);
    const { type, request, signature, seed = before.seed } = input;
    const requests =
      type === "RequestMessage" ? [...before.requests.slice(-1), { request, signature }] : before.requests;
    const core = step?.state ?? before.core;
    const state = { core, seed, requests };
    if (!step) return { state };
    const draw = (...about: Statement) => digestOf([...about, seed]) >>> 8;
    const send = [];
    for (const truth of listOf(step.send ?? [])) {
      // For each message type, 0, 25, 50 or 75% of the messages are falsified or dropped.
      const quarters = draw(truth.type) % 4;
      const sequence = "sequence" in truth ? truth.sequence : core.executed;
      let lies: readonly object[] | undefined;
      for (const to of listOf(truth.to)) {
        const chance = draw(truth.type, seed % 2 ? to : "all", core.view, sequence);
        if (chance % 4 >= quarters) send.push({ ...truth, to });
        else {
          lies ??= falsifications(truth, state, me.name);
          const lie = lies[(chance >>> 2) % (lies.length + 1)];
          if (lie) send.push({ ...truth, ...lie, to });
        }
      }
    }
    return { state, store: step.store, send, later: step.later };
  },
};
