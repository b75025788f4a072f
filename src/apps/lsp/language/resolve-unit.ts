/** Resolves the names in declarations and in a variant's edits of its base. */
import { unreachable } from "../../../base/support/index.ts";
import { targetsOf } from "../../../language/ir/index.ts";
import type {
  AfterDeclaration,
  Block,
  Declaration,
  Edit,
  HandlerDeclaration,
  LoopInvariantDeclaration,
  RemovalTarget,
  Statement,
  TaskStep,
  TypedName,
  Unit,
  VariantEdit,
} from "../../../language/syntax/index.ts";
import { nodesIn } from "../../../language/syntax/index.ts";
import { builtIn } from "./glossary.ts";
import type { LexicalScope } from "./resolve-expressions.ts";
import { SpecificationResolver } from "./resolve-specification.ts";
import {
  actionsAmong,
  aliasSymbol,
  declaredSymbol,
  type SpecSymbols,
  symbolAt,
  symbolNamed,
  symbolsOfUnit,
  unitSymbol,
  withRole,
} from "./symbols.ts";

export class UnitResolver extends SpecificationResolver {
  /**
   * `declarations` are those of `written` after its edits are applied. An inherited name may resolve differently than
   * in the base.
   */
  unit(written: Unit, declarations: readonly Declaration[]): this {
    this.declare(unitSymbol(written));
    this.#declarations(this.top, declarations);
    if (written.variant) {
      const base = symbolsOfUnit(this.otherUnit(written.variant.base, "from"));
      this.#edits(written.variant.edits, base, withRole(base, "message"));
    }
    return this;
  }

  #declarations(scope: LexicalScope, nodes: readonly Declaration[]): void {
    const { isCopied } = this;
    // Copied code is resolved too, because the includer's `after` can use its locals.
    for (const node of nodes) {
      this.isCopied = node.span.component !== undefined;
      this.#declaration(scope, node);
    }
    this.isCopied = false;
    for (const node of nodes)
      if ((node.kind === "after" || node.kind === "loop invariant") && !node.span.component)
        this.#attached(scope, node, nodes);
    this.isCopied = isCopied;
  }

  /** Resolves `node` in the scope of its target, which must already be resolved. */
  #attached(
    scope: LexicalScope,
    node: AfterDeclaration | LoopInvariantDeclaration,
    siblings: readonly Declaration[],
  ): void {
    const { isEvent, name } = node.target;
    const parts = scope.process?.parts ?? this.symbols;
    if (!isEvent) this.refer(name, [...actionsAmong(parts), ...withRole(parts, "task", "procedure")]);
    else if (name.text !== "restart" && name.text !== "round") this.refer(name, this.messages);
    const bodies = targetsOf(node, siblings).map(({ body }) => body);
    const scopeOf = (body: Block | undefined) => (body && this.scopes.get(body)) ?? scope;
    if (node.kind === "after") {
      const inner = scopeOf(bodies[0]);
      this.block(node.sender ? this.bind(inner, node.sender) : inner, node.body);
      return;
    }
    const loops = (nodesIn(bodies) as readonly Statement[]).filter((one) => one.kind === "for");
    const variableOf = ({ body }: (typeof loops)[number]) => scopeOf(body).values.slice(0, 1);
    const variable = this.refer(node.variable, loops.flatMap(variableOf));
    this.using(node.uses);
    this.expressions(scopeOf(loops.find((loop) => variableOf(loop)[0] === variable)?.body), node.formula);
  }

  #declaration(scope: LexicalScope, node: Declaration): void {
    for (const symbol of declaredSymbol(node)) this.declare(symbol);
    switch (node.kind) {
      case "param":
      case "field":
        this.type(node.type);
        this.expressions(scope, node.kind === "param" ? node.value : node.initial?.value);
        break;
      case "type":
        this.type(node.definition);
        break;
      case "message":
        this.fields(node.fields);
        for (const name of [...node.from, ...node.to]) this.refer(name, withRole(this.symbols, "process"));
        break;
      case "network":
        this.expressions(scope, node.rounds, node.capacity);
        for (const name of node.carries) this.refer(name, this.messages);
        break;
      case "process": {
        this.declare(aliasSymbol(node));
        this.expressions(scope, node.range);
        const inner = this.inside(symbolNamed(this.symbols, node.name.text, "process"));
        this.#declarations(inner, node.body);
        break;
      }
      case "handler":
      case "action": {
        const inner = node.kind === "action" ? this.binders(scope, node.binders) : this.#event(scope, node);
        this.expressions(inner, node.guard, node.bound);
        this.block(inner, node.body);
        break;
      }
      case "task": {
        const steps = symbolNamed(scope.process?.parts, node.name.text, "task")?.parts;
        for (const step of node.steps) {
          this.declare(symbolAt(step.name, "step", { node: step }));
          this.expressions(scope, step.guard, step.bound);
          this.block({ ...scope, steps }, step.body);
        }
        break;
      }
      case "procedure":
        this.block(this.#parameters(scope, node.parameters), node.body);
        break;
      case "define":
        this.type(node.result);
        this.expressions(this.#parameters(scope, node.parameters ?? []), node.value);
        break;
      case "object": {
        for (const field of node.fields) this.#declaration(scope, field);
        const inner = {
          values: [...node.fields.flatMap(declaredSymbol), ...scope.values.filter(({ role }) => role !== "variable")],
        };
        for (const operation of node.operations) {
          this.declare(symbolAt(operation.name, "op", { node: operation }));
          this.type(operation.result);
          this.block(this.#parameters(inner, operation.parameters), operation.body);
        }
        break;
      }
      case "property":
        this.using(node.uses);
        this.expressions(scope, node.formula);
        break;
      case "assume":
      case "terminal":
      case "constraint":
      case "initially":
        this.expressions(scope, node.condition);
        break;
      case "fault":
        this.fault(node.fault, node.settings ?? []);
        break;
      case "fair":
        this.fair(node);
        break;
      case "satisfies":
      case "refines":
        this.mapping(node);
        break;
      case "include":
        this.include(node);
        break;
      case "history":
        this.history(node);
        break;
      case "check":
        this.check(node);
        break;
      case "proof":
        this.proof(node);
        break;
      case "after":
      case "loop invariant":
        // See `#attached`.
        break;
      case "run":
        this.runSettings(node);
        for (const step of node.steps) {
          if (step.kind === "expect") this.expressions(scope, step.condition);
          else this.runTarget(step.target);
        }
        break;
      default:
        unreachable(node);
    }
  }

  #parameters(scope: LexicalScope, parameters: readonly TypedName[]): LexicalScope {
    for (const { type } of parameters) this.type(type);
    return parameters.reduce((inner, { name, type }) => this.bind(inner, name, type.span), scope);
  }

  #event(scope: LexicalScope, { event }: Pick<HandlerDeclaration, "event">, messages = this.messages): LexicalScope {
    if (event.kind === "round") this.expressions(scope, event.index);
    if (event.kind !== "message") return scope;
    this.refer(event.message, messages);
    const inner = { ...scope, values: [...builtIn.msg, ...scope.values] };
    return event.from ? this.bind(inner, event.from) : inner;
  }

  /** `base` lists the base's symbols in the scope that these edits apply to. */
  #edits(edits: readonly (VariantEdit | Edit<TaskStep>)[], base: SpecSymbols, messages: SpecSymbols): void {
    const declared = base.filter(({ node, role }) => node && !["check", "proof", "run"].includes(role));
    for (const edit of edits) {
      if (edit.kind === "remove") this.#removal(edit.target, declared, messages);
      else if (edit.kind === "replace") {
        const alike = "kind" in edit.by ? declaredSymbol(edit.by).flatMap(({ role }) => withRole(declared, role)) : [];
        if ("name" in edit.by) this.refer(edit.by.name, [...alike, ...declared]);
      } else {
        const parts =
          this.refer(edit.name, withRole(declared, edit.kind === "open task" ? "task" : "process"))?.parts ?? [];
        this.#edits(edit.edits, parts, messages);
        // A task that only gains steps is written like a new task.
        for (const node of edit.kind === "open process" ? edit.body : [])
          if (node.kind === "task" && symbolNamed(parts, node.name.text, "task"))
            this.refer(node.name, withRole(parts, "task"));
      }
    }
  }

  #removal(target: RemovalTarget, declared: SpecSymbols, messages: SpecSymbols): void {
    if (target.kind === "name") this.refer(target.name, declared);
    else if (target.kind === "handler") this.#event(this.top, target, messages);
    else if (target.kind === "fault") this.fault(target.fault, []);
    else this.otherUnit(target.target, target.kind);
  }
}
