/**
 * Maps between implementation and model: states and messages to their abstract form, and the model's forged messages to
 * concrete ones.
 */
import type { Protocol } from "lockstep";
import { backupsOf, numbersOf } from "./log.ts";
import { apply, nullRequest, type Request, type Service } from "./service.ts";
import { type Statement, sign, verified } from "./signatures.ts";
import type { Certificate, Numbered, State, ViewChange } from "./types.ts";
import { statementOf } from "./view-change.ts";

type Ordered = typeof nullRequest | { readonly Do: readonly [Request] };

const toModel = (request: Request): Ordered => (request === nullRequest ? request : { Do: [request] });
const fromModel = (request: Ordered): Request => (request === nullRequest ? request : request.Do[0]);
const certificateToModel = ({ view, request }: Certificate) => ({ view, request: toModel(request) });
const phaseToModel = (fields: Certificate & { sequence: number }) => ({
  sequence: fields.sequence,
  ...certificateToModel(fields),
});

/** Maps the items, dropping null entries. */
const mapped = <From, To>(items: Numbered<From | null>, map: (item: From, sequence: number) => To): Numbered<To> =>
  Object.fromEntries(numbersOf(items).flatMap((at) => (items[at] ? [[at, map(items[at], at)]] : [])));

export const shows = {
  stable: ({ checkpoint }: State) => checkpoint.sequence,
  preprepared: ({ preprepared }: State) => mapped(preprepared, toModel),
  prepared: ({ prepared }: State) => mapped(prepared, certificateToModel),
  committed: ({ committed }: State) => mapped(committed, toModel),
};

export const messages: Protocol["messages"] = {
  RequestMessage: ({ request }) => ({ request }),
  PrePrepare: phaseToModel,
  Prepare: phaseToModel,
  Commit: phaseToModel,
  Reply: ({ request, result }) => ({ request, result }),
  Checkpoint: ({ sequence }) => ({ sequence }),
  StateTransfer: ({ sequence }) => ({ sequence }),
  ViewChange: ({ view, stable, prepared }) => ({ view, stable, prepared: mapped(prepared, certificateToModel) }),
  NewView: ({ view, ordered }) => ({ view, ordered: mapped(ordered, toModel) }),
};

/** The service state at `sequence`, as far as the commits of the latest views reveal it. */
function replayed(commits: readonly (Certificate & { sequence: number })[], sequence: number): Service {
  if (sequence === 0) return [[], []];
  const [latest] = commits.filter((one) => one.sequence === sequence).sort((one, other) => other.view - one.view);
  return apply(replayed(commits, sequence - 1), latest?.request ?? nullRequest, sequence);
}

/**
 * Builds a forged message with the strongest proof available to a Byzantine replica: the signatures that it has
 * overheard plus its own, each included twice.
 */
export const forgery: Protocol["forgery"] = ({ type, ...fields }, overheard, me) => {
  const { view, sequence } = fields;
  const proofOf = (names: readonly string[], statement: Statement) => {
    const genuine = verified(
      overheard(`${statement[0]}`).map(({ signature }) => signature),
      names,
      statement,
    );
    const all = [...genuine, sign(me.name, statement)];
    return [...all, ...all];
  };
  const signed = (stable: number, prepared: ViewChange["prepared"]): ViewChange => {
    const change = { view, stable, prepared };
    return { ...change, signature: sign(me.name, statementOf(change)) };
  };
  switch (type) {
    case "PrePrepare": {
      const request = fromModel(fields.request);
      const genuine = overheard("RequestMessage").find((one) => one.request === request);
      return { ...fields, request, signature: genuine?.signature ?? sign(me.name, [request]) };
    }
    case "Reply":
      return { ...fields, value: true };
    case "Checkpoint": {
      // Use the same digest as the correct replicas.
      const genuine = overheard(type).find((one) => one.sequence === sequence);
      return { sequence, signature: genuine?.signature.replace(genuine.from, me.name) ?? "" };
    }
    case "StateTransfer": {
      const snapshot = JSON.stringify(replayed(overheard("Commit"), sequence));
      return { sequence, snapshot, proof: proofOf(me.peers, ["Checkpoint", sequence, snapshot]) };
    }
    case "ViewChange":
      return signed(
        fields.stable,
        mapped(fields.prepared, ({ view, request }: ReturnType<typeof certificateToModel>, at) => ({
          view,
          request: fromModel(request),
          proof: proofOf(backupsOf(view, me), ["Prepare", at, view, fromModel(request)]),
        })),
      );
    case "NewView": {
      // A replica that has not asked for this view is represented by its message for another view, or by a fake.
      const genuine = overheard("ViewChange").toSorted((one, other) => +(one.view === view) - +(other.view === view));
      const changes = me.nodes.Replica.map((name: string) => [
        name,
        genuine.findLast(({ from }) => from === name) ?? signed(0, {}),
      ]);
      return { view, ordered: mapped(fields.ordered, fromModel), changes: Object.fromEntries(changes) };
    }
    default: {
      const request = fromModel(fields.request);
      return { ...fields, request, signature: sign(me.name, [type, sequence, view, request]) };
    }
  }
};
