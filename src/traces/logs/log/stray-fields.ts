/** Collects the unknown fields of events that may hold an argument, or a field of a message, in the wrong place. */
import type { EventLine, HeaderLine } from "../../../base/log/index.ts";
import { isObject, type JsonObject } from "../../input/index.ts";
import type { ParsedLine } from "./parse-line.ts";

export interface StrayField {
  /** Where the field would have an effect. */
  readonly place: "args" | "fields";
  /** The logged name of the action or the message. */
  readonly owner: string;
  readonly name: string;
  /** The first line that has it. */
  readonly line: number;
}

const maxFields = 1000;

export class StrayFields {
  readonly #found = new Map<string, StrayField>();

  get all(): readonly StrayField[] {
    return [...this.#found.values()];
  }

  add({ action, args }: EventLine, { record, msg, ignored }: ParsedLine, { logged }: HeaderLine, line: number): void {
    const collect = (place: StrayField["place"], owner: unknown, holder: JsonObject, given: unknown) => {
      for (const key of ignored) {
        const value = holder[key];
        if (typeof owner !== "string" || value === undefined) continue;
        for (const name of [key, ...(isObject(value) ? Object.keys(value) : [])]) {
          const id = `${place} ${owner} ${name}`;
          if (!Object.hasOwn(given ?? {}, name) && !this.#found.has(id) && this.#found.size < maxFields)
            this.#found.set(id, { place, owner, name, line });
        }
      }
    };
    if (logged.args) collect("args", action, record, args);
    for (const view of logged.msg && isObject(msg) ? Object.values(msg).flat() : [])
      if (isObject(view)) collect("fields", view.message, view, view.fields);
  }
}
