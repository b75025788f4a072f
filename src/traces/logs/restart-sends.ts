/**
 * Finds the messages that the model sends on a restart whose line has no `msg.sent`, and that no other line shows. The
 * code may never have sent them.
 */
import type { HeaderLine } from "../../base/log/index.ts";
import type { Machine } from "../../checker/interpreter/index.ts";
import type { Unchecked } from "./log/unchecked-data.ts";
import { envelopeKey } from "./message-faults.ts";
import type { MessageTracker } from "./message-tracker.ts";
import type { SearchNode } from "./search-node.ts";

export class RestartSends {
  readonly #machine: Machine;
  readonly #messages: MessageTracker;
  /** In a log of steps, a restart without `msg.sent` must send nothing. */
  readonly #applies: boolean;
  /** The name of each such message and the line of its restart, by `envelopeKey`. */
  readonly #unseen = new Map<string, { readonly name: string; readonly line: number }>();

  constructor({ logged }: HeaderLine, machine: Machine, messages: MessageTracker) {
    this.#machine = machine;
    this.#messages = messages;
    this.#applies = logged.msg && !logged.steps;
  }

  get unchecked(): readonly Unchecked[] {
    const all = [...this.#unseen.values()];
    if (!all[0]) return [];
    const text = `the model sends ${all[0].name} on restart, but no line shows that message; add \`msg.sent\` to the \`restart\` line`;
    return [{ text, lines: { first: all[0].line, count: new Set(all.map(({ line }) => line)).size } }];
  }

  /** Takes the next move of the path. */
  follow(searchNode: SearchNode): void {
    const { item, steps = [] } = searchNode.via ?? {};
    if (!this.#applies || !item) return;
    const isOmitted = item.kind === "fault" && item.fault.fault === "restart" && !item.fault.msg?.sent;
    for (const { label, sent } of steps) {
      if (label.envelope && label.action.receives && this.#unseen.size > 0)
        this.#unseen.delete(envelopeKey(this.#machine, label.envelope));
      for (const { envelope } of isOmitted ? sent : [])
        if (!this.#messages.hasLossLine(envelope, searchNode))
          this.#unseen.set(envelopeKey(this.#machine, envelope), { name: envelope.message.name, line: item.line });
    }
  }
}
