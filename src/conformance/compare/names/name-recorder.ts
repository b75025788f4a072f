/**
 * Records which names a definition's functions use while they run. Code may have inputs and fields that its model
 * lacks, so only a search or a simulation shows that such a name refers to nothing.
 */
import { cached } from "../../../base/support/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import type { NodeContext, Processes, Protocol, Step, Workload } from "../../protocol/definition/index.ts";
import {
  type FieldReadings,
  isRecord,
  readingsByInput,
  resolveReadings,
  stepsOf,
  type TypedData,
} from "../../protocol/runtime/index.ts";
import { comparedVariables } from "../code/compared-fields.ts";
import { isProgram } from "../program/program.ts";
import { inheriting } from "../purity/guard.ts";

/** The ways in which a name can be used. */
export type Use =
  /** The type of an input that arrived, and of one for which the code returned a step. */
  | "input"
  | "handled"
  /** A field of the state: any that `recover` returned, and those named after an `Option` variable. */
  | "state"
  /** A key of `shows` whose function has returned `undefined`, and one whose function has returned anything else. */
  | "unshown"
  | "shown"
  /** A field that an input had, and one that the code read from an input. Recorded for code with `readings`. */
  | "given"
  | "read"
  /** A key of an object that the workload yielded. */
  | "yielded"
  /** `timing` or `properties`, if it returned something other than an object of rules. */
  | "ruleless";

/** The owner of the uses that belong to no process. */
export const definitionOwner = "*";

/** Selects the names with one owner and one use from the result of `NameRecorder.uses`. */
export function namesIn(uses: Iterable<string>, owner: string, use: Use): readonly string[] {
  const prefix = `${owner} ${use} `;
  return [...uses].flatMap((one) => (one.startsWith(prefix) ? one.slice(prefix.length) : [])).sort();
}

type Code = Processes[string];

export class NameRecorder<Definition extends Omit<Protocol, "model">> {
  /** The definition to run. */
  readonly protocol: Definition;
  readonly #names = new Map<string, Set<string>>();

  constructor(model: Model, protocol: Definition) {
    const { processes, workload, timing, properties } = protocol;
    const recorded = Object.entries(processes).map(([name, code]) => [name, this.#process(model, name, code)]);
    this.protocol = {
      ...protocol,
      processes: Object.fromEntries(recorded),
      ...(workload && { workload: this.#workload(workload) }),
      ...(timing && { timing: this.#rules("timing", timing) }),
      ...(properties && { properties: this.#rules("properties", properties) }),
    };
  }

  /** Returns the uses so far as strings, so that those of several runs and workers can be united. */
  uses(): readonly string[] {
    return [...this.#names].flatMap(([prefix, names]) => [...names].map((name) => `${prefix} ${name}`));
  }

  #setOf(owner: string, use: Use): Set<string> {
    return cached(this.#names, `${owner} ${use}`, () => new Set<string>());
  }

  #process(model: Model, owner: string, code: Code): Code {
    const inputs = this.#setOf(owner, "input");
    const handled = this.#setOf(owner, "handled");
    const fields = this.#setOf(owner, "state");
    const options = [owner, ...(code.also ?? [])]
      .flatMap((kind) => comparedVariables(model, kind))
      .flatMap(({ name, type }) => (type.kind === "option" ? name : []));
    const probe = code.readings && !isProgram(code) ? this.#readProbe(owner, code) : undefined;
    return inheriting(code, {
      recover(disk: object, me: NodeContext): unknown {
        const state = code.recover(disk, me);
        if (isRecord(state))
          for (const name of [...Object.keys(state), ...options]) if (name in state) fields.add(name);
        return state;
      },
      step(before: unknown, input: TypedData, me: NodeContext): unknown {
        const result = code.step(before, input, me);
        inputs.add(input.type);
        for (const step of stepsOf(result) as readonly (Step | undefined)[]) {
          handled.add(input.type);
          for (const name of options)
            if (!fields.has(name) && isRecord(step?.state) && name in step.state) fields.add(name);
        }
        probe?.(before, input, me);
        return result;
      },
      ...(code.shows && { shows: this.#shows(owner, code.shows, options) }),
    });
  }

  #shows(owner: string, shows: NonNullable<Code["shows"]>, variables: readonly string[]): Code["shows"] {
    const [unshown, shown] = [this.#setOf(owner, "unshown"), this.#setOf(owner, "shown")];
    const entries = Object.entries(shows).flatMap(([key, show]) => {
      if (!show || !variables.includes(key.replace(/.*\./, ""))) return [];
      const recorded = (state: unknown): unknown => {
        const value = show(state);
        (value === undefined ? unshown : shown).add(key);
        return value;
      };
      return [[key, recorded]];
    });
    return inheriting(shows, Object.fromEntries(entries));
  }

  /** Returns a function that repeats a step to see which fields it reads, until it has read each of its readings. */
  #readProbe(owner: string, code: Code): (state: unknown, input: TypedData, me: NodeContext) => void {
    const [given, read] = [this.#setOf(owner, "given"), this.#setOf(owner, "read")];
    const readings = new Map<string, (type: string) => FieldReadings>();
    const probed = new WeakSet<TypedData>();
    const get = (input: TypedData, field: string | symbol): unknown => {
      if (typeof field === "string" && !(field in Object.prototype)) read.add(field);
      return Reflect.get(input, field);
    };
    return (state, input, me) => {
      for (const field in input) given.add(field);
      const fields = cached(readings, me.name, () => readingsByInput(resolveReadings(code.readings, me)))(input.type);
      if (fields.every(([field]) => read.has(field)) || probed.has(input)) return;
      probed.add(input);
      try {
        code.step(state, new Proxy(input, { get }), me);
      } catch {
        // The step has just succeeded with the plain input, so it needs all of it, as `structuredClone` does.
        for (const [field] of fields) read.add(field);
      }
    };
  }

  #workload(workload: Workload): Workload {
    const yielded = this.#setOf(definitionOwner, "yielded");
    return function* (operation, client) {
      const run = workload(operation, client);
      let next = run.next();
      while (!next.done) {
        if (isRecord(next.value)) for (const key in next.value) yielded.add(key);
        next = run.next(yield next.value);
      }
      return next.value;
    };
  }

  #rules<Argument, Rules>(name: string, create: (argument: Argument) => Rules): (argument: Argument) => Rules {
    return (argument) => {
      const rules = create(argument);
      if (!isRecord(rules)) this.#setOf(definitionOwner, "ruleless").add(name);
      return rules;
    };
  }
}
