/** Declares networks and message types, with each message's senders, receivers and network. */
import { closest, didYouMean } from "../../../base/source/index.ts";
import { cached } from "../../../base/support/index.ts";
import {
  type MessageDeclaration,
  type Name,
  type NetworkDeclaration,
  nodesIn,
  type Statement,
  type Unit,
} from "../../syntax/tree.ts";
import { areConnected, isResettable, noticeName, ownerOfNetwork } from "../model/connections.ts";
import type { Message, Network } from "../model/model.ts";
import type { ProcessKind, ProcessType } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import { nameList } from "../names/name-lists.ts";
import type { Names } from "../names/names.ts";
import { constantSize, recordedSize, resolveFields } from "../names/type-nodes.ts";
import { type NamedNetwork, networksIn } from "../program/networks.ts";
import { reportDuplicate } from "../program/reporter.ts";
import type { FaultSettings, Settings } from "../program/settings.ts";
import { operation } from "../program/size-expressions.ts";

/** The default number of in-flight messages that a network can hold. */
const defaultCapacity = 8;

/** Declares the networks and messages of `unit`, and assigns each message to a network. */
export function declareMessages(context: Context, unit: Unit, names: Names, settings: Settings): void {
  const { capacities, faults } = settings;
  const nodes = unit.declarations.filter((node): node is MessageDeclaration => node.kind === "message");
  const declared = networksIn(unit.declarations);
  for (const [id, node] of declared.entries())
    names.networks.push(
      network(context, names, { ...node, ...(capacities?.has(id) && { capacity: capacities.get(id)! }) }),
    );
  const handlers = handlersIn(unit);
  recordSenders(unit, names);
  const rest = declared.findIndex((node) => node.carries.length === 0);
  for (const [at, node] of declared.entries()) {
    if (node.carries.length === 0 && at !== rest)
      context.report("network-carries", node.span, "more than one network has no `carries` list", {
        hint: "list each network's messages with `carries`",
      });
    for (const name of node.carries) {
      if (
        !nodes.some((message) => message.name.text === name.text) &&
        !(name.text === noticeName && handlers.has(noticeName))
      ) {
        const near = closest(
          name.text,
          nodes.map((message) => message.name.text),
        );
        context.report("unknown-name", name.span, `unknown message \`${name.text}\``, didYouMean(near, name.span));
      }
    }
  }
  for (const node of nodes) {
    const carriers = declared.flatMap((candidate, at) =>
      candidate.carries.some((name) => name.text === node.name.text) ? [at] : [],
    );
    if (carriers.length > 1) context.report("network-carries", node.span, `two networks carry \`${node.name.text}\``);
    const at = carriers[0] ?? rest;
    if (at < 0)
      context.report("network-carries", node.span, `no network carries \`${node.name.text}\``, {
        hint: "add it to a `carries` list, or declare a network without one",
      });
    if (names.messages.has(node.name.text))
      reportDuplicate(context, node.name, names.messages.get(node.name.text)?.span);
    names.messages.set(
      node.name.text,
      message(context, handlers.get(node.name.text) ?? new Set(), names, node, Math.max(0, at)),
    );
  }
  const notified = handlers.get(noticeName);
  if (notified && !names.messages.has(noticeName))
    declareNotice(context, unit, names, declared, notified, faults.get("disconnect"));
}

/**
 * Declares the built-in message that `on disconnect` handles. It travels on the network that lists it in `carries`, or
 * else on the first `fifo` network, where it has a defined position among the other messages. With components, that
 * is the first one of the component whose connections are reset.
 */
function declareNotice(
  context: Context,
  unit: Unit,
  names: Names,
  declared: readonly NetworkDeclaration[],
  notified: ReadonlySet<string>,
  fault: FaultSettings | undefined,
): void {
  const { networks } = names;
  const { span } = unit.declarations
    .flatMap((node) => (node.kind === "process" ? node.body : []))
    .flatMap((code) => (code.kind === "handler" && code.event.kind === "message" ? code.event.message : []))
    .find(({ text }) => text === noticeName)!;
  const of = fault?.values.get("of");
  const affected = of && new Set(nameList(of).map(({ text }) => text));
  const isAffected = ({ name }: ProcessKind): boolean => affected?.has(name) ?? true;
  const incoming = [...names.messages.values()].filter(
    ({ from, to }) =>
      from.kinds.some(isAffected) && to.kinds.some((kind) => notified.has(kind.name) && isAffected(kind)),
  );
  const preferred = (all: readonly Network[]) =>
    all.find(({ discipline }) => discipline === "fifo") ?? all.find(isResettable);
  const used = preferred(networks.filter(({ id }) => incoming.some(({ network }) => network === id)));
  const carrier =
    networks[declared.findIndex(({ carries }) => carries.some(({ text }) => text === noticeName))] ??
    preferred(networks.filter((one) => !used || ownerOfNetwork(one) === ownerOfNetwork(used)));
  if (!carrier || !isResettable(carrier)) {
    context.report("network-carries", span, "`on disconnect` needs a `fifo` or `unordered` network for its notices", {
      hint: "a `set` network, a synchronous network and handshakes have no connections to reset",
    });
    return;
  }
  const everyone = names.everyone().kinds;
  const receivers = everyone.filter(({ name }) => notified.has(name));
  const traffic = { messages: [...names.messages.values()], networks };
  const peers = everyone.filter((kind) => receivers.some((receiver) => areConnected(traffic, kind, receiver)));
  names.messages.set(noticeName, {
    id: names.messages.size,
    name: noticeName,
    fields: [],
    from: { kind: "process", kinds: peers.length > 0 ? peers : everyone },
    to: { kind: "process", kinds: receivers },
    network: carrier.id,
    isNotice: true,
    span,
  });
}

function network(context: Context, names: Names, node: NamedNetwork): Network {
  const capacity = node.capacity && recordedSize(context, names, node.capacity, "a network's capacity");
  const rounds = node.rounds && constantSize(context, names, node.rounds, "the number of rounds");
  if (capacity !== undefined && capacity < 0)
    context.report("empty-type", node.capacity?.span ?? node.span, `a network cannot have a capacity of ${capacity}`);
  if (context.sizes && node.capacity) {
    // A proof is for any capacity, but a handshake is another kind of network.
    const size = context.sizes.of(node.capacity, names);
    if (capacity === 0) context.sizes.pin(size, "a capacity of 0 makes a handshake");
    else context.sizes.assume(operation(">=", size, 1), node.capacity.span);
  }
  const unlimited = node.discipline === "set" || node.discipline === "synchronous";
  if (capacity === 0) {
    const { span } = node;
    if (unlimited)
      context.report(
        "handshake",
        span,
        `a \`network ${node.discipline}\` stores its messages, so it cannot have \`capacity 0\``,
        { hint: "for handshakes, write `network unordered capacity 0`" },
      );
    else if (node.overflow === "drop" || node.overflow === "bound")
      context.report(
        "handshake",
        span,
        "a network with `capacity 0` cannot overflow, because the sender waits for the receiver",
        {
          hint: `remove \`overflow ${node.overflow}\``,
        },
      );
    else
      return {
        id: names.networks.length,
        discipline: "unordered",
        capacitySetting: node.capacitySetting,
        handshake: true,
        capacity: 1,
        each: false,
        overflow: "error",
        maxDuplicates: 0,
        span,
      };
  }
  return {
    id: names.networks.length,
    discipline: node.discipline,
    capacity: capacity ?? (unlimited ? undefined : defaultCapacity),
    capacitySetting: node.capacitySetting,
    each: node.each,
    overflow: node.overflow ?? "error",
    maxDuplicates: 0,
    rounds,
    span: node.span,
  };
}

function recordSenders({ declarations }: Unit, names: Names): void {
  for (const node of declarations) {
    const kind = node.kind === "process" && names.kinds.get(node.name.text);
    if (!kind) continue;
    for (const one of nodesIn(node) as readonly Statement[])
      if (one.kind === "send" || one.kind === "broadcast" || one.kind === "reply")
        cached(names.senders, one.message.name.text, () => new Set<ProcessKind>()).add(kind);
  }
}

/** Maps each message name to the names of the processes that handle it. */
function handlersIn({ declarations }: Unit): ReadonlyMap<string, ReadonlySet<string>> {
  const handlers = new Map<string, Set<string>>();
  for (const process of declarations) {
    if (process.kind !== "process") continue;
    for (const code of process.body) {
      if (code.kind !== "handler" || code.event.kind !== "message") continue;
      const message = code.event.message.text;
      handlers.set(message, (handlers.get(message) ?? new Set()).add(process.name.text));
    }
  }
  return handlers;
}

function message(
  context: Context,
  handlers: ReadonlySet<string>,
  names: Names,
  node: MessageDeclaration,
  at: number,
): Message {
  const everyone = names.everyone();
  const handled: ProcessType = {
    kind: "process",
    kinds: everyone.kinds.filter((kind) => handlers.has(kind.name)),
  };
  const ends = (given: readonly Name[], fallback: ProcessType): ProcessType => {
    if (given.length === 0) return fallback;
    const kinds = given.flatMap((name) => {
      const kind = names.kinds.get(name.text);
      if (kind) return [kind];
      const near = closest(name.text, names.kinds.keys());
      context.report("unknown-name", name.span, `unknown process \`${name.text}\``, didYouMean(near, name.span));
      return [];
    });
    return { kind: "process", kinds: everyone.kinds.filter((kind) => kinds.includes(kind)) };
  };
  // By default, a message stays among the processes of the model that declares it, and those that send it.
  const { component } = node.span;
  const own = new Set(component?.names.values());
  const senders = names.senders.get(node.name.text);
  const kinds = everyone.kinds.filter(
    (kind) => (component ? own.has(kind.name) : !kind.name.includes(".")) || senders?.has(kind),
  );
  const peers: ProcessType = kinds.length > 0 ? { kind: "process", kinds } : everyone;
  const to = ends(node.to, handled.kinds.length > 0 ? handled : peers);
  const plain = node.fields.map(({ name, type }) => ({ name, type }));
  const fields = resolveFields(context, names, plain).map((field, position): Message["fields"][number] =>
    node.fields[position]!.ghost ? { ...field, isGhost: true } : field,
  );
  const omittedFields = context.isForCode ? fields.filter(({ isGhost }) => isGhost) : [];
  return {
    id: names.messages.size,
    name: node.name.text,
    fields: fields.filter((field) => !omittedFields.includes(field)),
    ...(omittedFields.length > 0 && { omittedFields }),
    from: ends(node.from, peers),
    to,
    // All handshake messages share one slot, so that a second handshake in the same step overflows it.
    network: names.networks[at]?.handshake ? names.networks.findIndex(({ handshake }) => handshake) : at,
    span: node.span,
  };
}
