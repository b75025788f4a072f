/** Formats the edits of a model variant. */
import { unreachable } from "../../../base/support/index.ts";
import type { Declaration, RemovalTarget, TaskStep, Unit, VariantEdit } from "../tree/index.ts";
import { DeclarationPrinter } from "./declarations.ts";
import { quoted } from "./expressions.ts";
import type { Doc } from "./layout.ts";
import type { Entry } from "./statements.ts";

type Opened = Extract<VariantEdit, { kind: "open process" | "open task" }>;

export class VariantPrinter extends DeclarationPrinter {
  /** The declarations and edits of a unit, in source order. */
  protected unitEntries({ declarations, variant }: Unit): readonly Entry[] {
    return inOrder([...declarations.map((item) => this.#entry(item)), ...this.#edits(variant?.edits ?? [])]);
  }

  #entry(item: Declaration | TaskStep): Entry {
    return { span: item.span, doc: item.doc, print: () => ("kind" in item ? this.declaration(item) : this.step(item)) };
  }

  #edits(edits: readonly VariantEdit[] | Opened["edits"]): readonly Entry[] {
    return edits.map((edit): Entry => {
      const { span } = edit;
      switch (edit.kind) {
        case "replace": {
          const { doc, print } = this.#entry(edit.by);
          return { span, doc, print: () => ["replace ", print()] };
        }
        case "remove": {
          const because = ` because ${quoted(edit.because)}`;
          return { span, doc: edit.doc, print: () => ["remove ", this.#target(edit.target), because] };
        }
        case "open process":
        case "open task":
          return { span, doc: edit.doc, print: () => this.#opened(edit) };
        default:
          return unreachable(edit);
      }
    });
  }

  #opened(edit: Opened): Doc {
    const [word, own] = edit.kind === "open task" ? ["task ", edit.steps] : ["process ", edit.body];
    const entries = inOrder([...own.map((item) => this.#entry(item)), ...this.#edits(edit.edits)]);
    return [word, edit.name.text, " ", this.braces(entries, { ...edit.span, start: edit.name.span.end })];
  }

  #target(target: RemovalTarget): Doc {
    switch (target.kind) {
      case "name":
        return target.name.text;
      case "handler":
        return ["on ", this.event(target.event)];
      case "fault":
        return `fault ${target.fault.text}`;
      case "satisfies":
      case "refines":
        return `${target.kind} ${target.target.text}`;
    }
  }
}

const inOrder = (entries: readonly Entry[]): readonly Entry[] =>
  [...entries].sort((a, b) => a.span.start - b.span.start);
