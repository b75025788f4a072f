/** Resolves the names in statements. */
import { cover } from "../../../base/source/index.ts";
import { unreachable } from "../../../base/support/index.ts";
import type { Block, Expression, Name, Statement } from "../../../language/syntax/index.ts";
import { builtIn } from "./glossary.ts";
import { asName, ExpressionResolver, type LexicalScope } from "./resolve-expressions.ts";
import { type SpecSymbol, type SpecSymbols, withRole } from "./symbols.ts";

export class StatementResolver extends ExpressionResolver {
  /** The scope at the start of each block that has been resolved. */
  protected readonly scopes = new Map<Block, LexicalScope>();

  protected block(scope: LexicalScope, block: Block | undefined): void {
    if (block) this.scopes.set(block, scope);
    let inner = scope;
    for (const node of block?.statements ?? []) inner = this.#statement(inner, node);
  }

  protected procedures(process: SpecSymbol | undefined): SpecSymbols {
    return [...withRole(process?.parts, "procedure"), ...withRole(this.symbols, "procedure")];
  }

  #timer(scope: LexicalScope, object: Expression | undefined, field: Name): void {
    if (object)
      this.expressions(scope, { kind: "field", object, field, on: false, span: cover(object.span, field.span) });
    else this.refer(field, withRole(scope.values, "timer"));
  }

  /** Resolves a statement, and returns the scope for the next one. */
  #statement(scope: LexicalScope, node: Statement): LexicalScope {
    switch (node.kind) {
      case "let":
        this.type(node.type);
        this.expressions(scope, node.value);
        return this.bind(scope, node.name);
      case "for":
      case "pick": {
        const inner = this.comprehension(scope, node);
        this.block(inner, node.body);
        return node.body ? scope : inner;
      }
      case "assign":
        // A single word that is still being typed may become a call or `p.field`.
        if (node.place.kind !== "name") this.expressions(scope, node.place);
        else
          this.refer(asName(node.place), [
            ...withRole(scope.values, "variable", "local", "member", "members"),
            ...this.procedures(scope.process),
          ]);
        this.expressions(scope, node.value);
        break;
      case "insert":
      case "remove":
      case "append":
        this.expressions(scope, node.place, node.value);
        break;
      case "call":
        if (node.call.kind !== "call" || node.call.callee.kind !== "name") this.expressions(scope, node.call);
        else {
          this.refer(asName(node.call.callee), this.procedures(scope.process));
          this.expressions(scope, ...node.call.arguments);
        }
        break;
      case "if":
        this.expressions(scope, node.condition);
        this.block(scope, node.then);
        this.block(scope, node.otherwise);
        break;
      case "match":
        this.expressions(scope, node.subject);
        for (const { pattern, body } of node.arms) this.block(this.pattern(scope, pattern), body);
        break;
      case "send":
      case "broadcast":
      case "reply":
        this.message(scope, node.message);
        if (node.kind !== "reply") this.expressions(scope, node.to);
        break;
      case "invoke": {
        const history = this.refer(node.history, withRole(this.symbols, "history"))?.node;
        const object = this.objects().find(
          ({ symbol }) => history && "object" in history && symbol.name === history.object.text,
        );
        this.refer(node.operation, withRole(object?.symbol.parts, "op"));
        this.expressions(scope, ...node.arguments, node.by);
        break;
      }
      case "respond":
        this.refer(node.history, withRole(this.symbols, "history"));
        this.expressions(scope, node.value, node.by);
        break;
      case "start":
        this.#timer(scope, node.owner, node.timer);
        this.expressions(scope, node.at);
        break;
      case "stop":
        this.#timer(scope, node.owner, node.name);
        break;
      case "goto":
        this.refer(node.name, [...(scope.steps ?? []), ...builtIn.done]);
        break;
      case "require":
      case "assert":
        this.expressions(scope, node.condition);
        break;
      case "return":
        this.expressions(scope, node.value);
        break;
      default:
        return unreachable(node);
    }
    return scope;
  }
}
