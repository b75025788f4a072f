/**
 * The wire protocol of a stateful program: the greeting, and the requests `boot`, `step` and `drop`. It is specified in
 * `docs/reference/protocol-api.md`.
 */

import { canonicalText, type FieldValue, isRecord, type Self } from "../../protocol/runtime/index.ts";
import { detailLines, type ProgramChannel } from "./program-channel.ts";
import { questionText } from "./program-json.ts";
import { stepsIn } from "./program-steps.ts";

const protocolName = "lockstep-stateful/";
const protocolVersion = `${protocolName}1`;

/** When two states of a node count as one: if they have the same inputs, the same `id`, or show the same. */
export type Identity = (typeof identities)[number];
const identities = ["history", "id", "shows"] as const;

export interface Greeting {
  readonly identity: Identity;
  /** The program's own wording for which states are merged. */
  readonly assumption?: string | undefined;
}

interface RawGreeting {
  readonly protocol: string;
  readonly [field: string]: unknown;
}

export const isGreeting = (answer: unknown): answer is RawGreeting =>
  isRecord(answer) && typeof answer.protocol === "string" && answer.protocol.startsWith(protocolName);

/** A node in the program's memory. It lasts as long as that instance of the program. */
export interface Handle {
  readonly number: number;
  readonly instance: number;
}

/** The answer to `boot` or `step`. */
export interface Answer {
  readonly shows: { readonly [variable: string]: unknown };
  readonly id?: string | number;
  /** The fields behind `id`, from which a search that does not end names those that grow. */
  readonly fields?: readonly FieldValue[] | undefined;
  readonly effects: readonly object[];
  /** The program asserts that the input has not changed the node's memory. */
  readonly isUnchanged?: boolean;
  /** Set if the node has panicked or thrown. Nothing else is then known about it. */
  readonly error?: {
    readonly message: string;
    readonly stack: string;
    /** The node is not at fault: the adapter cannot describe it. */
    readonly isUndecided?: boolean;
    /** The node may be right, but does something that the adapter cannot control. */
    readonly isUncheckable?: boolean;
  };
}

/** Consecutive requests to one node. */
export interface Run {
  readonly me: Self;
  /** The node to continue. Without it, the first event is a disk, from which a new node is booted. */
  readonly handle?: Handle | undefined;
  /** The JSON of each input. */
  readonly events: readonly string[];
  /** The number of leading events that are only replayed: their answers are ignored, unless they are errors. */
  readonly replayed: number;
  readonly needsId: boolean;
}

const ignored: Answer = { shows: {}, effects: [] };

export class StatefulSession {
  readonly greeting: Greeting;
  readonly #channel: ProgramChannel;
  /** The request to which the program answers with its greeting. */
  readonly #opening: string;
  /** The JSON of each `me`. */
  readonly #contexts = new WeakMap<Self, string>();
  #handles = 0;
  /** Nodes to drop along with the next requests. */
  readonly #unused: Handle[] = [];

  constructor(channel: ProgramChannel, opening: string, greeting: RawGreeting) {
    this.#channel = channel;
    this.#opening = opening;
    this.greeting = this.#readGreeting(greeting);
  }

  get command(): string {
    return this.#channel.command;
  }

  get isSilent(): boolean {
    return this.#channel.isSilent;
  }

  isAlive(handle: Handle): boolean {
    return handle.instance === this.#channel.instance;
  }

  drop(handle: Handle): void {
    this.#unused.push(handle);
  }

  /** Drops the nodes now, instead of along with the next requests. */
  sendDrops(): void {
    const drops = this.#takeDrops();
    if (drops.length > 0) this.#channel.exchange(drops, () => {});
  }

  /** Returns one answer for each event. An error is the last answer. The caller must drop the handle. */
  run({ me, handle: given, events, replayed, needsId }: Run): { handle: Handle; answers: readonly Answer[] } {
    const channel = this.#channel;
    if (channel.instance === undefined) this.#greet();
    const handle = given ?? { number: ++this.#handles, instance: channel.instance! };
    const drops = this.#takeDrops();
    const hasId = needsId && this.greeting.identity === "id";
    const wanted = hasId ? '["shows","id"]' : '["shows"]';
    const requests = events.map((event, at) => {
      const rest = `"want":${at < replayed ? "[]" : wanted}`;
      return at === 0 && !given
        ? `{"op":"boot","handle":${handle.number},"disk":${event},"me":${this.#textOf(me)},${rest}}`
        : `{"op":"step","handle":${handle.number},"input":${event},${rest}}`;
    });
    let count = events.length;
    const answers = channel.exchange([...drops, ...requests], (answer, line) => {
      const at = line - drops.length;
      if (!isRecord(answer)) throw channel.failure("must answer every request with an object");
      if (at < 0 || at >= count) return ignored;
      if (answer.error === undefined || answer.error === null)
        return at < replayed ? ignored : this.#read(answer, me, at === 0 && !given, hasId);
      count = at + 1;
      const [message, stack] = [textOf(answer.error), textOf(answer.stack ?? "")];
      const [isUndecided, isUncheckable] = [answer.undecided === true, answer.uncheckable === true];
      return { ...ignored, error: { message, stack, isUndecided, isUncheckable } };
    });
    return { handle, answers: answers.slice(drops.length, drops.length + count) };
  }

  #takeDrops(): readonly string[] {
    const alive = this.#unused.splice(0).filter((one) => this.isAlive(one));
    return alive.map(({ number }) => `{"op":"drop","handle":${number}}`);
  }

  #textOf(me: Self): string {
    if (!this.#contexts.has(me)) this.#contexts.set(me, questionText(me));
    return this.#contexts.get(me)!;
  }

  #greet(): void {
    const [greeting] = this.#channel.exchange([this.#opening], (answer) => answer);
    if (!isGreeting(greeting) || this.#readGreeting(greeting).identity !== this.greeting.identity)
      throw this.#channel.failure("was restarted, and did not repeat its greeting");
  }

  #readGreeting({ protocol, identity, assumption }: RawGreeting): Greeting {
    if (protocol !== protocolVersion)
      throw this.#channel.failure(
        `speaks ${protocol}, but this version of Lockstep speaks ${protocolVersion}; use the adapter library of this version`,
      );
    const known = identities.find((one) => one === identity);
    if (!known) throw this.#channel.failure('must greet with an `identity` of "history", "id" or "shows"');
    return { identity: known, assumption: typeof assumption === "string" ? assumption : undefined };
  }

  #read(answer: { readonly [field: string]: unknown }, me: Self, isBoot: boolean, hasId: boolean): Answer {
    const channel = this.#channel;
    const { shows, id, fields, unchanged } = answer;
    const unknown = Object.keys(answer).find((field) => !answerFields.includes(field));
    if (unknown !== undefined)
      throw channel.failure(
        `answered with the unknown field \`${unknown}\`; an answer may have ${answerFields.join(", ")}`,
      );
    if (!isRecord(shows)) throw channel.failure("must answer with `shows`, an object with the model's variables");
    if (hasId && typeof id !== "string" && !Number.isSafeInteger(id))
      throw channel.failure(
        'must answer with an `id`, a string or an integer below 2^53, because its `identity` is "id"',
      );
    if (fields !== undefined && !(Array.isArray(fields) && fields.every(Array.isArray)))
      throw channel.failure("answered with `fields` that are not a list of pairs `[name, value]`");
    const effects = stepsIn(answer.effects, me.name, channel);
    if (isBoot && effects.length > 0)
      throw channel.failure(
        "answered `boot` with effects; return them for the input `start` or `restart`, which follows",
      );
    if (effects.some((step) => "state" in step))
      throw channel.failure(
        "answered with `state` among its effects; a stateful program reports its variables in `shows`",
      );
    return {
      shows,
      effects,
      fields: fields as Answer["fields"],
      ...(hasId && { id: id as string | number }),
      isUnchanged: unchanged === true,
    };
  }
}

const answerFields: readonly string[] = ["shows", "id", "effects", "unchanged", "error", "stack", "fields"];

const textOf = (data: unknown): string => (typeof data === "string" ? data : canonicalText(data, "an error"));

/** The message and the details for a node's panic or exception. */
export const errorReport = (command: string, { message, stack, isUncheckable }: NonNullable<Answer["error"]>) => ({
  message: `\`${command}\` ${isUncheckable ? "cannot be checked" : "failed"}: ${message.split("\n")[0]}`,
  details: [...detailLines("error", message.includes("\n") ? message : ""), ...detailLines("stack", stack)],
});

/** The result of `step` for a process: the effects, starting with the new state if there is one. */
export function withState(effects: readonly object[], state: object | undefined): readonly object[] {
  return state === undefined ? effects : [{ state, ...effects[0] }, ...effects.slice(1)];
}
