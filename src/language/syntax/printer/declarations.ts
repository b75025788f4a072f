/** Formats declarations. */

import type { Span } from "../../../base/source/index.ts";
import { unreachable } from "../../../base/support/index.ts";
import { isStepVerb } from "../grammar/runs.ts";
import type {
  Cites,
  CodeDeclaration,
  CodeTarget,
  Declaration,
  ExpectedOutcome,
  Expression,
  FairAtom,
  FieldDeclaration,
  HandlerEvent,
  MappingDeclaration,
  Name,
  NetworkDeclaration,
  ObjectDeclaration,
  RunStep,
  RunTarget,
  Setting,
  TaskStep,
} from "../tree/index.ts";
import { names, quoted } from "./expressions.ts";
import { align, choice, type Doc, group, hardLine, indent, intersperse, line, softLine } from "./layout.ts";
import { StatementPrinter } from "./statements.ts";

type Of<Kind extends Declaration["kind"]> = Extract<Declaration, { kind: Kind }>;

const isCode = (declaration: Declaration): declaration is CodeDeclaration =>
  /^(?:handler|action|task|procedure|define|after|loop invariant)$/.test(declaration.kind);

export class DeclarationPrinter extends StatementPrinter {
  declaration(d: Declaration): Doc {
    if (isCode(d)) return this.#code(d);
    switch (d.kind) {
      case "param":
        return this.after(["param ", d.name.text, d.type ? [": ", this.type(d.type)] : "", " ="], d.value);
      case "assume":
        return this.after("assume", d.condition);
      case "type": {
        if (!d.definition) return ["type ", d.name.text];
        const definition = this.type(d.definition);
        const head = ["type ", d.name.text, " ="];
        return d.definition.kind === "variantType" ? group(head, indent(line, definition)) : [head, " ", definition];
      }
      case "message": {
        const fields = d.fields.length > 0 ? [" ", this.fields(d.fields, { ...d.span, start: d.name.span.end })] : "";
        const kinds = (word: string, list: typeof d.from) =>
          list.length > 0 ? ` ${word} ${list.map(({ text }) => text).join(" | ")}` : "";
        return ["message ", d.name.text, fields, kinds("from", d.from), kinds("to", d.to)];
      }
      case "network":
        return this.#network(d);
      case "field":
        return this.#field(d);
      case "process":
        return this.#process(d);
      case "fault": {
        const head = ["fault ", d.fault.text];
        return d.settings ? [head, " ", this.settings(d.settings, { ...d.span, start: d.fault.span.end })] : head;
      }
      case "fair":
        return this.#fair(d);
      case "satisfies":
      case "refines":
        return this.#mapping(d);
      case "property": {
        const modifier = d.modifier ? `${d.modifier} ` : "";
        const cites = d.cites.map((cite) => [" ", this.cites(cite)]);
        const head = [modifier, d.form, " ", d.name.text, ...cites, indent(this.#using(d.uses)), ":"];
        return this.after(head, d.formula, !d.uses);
      }
      case "terminal":
        return this.after("terminal when", d.condition);
      case "constraint":
      case "initially":
        return this.after(d.kind, d.condition);
      case "object":
        return this.#object(d);
      case "history": {
        const settings = d.settings ? [" with ", this.settings(d.settings, { ...d.span, start: d.by.span.end })] : "";
        return ["history ", d.name.text, ": ", d.object.text, " by ", d.by.text, settings];
      }
      case "include": {
        const settings = d.settings ? [" with ", this.settings(d.settings, { ...d.span, start: d.name.span.end })] : "";
        return ["include ", d.model.text, " as ", d.name.text, settings];
      }
      case "check": {
        const { family } = d;
        const before = family?.where ?? family?.binders.at(-1)?.domain ?? d.name;
        const values = family ? group(" for ", this.binders(family.binders), indent(this.where(family.where))) : "";
        const settings = this.settings(d.settings, { ...d.span, start: before.span.end });
        const checks = d.checks ? [line, "checks ", names(d.checks)] : "";
        const outcomes = d.outcomes.map(outcomeText).join(", ");
        return group("check ", d.name.text, values, " ", settings, indent(checks, line, "expect ", outcomes));
      }
      case "proof":
        return this.#proof(d);
      case "run":
        return this.#run(d);
      default:
        return unreachable(d);
    }
  }

  cites({ texts }: Cites): Doc {
    return ["cites ", texts.map(quoted).join(", ")];
  }

  #proof(d: Of<"proof">): Doc {
    // Comments after the closing brace belong to the first clause.
    const close = closingBrace(d.span, (d.settings.at(-1) ?? d.name).span.end);
    const settings = this.settings(d.settings, { ...d.span, start: d.name.span.end, end: close });
    const separator = d.clauses.length > 1 ? hardLine : line;
    const clauses = d.clauses.map(({ names, uses, ranks, span }) => [
      this.#breakBefore(span, separator),
      "proves",
      indent(this.#wrapped(names)),
      this.#using(uses),
      ranks ? this.#decreases(ranks) : "",
    ]);
    return ["proof ", d.name.text, " ", settings, group(indent(clauses))];
  }

  /** If the ranks do not fit on one line, each starts its own. */
  #decreases(ranks: readonly Expression[]): Doc {
    const items = ranks.map((rank, at) => [
      at > 0 ? "," : "",
      this.#breakBefore(rank.span, line),
      this.expression(rank),
    ]);
    return group(indent(line, "decreases", group(indent(items))));
  }

  #using(uses: readonly Name[] | undefined): Doc {
    return uses ? indent(this.#wrapped(uses, "using ")) : "";
  }

  /** A list of names that fills each line. */
  #wrapped(list: readonly Name[], word = ""): Doc {
    return list.map(({ text, span }, at) => [
      at > 0 ? "," : "",
      group(this.#breakBefore(span, line), at > 0 ? "" : word, text),
    ]);
  }

  /** `separator`, with the comments that precede `span`. */
  #breakBefore({ start }: Span, separator: Doc): Doc {
    return [this.commentsBefore(start).map(({ own, layout }) => (own ? [hardLine, layout] : layout)), separator];
  }

  #network(d: NetworkDeclaration): Doc {
    return [
      "network ",
      d.discipline,
      this.part(" rounds ", d.rounds),
      this.part(" capacity ", d.capacity),
      d.each ? " each" : "",
      d.overflow ? ` overflow ${d.overflow}` : "",
      d.carries.length > 0 ? [" carries ", names(d.carries)] : "",
    ];
  }

  #field(d: FieldDeclaration): Doc {
    const type = this.type(d.type);
    const head: Doc = [
      d.storage,
      d.timer ? " timer " : " ",
      d.optional ? "optional " : "",
      d.name.text,
      ": ",
      indent(type),
    ];
    return d.initial ? this.after([head, " ", this.spell(d.initial.symbol)], d.initial.value) : head;
  }

  #process(d: Of<"process">): Doc {
    const range = d.range ? ["[", this.expression(d.range), "]"] : "";
    const head: Doc = ["process ", d.name.text, " as ", d.alias.text, range, d.ordered ? " ordered " : " "];
    return [head, this.braces(this.#entries(d.body), after(d.span, d.range?.span.end ?? d.alias.span.end))];
  }

  #entries(declarations: readonly Declaration[]) {
    return declarations.map((declaration) => ({
      span: declaration.span,
      doc: declaration.doc,
      print: () => this.declaration(declaration),
    }));
  }

  // Code

  #code(d: CodeDeclaration): Doc {
    switch (d.kind) {
      case "handler":
        return [this.#guarded(["on ", this.event(d.event)], d.guard, d.bound), " ", this.block(d.body)];
      case "action": {
        const binders = d.binders.length > 0 ? ["(", this.binders(d.binders), ")"] : "";
        const head = [d.urgent ? "urgent action " : "action ", d.name.text, binders];
        return [this.#guarded(head, d.guard, d.bound), " ", this.block(d.body)];
      }
      case "task": {
        const steps = d.steps.map((step) => ({
          span: step.span,
          doc: step.doc,
          print: () => this.step(step),
        }));
        return [
          d.shared ? "shared task " : "task ",
          d.name.text,
          " ",
          this.braces(steps, after(d.span, d.name.span.end)),
        ];
      }
      case "procedure":
        return ["procedure ", d.name.text, this.parameters(d.parameters), " ", this.block(d.body)];
      case "define": {
        const parameters = d.parameters ? this.parameters(d.parameters) : "";
        const result = d.result ? [": ", this.type(d.result)] : "";
        return this.after(["define ", d.name.text, parameters, result, " ="], d.value);
      }
      case "after":
        return ["after ", targetText(d.target), d.sender ? ` from ${d.sender.text} ` : " ", this.block(d.body)];
      case "loop invariant": {
        const head = `loop invariant ${d.name.text} in ${targetText(d.target)} for ${d.variable.text}`;
        return this.after([head, indent(this.#using(d.uses)), ":"], d.formula, !d.uses);
      }
      default:
        return unreachable(d);
    }
  }

  protected step({ name, guard, bound, body }: TaskStep): Doc {
    return [this.#guarded(["step ", name.text], guard, bound), " ", this.block(body)];
  }

  protected event(event: HandlerEvent): Doc {
    if (event.kind === "restart") return "restart";
    if (event.kind === "round") return ["round", this.part(" ", event.index)];
    return [event.message.text, event.from ? ` from ${event.from.text}` : ""];
  }

  /**
   * A header with its guard and bound. If they do not fit, each goes on its own line, indented further than the body.
   */
  #guarded(head: Doc, guard: Expression | undefined, bound: Expression | undefined): Doc {
    const parts: Doc[] = [];
    if (guard) parts.push(line, "when ", indent(this.expression(guard)));
    if (bound) parts.push(line, "bound ", indent(this.expression(bound)));
    return group(head, indent(indent(...parts)));
  }

  #object(d: ObjectDeclaration): Doc {
    const fields = this.#entries(d.fields);
    const operations = d.operations.map(({ name, parameters, result, body, span }) => ({
      span,
      print: () => {
        const head = ["op ", name.text, this.parameters(parameters), result ? [": ", this.type(result)] : ""];
        return [head, " ", this.block(body)];
      },
    }));
    const entries = [...fields, ...operations].sort((a, b) => a.span.start - b.span.start);
    return ["object ", d.name.text, " ", this.shortBraces(entries, after(d.span, d.name.span.end), ";")];
  }

  // Fairness and mappings

  #fair(d: Of<"fair">): Doc {
    const targets = d.targets.map(({ atoms, grouped, as }): Doc => {
      const alternatives = intersperse(atoms.map(atomText), [line, "| "]);
      const name = as ? ` as ${as.text}` : "";
      return grouped ? [group("(", indent(softLine, ...alternatives), softLine, ")"), name] : [...alternatives, name];
    });
    const when = d.when ? [line, "when ", align(this.expression(d.when))] : [];
    const each = d.forEach.length > 0 ? [line, `for each ${names(d.forEach)}`] : [];
    return group("fair ", d.strength, " ", indent(...intersperse(targets, [",", line]), ...when, ...each));
  }

  #mapping(d: MappingDeclaration): Doc {
    const only = d.only ? ` only { ${names(d.only)} }` : "";
    const binders = d.binders.length > 0 ? [" for (", this.binders(d.binders), ")"] : "";
    const elements = d.mapping.map(({ name, part, value }) => ({
      span: { ...name.span, end: value.span.end },
      print: () => [name.text, part ? `.${part.text}` : "", " = ", this.expression(value)],
    }));
    const start = d.binders.at(-1)?.domain?.span.end ?? d.only?.at(-1)?.span.end ?? d.target.span.end;
    const end = d.except[0]?.axiom.span.start ?? d.span.end;
    const around = { ...d.span, start, end };
    const body = elements.length > 0 ? this.list("{", elements, "}", around, { pad: true }) : "{ }";
    const except = d.except.map(({ axiom, because }) => [line, `except ${axiom.text} because ${quoted(because)}`]);
    return [[d.kind, " ", d.target.text, only, binders, " with ", body], group(indent(...except))];
  }

  // Scenarios

  /** Steps keep their original grouping into lines. */
  #run(d: Of<"run">): Doc {
    const lines: RunStep[][] = [];
    for (const step of d.steps) {
      const last = lines.at(-1)?.at(-1);
      const sameLine = last && step.span.end > 0 && !this.comments?.brokenBetween(last.span.end, step.span.start);
      if (sameLine) lines.at(-1)?.push(step);
      else lines.push([step]);
    }
    const entries = lines.map((steps) => ({
      span: { ...d.span, start: steps[0]?.span.start ?? 0, end: steps.at(-1)?.span.end ?? 0 },
      print: () =>
        group(
          intersperse(
            steps.map((step) => this.#runStep(step)),
            [choice("", ";"), line],
          ),
        ),
    }));
    const named = (d.configuration ?? d.name).span.end;
    const close = d.settings ? closingBrace(d.span, d.settings.at(-1)?.span.end ?? named) : named;
    const settings = d.settings ? [" with ", this.settings(d.settings, { ...d.span, start: named, end: close })] : "";
    const head = ["run ", d.name.text, d.configuration ? ` in ${d.configuration.text}` : "", settings];
    return [head, " ", this.shortBraces(entries, after(d.span, close), "")];
  }

  #runStep(step: RunStep): Doc {
    if (step.kind === "expect")
      return [step.isFilter ? "require " : "expect ", indent(this.expression(step.condition))];
    return [step.kind === "expectDisabled" ? "expect disabled " : "", this.runTarget(step.target)];
  }

  runTarget(target: RunTarget): Doc {
    const picks = (settings: readonly Setting[]) =>
      settings.length > 0 ? [" with ", this.settings(settings, { ...target.span, start: target.span.end })] : "";
    if (target.kind === "action") {
      const items = target.arguments.map((item) => this.expression(item));
      const looksLikeVerb = !target.process && isStepVerb(target.name.text);
      const called = items.length > 0 || looksLikeVerb ? ["(", intersperse(items, ", "), ")"] : "";
      return [target.process ? `${target.process.text}.` : "", target.name.text, called, picks(target.picks)];
    }
    if (target.kind === "environment") {
      return [target.verb, this.part(" ", target.subject), this.part(" from ", target.from), picks(target.picks)];
    }
    const places = [this.part(" from ", target.from), this.part(" to ", target.to)];
    return [target.verb, " ", this.message(target.message), ...places, picks(target.picks)];
  }
}

/** The position of the first `}` in `span` from `start` on, outside comments. */
const closingBrace = ({ source, end }: Span, start: number): number =>
  start + (/^(?:\/\/.*|[^}])*/.exec(source.text.slice(start, end))?.[0].length ?? 0);

function after(span: Span, start: number): Span {
  return { ...span, start: Math.min(start, span.end) };
}

const targetText = ({ isEvent, name }: CodeTarget): string => (isEvent ? `on ${name.text}` : name.text);

function atomText(atom: FairAtom): string {
  if (atom.kind === "deliver") return `deliver ${atom.message.text}`;
  const process = atom.process ? `${atom.process.text}.` : "";
  return atom.kind === "on" ? `${process}on ${atom.message.text}` : `${process}${atom.name.text}`;
}

function outcomeText(outcome: ExpectedOutcome): string {
  if (outcome.kind === "violates") return `violates ${outcome.properties.map(({ text }) => text).join(" or ")}`;
  return outcome.kind === "states" || outcome.kind === "transitions"
    ? `${outcome.kind} ${outcome.count}`
    : outcome.kind;
}
