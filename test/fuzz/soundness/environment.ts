/** Generates the environment of a random model: messages, networks and faults. */
import { overflowClause } from "../overflow-clause.ts";
import { type Profile, randomShape, wideShape } from "./declarations.ts";
import type { GenContext } from "./reads.ts";
import { count, write } from "./shapes.ts";
import type { Kind, Message, Network } from "./world.ts";

/** Declares the messages and their networks. */
export function declareMessages(gen: GenContext, profile: Profile): string[] {
  const { dice, world } = gen;
  if (!profile.messages) return [];
  const lines: string[] = [];
  const networks = Array.from({ length: dice.chance(25) ? 2 : 1 }, (_, at) =>
    randomNetwork(gen, profile.rounds && at === 0),
  );
  if (profile.rounds) world.rounds = dice.between(1, 2);
  for (const [at, { network, text }] of networks.entries()) {
    const messages = Array.from({ length: dice.between(1, at === 0 ? 2 : 1) }, () => randomMessage(gen, network));
    const carries = at < networks.length - 1 ? ` carries ${messages.map(({ name }) => name).join(", ")}` : "";
    world.messages.push(...messages);
    lines.push(...messages.map(writeMessage), `${text}${carries}`.replace("ROUNDS", String(world.rounds)));
  }
  // Declare networks after messages. A network without `carries` takes the remaining messages.
  return [
    ...lines.filter((line) => line.startsWith("message")),
    ...lines.filter((line) => !line.startsWith("message")),
  ];
}

function randomNetwork({ dice, world }: GenContext, rounds: boolean): { network: Network; text: string } {
  if (rounds) {
    const network: Network = { discipline: "synchronous", overflow: "error", capacity: undefined };
    return { network, text: "network synchronous rounds ROUNDS" };
  }
  const discipline = dice.one(["unordered", "unordered", "fifo", "set"] as const);
  const overflow = world.risky && dice.chance(30) ? "error" : dice.one(["drop", "block", "bound"] as const);
  const unlimited = discipline === "set" ? 70 : 10;
  const capacity = dice.chance(unlimited) ? undefined : dice.between(1, dice.chance(15) ? 6 : 2);
  const each = dice.chance(30) ? " each" : "";
  const rest = overflowClause(overflow);
  const limit = capacity === undefined ? "" : ` capacity ${capacity}${each}${rest}`;
  return { network: { discipline, overflow, capacity }, text: `network ${discipline}${limit}` };
}

function randomMessage(gen: GenContext, network: Network): Message {
  const { dice, world } = gen;
  const some = (kinds: readonly Kind[]) => (dice.chance(60) ? [dice.one(kinds)] : [...kinds]);
  const fields = Array.from({ length: dice.between(0, 2) }, () => ({
    name: world.fresh("m"),
    shape: dice.chance(10) ? wideShape(gen) : randomShape(gen, 4),
  }));
  return { name: world.fresh("M"), fields, from: some(world.kinds), to: some(world.kinds), network };
}

function writeMessage({ name, fields, from, to }: Message): string {
  const ends = (kinds: readonly Kind[]) => kinds.map(({ members: { name: kind } }) => kind).join(" | ");
  const content = fields.map((field) => `${field.name}: ${write(field.shape)}`).join(", ");
  return `message ${name}${content === "" ? "" : ` { ${content} }`} from ${ends(from)} to ${ends(to)}`;
}

export const countContents = ({ fields }: Message): number => fields.reduce((all, { shape }) => all * count(shape), 1);

/** A forged message can have any contents, so only messages with few values may be forged. */
const isForgeable = (message: Message): boolean => countContents(message) <= 24;

const hasConnections = ({ network }: Message): boolean => ["fifo", "unordered"].includes(network.discipline);

/** The process types to which processes of this type have connections. */
function peersOf({ world }: GenContext, kind: Kind): readonly Kind[] {
  const links = (one: Kind, other: Kind) =>
    world.messages.some(
      (message) => hasConnections(message) && message.from.includes(one) && message.to.includes(other),
    );
  return world.kinds.filter(
    (other) => (other !== kind || kind.members.names.length > 1) && (links(kind, other) || links(other, kind)),
  );
}

/** The built-in message that `on disconnect` handles, if processes of this type can get it. */
export function noticeFor(gen: GenContext, kind: Kind): readonly Message[] {
  const { faults, kinds, messages } = gen.world;
  const peers = peersOf(gen, kind);
  if (!faults.has("disconnect") || peers.length === 0) return [];
  // The sender's type also includes the peers of the other types that have the handler.
  const from = kinds.filter((other) => peersOf(gen, other).length > 0);
  return [{ name: "disconnect", fields: [], from, to: [kind], network: messages.find(hasConnections)!.network }];
}

/** Random code may ask whether a message on a `set` network was `sent`, which an attacker rules out. */
const isAttackable = (message: Message): boolean =>
  isForgeable(message) && !["synchronous", "set"].includes(message.network.discipline);

export function declareFaults(gen: GenContext, profile: Profile): string[] {
  const { dice, world } = gen;
  if (!profile.faults) return [];
  const timed = world.kinds.some(({ timers }) => timers.length > 0);
  const travelling = world.messages.some(({ network }) => !["synchronous", "set"].includes(network.discipline));
  const possible = [
    ...["crash", "crash", "pause"],
    ...(travelling ? ["loss", "duplication", "partition", "loss"] : []),
    ...(world.kinds.some((kind) => peersOf(gen, kind).length > 0) ? ["disconnect", "disconnect"] : []),
    ...(world.messages.length > 0 && world.messages.every(isForgeable) ? ["byzantine"] : []),
    ...(world.messages.some(isAttackable) ? ["attacker"] : []),
    ...(timed ? ["drift", "drift"] : []),
    "restart",
  ];
  const chosen = [...new Set(Array.from({ length: dice.between(1, 2) }, () => dice.one(possible)))];
  if (chosen.includes("byzantine") && chosen.includes("attacker")) chosen.splice(chosen.indexOf("attacker"), 1);
  for (const fault of chosen) world.faults.add(fault);
  return chosen.map((fault) => `fault ${fault}${settings(gen, fault)}`);
}

function settings(gen: GenContext, fault: string): string {
  const { dice, world } = gen;
  if (fault === "disconnect") return dice.chance(80) ? ` { total: ${dice.between(1, 2)} }` : "";
  const given: string[] = [];
  if (fault === "attacker") {
    const secrets = world.types.flatMap((shape) =>
      (shape.kind === "variant" || (shape.kind === "members" && !shape.process)) && dice.chance(60) ? [shape.name] : [],
    );
    return ` { of: ${dice.one(world.messages.filter(isAttackable)).name}, secrets: {${secrets.join(", ")}} }`;
  }
  const kind = dice.one(world.kinds).members;
  if (fault === "loss" || fault === "duplication") {
    // A `set` network cannot lose or duplicate messages.
    const losable = world.messages.filter(({ network }) => network.discipline !== "set");
    if (dice.chance(40) || losable.length < world.messages.length) given.push(`of: ${dice.one(losable).name}`);
  } else if (dice.chance(40)) given.push(`of: ${kind.name}`);
  if (fault === "byzantine") {
    if (dice.chance(30)) given.push(`forges: {${dice.one(world.messages).name}}`);
    return given.length === 0 ? "" : ` { ${given.join(", ")} }`;
  }
  if (fault !== "loss" && fault !== "duplication" && fault !== "restart" && dice.chance(50)) given.push("atOnce: 1");
  if (dice.chance(80) || fault === "duplication") given.push(`total: ${dice.between(1, 2)}`);
  if (fault === "crash" && dice.chance(25)) given.push("restart: False");
  return given.length === 0 ? "" : ` { ${given.join(", ")} }`;
}
