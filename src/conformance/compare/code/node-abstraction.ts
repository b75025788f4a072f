/** Converts a node's memory, messages and writes to shared memory to the model's values. */

import { cached } from "../../../base/support/index.ts";
import { is, type Value } from "../../../checker/interpreter/index.ts";
import type { Message, Model } from "../../../language/ir/index.ts";
import { ConversionError } from "../../../traces/logs/index.ts";
import { canonicalText, ImplementationError, modelValueOf, projectFields } from "../../protocol/runtime/index.ts";
import type { Actor } from "../model/adversary.ts";
import { SharedVariables, type Writes } from "../model/shared-variables.ts";
import { type ComparedFields, comparedFields } from "./compared-fields.ts";
import type { Implementation, ModelView } from "./implementation.ts";
import type { NodeState } from "./node-state.ts";
import type { Sender } from "./sender.ts";
import type { Values } from "./values.ts";

export class NodeAbstraction {
  readonly #name: string;
  readonly #implementation: Implementation;
  readonly #model: Model;
  readonly #values: Values;
  readonly #memory: SharedVariables;
  readonly #compared: ComparedFields;
  readonly #sender: Sender;
  /** Caches the model's variables for each class of memory. */
  readonly #abstractions = new Map<number, NodeState["shown"]>();

  constructor(node: Actor, implementation: Implementation, sender: Sender, model: Model, values: Values) {
    this.#name = implementation.me.name;
    this.#implementation = implementation;
    this.#sender = sender;
    this.#model = model;
    this.#values = values;
    this.#memory = new SharedVariables(model, implementation.process.uses ?? []);
    this.#compared = comparedFields(model, node);
  }

  /** Abstracts a memory to the model's variables. Every variant of the memory must give the same values. */
  of(memory: unknown): NodeState["shown"] {
    const variant = this.#implementation.domain.variantOf(memory, `the state of ${this.#name}`);
    return cached(this.#abstractions, variant.of.id, () => {
      const { variants } = this.#values;
      try {
        const shown = this.#variablesOf(memory);
        variants.require([variant], (other) => this.#variablesOf(other).every((value, at) => is(value, shown[at])));
        return shown;
      } catch (problem) {
        variants.separate([variant]);
        throw problem;
      }
    });
  }

  /** The model's view of an effect. Variants can differ in it, for example if the model reads a set as a sequence. */
  modelView(part: Parameters<ModelView>[0]): string {
    try {
      if (part.kind === "share") {
        const writes = this.writesOf(part.writes);
        const written = this.#memory.locations.filter(({ name }) => writes.has(name));
        return canonicalText(
          written.map(({ name, variable }) => this.#values.write(variable.type, writes.get(name)!)),
          "a write",
        );
      }
      const { type, to: _receivers, ...given } = part.message;
      const message = this.#model.messages.find(({ name }) => name === type);
      if (!message) return "";
      const seen = projectFields(this.#values.views, type, this.#sender.sent(message, given).fields);
      return canonicalText(
        this.#values.writeFields(message.fields, this.#values.readFields(message.fields, seen)),
        type,
      );
    } catch (problem) {
      if (problem instanceof ConversionError || problem instanceof ImplementationError) return "no value of the model";
      throw problem;
    }
  }

  #variablesOf(memory: unknown): NodeState["shown"] {
    return this.#compared.map((_field, at) => {
      const value = this.#readVariable(memory, at);
      return value instanceof ConversionError ? undefined : value;
    });
  }

  /** Returns an error message if the node's value for a compared variable is not of the variable's type. */
  conversionErrorAt(memory: unknown, at: number): string | undefined {
    const value = this.#readVariable(memory, at);
    return value instanceof ConversionError ? value.message : undefined;
  }

  #readVariable(memory: unknown, at: number): Value | ConversionError {
    const { name, type, process } = this.#compared[at]!.variable;
    try {
      return this.#values.read(type, modelValueOf(this.#implementation.process.shows, name, memory, process?.name));
    } catch (problem) {
      if (problem instanceof ConversionError) return problem;
      throw problem;
    }
  }

  /** Runs `shows` again, without caches or checks. */
  repeatShows(memory: unknown): void {
    const { shows } = this.#implementation.process;
    if (shows)
      for (const { variable } of this.#compared) modelValueOf(shows, variable.name, memory, variable.process?.name);
  }

  /** Returns the fields of a message as these processes receive them. */
  deliveredFields(message: Message | undefined, to: readonly string[], fields: object): object {
    if (!message || message.name in this.#values.views) return fields;
    try {
      const canonical = this.#values.writeFields(message.fields, this.#values.readFields(message.fields, fields));
      return this.#values.forms.delivered(to, fields, canonical);
    } catch (problem) {
      if (problem instanceof ConversionError) return fields;
      throw problem;
    }
  }

  writesOf(given: { readonly [name: string]: unknown }): Writes {
    const data = new Map<string, unknown>();
    for (const [name, value] of Object.entries(given))
      if (!this.#model.processes.some(({ members }) => members.includes(name))) data.set(name, value);
      else for (const [field, inner] of Object.entries(value as object)) data.set(`${name}.${field}`, inner);
    const writes = new Map<string, Value>();
    for (const [name, value] of data) {
      const location = this.#memory.locations.find((one) => one.name === name);
      const what = `${this.#name} writes ${name} to shared memory`;
      if (!location)
        throw new ImplementationError(`${what}, but the model does not share it`, [
          `shared     ${this.#memory.locations.map((one) => one.name).join(", ")}`,
          "why        it must be declared `shared` in a process, or be a global variable that the code lists in `uses`",
        ]);
      try {
        writes.set(name, this.#values.read(location.variable.type, value));
      } catch (problem) {
        if (problem instanceof ConversionError)
          throw new ImplementationError(`${what} with an invalid value: ${problem.message}`);
        throw problem;
      }
    }
    return writes;
  }
}
