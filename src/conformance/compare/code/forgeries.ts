/**
 * Converts forged model messages to implementation inputs. If the implementation's messages have more fields than the
 * model's, the definition's `forgery` function supplies the rest.
 */

import { cached } from "../../../base/support/index.ts";
import type { Envelope } from "../../../checker/interpreter/index.ts";
import type { Protocol } from "../../protocol/definition/index.ts";
import { canonicalText, wrapThrown } from "../../protocol/runtime/index.ts";
import type { CodeNode, Input } from "./node.ts";
import type { Content } from "./sender.ts";

/** The in-flight messages of one type. */
interface Overheard {
  readonly messages: readonly object[];
}

interface CachedForgery {
  readonly input: Input;
  /** The in-flight messages that the forgery was built from. */
  readonly from: readonly (readonly [type: string, overheard: Overheard])[];
}

type InFlight = ReadonlyMap<string, Content> | undefined;

export class Forgeries {
  /** The message types that the function has asked for so far. */
  readonly overheardTypes = new Set<string>();
  readonly #forgery: NonNullable<Protocol["forgery"]>;
  readonly #nodes: readonly CodeNode[];
  readonly #cache = new WeakMap<Envelope, CachedForgery[]>();
  /** Interns `Overheard` objects so that they can be compared by identity. */
  readonly #known = new Map<string, Overheard>();
  #last: { readonly payload?: InFlight; readonly byType: Map<string, Overheard> } = { byType: new Map() };

  constructor(forgery: NonNullable<Protocol["forgery"]>, nodes: readonly CodeNode[]) {
    this.#forgery = forgery;
    this.#nodes = nodes;
  }

  at(node: CodeNode, envelope: Envelope, payload: InFlight): Input {
    const all = cached(this.#cache, envelope, () => []);
    const found = all.findLast(({ from }) => from.every(([type, then]) => this.#overheard(type, payload) === then));
    if (!found) all.push(this.#make(node, envelope, payload));
    return (found ?? all.at(-1)!).input;
  }

  #make(node: CodeNode, envelope: Envelope, payload: InFlight): CachedForgery {
    const { from: sender, to: _, ...message } = node.inputOf(envelope);
    const asked = new Map<string, Overheard>();
    const overhear = (type: string) => asked.set(type, this.#overheard(type, payload)).get(type)!.messages;
    try {
      const fields = this.#forgery(message, overhear, this.#nodes.find((one) => one.isCalled(sender))!.me);
      for (const type of asked.keys()) this.overheardTypes.add(type);
      return { input: node.inputOf(envelope, fields), from: [...asked] };
    } catch (problem) {
      throw wrapThrown("the definition", problem, `forgery(${canonicalText(message, message.type)})`);
    }
  }

  #overheard(type: string, payload: InFlight): Overheard {
    if (this.#last.payload !== payload) this.#last = { payload, byType: new Map() };
    let overheard = this.#last.byType.get(type);
    if (!overheard) {
      const contents = [...(payload?.values() ?? [])].filter((content) => content.isProjected && content.type === type);
      const byText = new Map(contents.map((content) => [`${content.from} ${content.text}`, content]));
      const texts = [...byText.keys()].sort();
      const key = texts.join("\n");
      overheard = this.#known.get(key) ?? {
        messages: texts.map((text) => byText.get(text)!).map(({ fields, from }) => ({ ...fields, from })),
      };
      this.#known.set(key, overheard);
      this.#last.byType.set(type, overheard);
    }
    return overheard;
  }
}
