/**
 * Classifies the effects of single expressions for the durability analysis: changing durable variables, comparing them
 * with previous values, persisting them, or sending. It relies only on syntax and on the types in the given files.
 */
import {
  type BinaryExpression,
  type CallExpression,
  Node,
  type PropertyAccessExpression,
  SyntaxKind,
  type VariableDeclaration,
  VariableDeclarationKind,
} from "ts-morph";
import { type Callee, CallMatcher, calleeOf, isClosure, isDiscarded, isFunction, unwrap } from "./calls.ts";
import type { CodeNames } from "./names.ts";

export class SideEffects {
  readonly #updating: CallMatcher;
  readonly #persisting: CallMatcher;
  readonly #sending: CallMatcher;
  /** Maps the code's name for each durable variable to the model's name. */
  readonly #durable: ReadonlyMap<string, string>;
  /** For each model process (lower-cased), the code's names for its durable variables. */
  readonly #owned: ReadonlyMap<string, ReadonlySet<string>>;
  /** The code's names for the durable variables whose values have parts. */
  readonly #compound: ReadonlySet<string>;

  constructor(
    names: CodeNames,
    durable: ReadonlyMap<string, string>,
    owned: ReadonlyMap<string, ReadonlySet<string>>,
    compound: ReadonlySet<string>,
  ) {
    this.#compound = compound;
    this.#owned = owned;
    this.#updating = new CallMatcher(names.update);
    this.#persisting = new CallMatcher(names.persist);
    this.#sending = new CallMatcher(names.send);
    this.#durable = durable;
  }

  kindOf(callee: Callee): "update" | "persist" | "send" | undefined {
    if (this.#persisting.matches(callee)) return "persist";
    if (this.#sending.matches(callee)) return "send";
    return this.#updating.matches(callee) ? "update" : undefined;
  }

  /**
   * Filters names to durable variables. If `owner`, their class, is named after a process, only that process's
   * variables count.
   */
  #named(names: Iterable<string>, owner?: string): readonly string[] {
    const own = this.#owned.get(owner?.toLowerCase() ?? "");
    return [...names].filter((name) => this.#durable.has(name) && (own?.has(name) ?? true));
  }

  /**
   * Returns the variables changed by a call such as `update({ votedFor: candidate })`, from the argument's literal
   * fields or its type.
   */
  updatedBy(call: CallExpression): readonly string[] {
    const target = unwrap(call.getExpression());
    const owner = Node.isPropertyAccessExpression(target) ? classOf(target) : undefined;
    return call.getArguments().flatMap((argument) => this.#named(fieldsOf(argument), owner));
  }

  /**
   * Returns the variables that a persist call makes durable: all, unless its arguments name only durable variables. For
   * example, `persist({ votedFor })` leaves a new term unpersisted.
   */
  persistedBy(call: CallExpression): readonly string[] | "all" {
    const written = call.getArguments().map(unwrap).filter(Node.isObjectLiteralExpression);
    const names = written.flatMap((object) => fieldsOf(object));
    const known = this.#named(names);
    return written.length === call.getArguments().length && known.length > 0 && known.length === names.length
      ? known
      : "all";
  }

  /**
   * Returns the variables changed through an assignment target, as in `state.votedFor = …`, `this.currentTerm++`,
   * `server["log"] = …` or `delete …`.
   */
  assigned(target: Node): readonly string[] {
    const node = unwrap(target);
    if (Node.isPropertyAccessExpression(node)) {
      if (isNew(node.getExpression())) return [];
      const own = this.#named([node.getName()], classOf(node));
      return own.length > 0 ? own : this.#containing(node.getExpression());
    }
    if (Node.isElementAccessExpression(node)) {
      const index = node.getArgumentExpression();
      if (!Node.isStringLiteral(index)) return this.#reachedBy(node.getExpression());
      const own = this.#named([index.getLiteralText()]);
      return own.length > 0 ? own : this.#containing(node.getExpression());
    }
    if (Node.isIdentifier(node)) return isModuleVariable(node) ? this.#named([node.getText()]) : [];
    if (Node.isArrayLiteralExpression(node)) return node.getElements().flatMap((element) => this.assigned(element));
    if (Node.isObjectLiteralExpression(node))
      return node
        .getProperties()
        .flatMap((one) => (Node.isPropertyAssignment(one) ? this.assigned(one.getInitializerOrThrow()) : []));
    return [];
  }

  /** Returns the variables that change if this object does: it is their value or a part of it, under any local name. */
  #reachedBy(object: Node): readonly string[] {
    const node = unwrap(object);
    if (Node.isCallExpression(node)) {
      const callee = calleeOf(node);
      return callee?.receiver && lookups.has(callee.name) ? this.#containing(callee.receiver) : [];
    }
    const own = this.assigned(node);
    const local = own.length === 0 && Node.isIdentifier(node) ? localOf(node) : undefined;
    const items = local?.getParent().getParentIfKind(SyntaxKind.ForOfStatement)?.getExpression();
    if (items && items.getEnd() <= node.getStart()) return this.#containing(items);
    const value = local?.getInitializer();
    if (!value) return own;
    const element = node.getSymbol()?.getDeclarations()[0]?.asKind(SyntaxKind.BindingElement);
    if (!element) return this.#reachedBy(value);
    return this.#named([(element.getPropertyNameNode() ?? element.getNameNode()).getText()]);
  }

  /** Like `#reachedBy`, for a change to a field. An object that only shares its name with a scalar is not that variable. */
  #containing(object: Node): readonly string[] {
    return this.#reachedBy(object).filter((name) => this.#compound.has(name));
  }

  /**
   * Returns the variables changed by `Object.assign` or a mutating method, as in `this.log.push(entry)`. If the result
   * is used, the method may be that of an immutable collection, so it counts only for a built-in one.
   */
  mutatedBy(call: CallExpression): readonly string[] {
    const target = unwrap(call.getExpression());
    if (!Node.isPropertyAccessExpression(target)) return [];
    const [first, ...others] = call.getArguments();
    if (isAssignedCopy(call)) return this.#named(fieldsOf(call));
    if (first && target.getText() === "Object.assign")
      return Node.isObjectLiteralExpression(unwrap(first)) || isNew(first)
        ? []
        : [...this.#containing(first), ...this.#named(others.flatMap((other) => fieldsOf(other)))];
    if (!mutators.has(target.getName())) return [];
    const object = target.getExpression();
    return isDiscarded(call) || isBuiltInCollection(object) ? this.#reachedBy(object) : [];
  }

  /** Returns the variables that this node itself changes, in any way. */
  changedBy(node: Node): readonly string[] {
    if (Node.isCallExpression(node)) {
      const callee = calleeOf(node);
      return callee && this.kindOf(callee) === "update" ? this.updatedBy(node) : this.mutatedBy(node);
    }
    if (Node.isBinaryExpression(node)) {
      const operator = node.getOperatorToken().getKind();
      const assigns = operator >= SyntaxKind.FirstAssignment && operator <= SyntaxKind.LastAssignment;
      return assigns ? this.assigned(node.getLeft()) : [];
    }
    if (Node.isPrefixUnaryExpression(node) || Node.isPostfixUnaryExpression(node)) {
      const operator = node.getOperatorToken();
      const assigns = operator === SyntaxKind.PlusPlusToken || operator === SyntaxKind.MinusMinusToken;
      return assigns ? this.assigned(node.getOperand()) : [];
    }
    return Node.isDeleteExpression(node) ? this.assigned(node.getExpression()) : this.replacedBy(node);
  }

  /**
   * Returns the variables changed by an immutable update such as `{ ...state, votedFor: candidate }`, or by the result
   * of a function that is passed to an update.
   */
  replacedBy(object: Node): readonly string[] {
    if (!Node.isObjectLiteralExpression(object)) return [];
    const [first] = object.getProperties();
    const isCopy = Node.isSpreadAssignment(first) && isCopied(first.getExpression());
    return isCopy || this.#isResultOfUpdater(object) ? this.#named(fieldsOf(object)) : [];
  }

  #isResultOfUpdater(value: Node): boolean {
    const parent = value.getParentOrThrow();
    if (Node.isConditionalExpression(parent) || unwrap(parent) !== parent) return this.#isResultOfUpdater(parent);
    const fn = Node.isReturnStatement(parent) ? parent.getFirstAncestor(isFunction) : parent;
    const call = fn && isClosure(fn) ? fn.getParentIfKind(SyntaxKind.CallExpression) : undefined;
    const callee = call && calleeOf(call);
    return callee !== undefined && this.kindOf(callee) === "update";
  }

  /** Returns the variables known to be unchanged when the condition has this value, as with `log === before.log`. */
  unchangedWhen(condition: Node, holds: boolean): readonly string[] {
    const node = unwrap(condition);
    if (Node.isPrefixUnaryExpression(node) && node.getOperatorToken() === SyntaxKind.ExclamationToken)
      return this.unchangedWhen(node.getOperand(), !holds);
    if (!Node.isBinaryExpression(node)) return [];
    const operator = node.getOperatorToken().getKind();
    const [left, right] = [node.getLeft(), node.getRight()];
    if (operator === (holds ? SyntaxKind.AmpersandAmpersandToken : SyntaxKind.BarBarToken))
      return [...this.unchangedWhen(left, holds), ...this.unchangedWhen(right, holds)];
    const isEqual =
      operator === SyntaxKind.EqualsEqualsEqualsToken || operator === SyntaxKind.EqualsEqualsToken
        ? holds
        : (operator === SyntaxKind.ExclamationEqualsEqualsToken || operator === SyntaxKind.ExclamationEqualsToken) &&
          !holds;
    const compared = isEqual ? this.comparedVersions(node) : undefined;
    return compared ? [compared.name] : [];
  }

  /**
   * The variable of which a comparison has two versions. `message.term === this.term` has two variables instead.
   * `isAssumed` means that the code does not show the one side to be a version of the other.
   */
  comparedVersions(comparison: BinaryExpression): { readonly name: string; readonly isAssumed: boolean } | undefined {
    const [one, other] = [unwrap(comparison.getLeft()), unwrap(comparison.getRight())];
    const name = lastName(one);
    if (name === undefined || !this.#durable.has(name) || name !== lastName(other)) return undefined;
    if (one.getText() === other.getText() || this.#followsAssignment(comparison, name)) return undefined;
    const [first, second] = [originOf(one, name), originOf(other, name)];
    const field = one.getSymbol()?.getDeclarations()[0];
    if (first.join() === second.join() || (field && field === other.getSymbol()?.getDeclarations()[0]))
      return { name, isAssumed: false };
    const isLikely = first[0] === second[0] || [one, other].some((side) => soundsPrevious(side, name));
    return isLikely ? { name, isAssumed: true } : undefined;
  }

  /** Whether the last change before a comparison assigns its one side to the other, so that it cannot detect a change. */
  #followsAssignment(comparison: BinaryExpression, name: string): boolean {
    const change = comparison
      .getFirstAncestor(isFunction)
      ?.getDescendants()
      .findLast((node) => node.getEnd() <= comparison.getStart() && this.changedBy(node).includes(name));
    if (!Node.isBinaryExpression(change) || !change.getOperatorToken().isKind(SyntaxKind.EqualsToken)) return false;
    const block = change.getParentIfKind(SyntaxKind.ExpressionStatement)?.getParent();
    const sidesOf = (node: BinaryExpression): string =>
      String([node.getLeft(), node.getRight()].map((side) => unwrap(side).getText()).sort());
    return Node.isBlock(block) && block.getEnd() > comparison.getEnd() && sidesOf(change) === sidesOf(comparison);
  }

  /** Returns the variables with parts that a name or a field stands for, as a whole. */
  referredToBy(node: Node): readonly string[] {
    const value = Node.isIdentifier(node) ? localOf(node)?.getInitializer() : undefined;
    const names = [lastName(node), value && lastName(value)].filter((name) => this.#compound.has(name ?? ""));
    return names.length === 0 ? [] : this.#containing(node).filter((name) => names.includes(name));
  }

  /** Returns the variables that are fields of an object, by its literal or its type. */
  heldBy(object: Node): readonly string[] {
    return this.#named(
      unwrap(object)
        .getType()
        .getProperties()
        .map((property) => property.getName()),
    );
  }
}

export const mutators: ReadonlySet<string> = new Set(
  "push pop shift unshift splice sort reverse fill copyWithin set add delete clear append insert remove".split(" "),
);

/**
 * Whether a change is a mutating method call or an assignment to a part of the variable `name`, after which it still
 * equals its previous value. One in a closure may work on a draft, from which a library makes a new value.
 */
export function keepsIdentity(change: Node, name: string): boolean {
  if (isClosure(change.getFirstAncestor(isFunction) ?? change)) return false;
  if (Node.isCallExpression(change)) return mutators.has(calleeOf(change)?.name ?? "");
  const target = change.forEachChildAsArray()[0];
  if (Node.isElementAccessExpression(target))
    return target.getArgumentExpression()?.asKind(SyntaxKind.StringLiteral)?.getLiteralText() !== name;
  return Node.isPropertyAccessExpression(target) && target.getName() !== name;
}

/** Methods that return items of a collection. */
const lookups: ReadonlySet<string> = new Set(["get", "at", "find", "findLast", "values", "entries"]);

/** Whether a field or variable is declared or initialized as an array, a `Set` or a `Map`. */
function isBuiltInCollection(object: Node): boolean {
  return (unwrap(object).getSymbol()?.getDeclarations() ?? []).some((declared) => {
    const type = Node.isTyped(declared) ? declared.getTypeNode() : undefined;
    // In JavaScript, an assignment declares a field.
    const value = Node.isBinaryExpression(declared)
      ? declared.getRight()
      : Node.isInitializerExpressionGetable(declared)
        ? declared.getInitializer()
        : undefined;
    return (
      Node.isArrayTypeNode(type) ||
      Node.isArrayLiteralExpression(value) ||
      (Node.isNewExpression(value) && ["Array", "Set", "Map"].includes(value.getExpression().getText()))
    );
  });
}

/** Whether a leading spread such as `...state` copies an existing object. */
function isCopied(expression: Node): boolean {
  const node = unwrap(expression);
  return Node.isIdentifier(node) || Node.isPropertyAccessExpression(node);
}

/** Whether the node is `Object.assign({}, state, …)`, which means `{ ...state, … }`. */
export function isAssignedCopy(node: Node): boolean {
  if (!Node.isCallExpression(node) || node.getExpression().getText() !== "Object.assign") return false;
  const [target, source] = node.getArguments();
  return source !== undefined && Node.isObjectLiteralExpression(unwrap(target!)) && isCopied(source);
}

/** Returns the class that declares the member, or undefined if it cannot be determined. */
function classOf(access: PropertyAccessExpression): string | undefined {
  const declared = access.getNameNode().getSymbol()?.getDeclarations()[0];
  const isThis = access.getExpression().getKind() === SyntaxKind.ThisKeyword;
  const owner = (isThis ? access : declared)?.getFirstAncestor(
    (node) => Node.isClassDeclaration(node) || Node.isClassExpression(node),
  );
  return owner && "getName" in owner && typeof owner.getName === "function" ? String(owner.getName()) : undefined;
}

/**
 * Whether a change to `target` initializes a new object, as in `const server = new Server(); server.votedFor = …`. As in a
 * constructor, this is not a change. It applies only until the object escapes through a method call or by being passed
 * elsewhere.
 */
function isNew(target: Node): boolean {
  const object = unwrap(target);
  const declared = Node.isIdentifier(object) ? object.getSymbol()?.getDeclarations()[0] : undefined;
  if (!declared || !Node.isVariableDeclaration(declared)) return false;
  const value = declared.getInitializer();
  const statement = declared.getVariableStatement();
  const block = statement?.getParent();
  const isFresh = value !== undefined && Node.isNewExpression(unwrap(value));
  // It must be in the same block, and thus not in a later loop or closure.
  const isInSameBlock = target.getFirstAncestor(Node.isStatement)?.getParent() === block;
  if (!isFresh || !isInSameBlock || statement?.getDeclarationKind() !== VariableDeclarationKind.Const) return false;
  const earlier = block?.getDescendantsOfKind(SyntaxKind.Identifier).filter((name) => {
    const isBetween = name.getPos() > declared.getEnd() && name.getPos() < target.getPos();
    return isBetween && name.getText() === object.getText();
  });
  return (earlier ?? []).every((name) => {
    const member = name.getParent();
    return (
      Node.isPropertyAccessExpression(member) &&
      member.getExpression() === name &&
      !Node.isCallExpression(member.getParent())
    );
  });
}

function lastName(node: Node): string | undefined {
  const inner = unwrap(node);
  if (Node.isIdentifier(inner)) return inner.getText();
  return Node.isPropertyAccessExpression(inner) ? inner.getName() : undefined;
}

const previousValueWord =
  /^(before|old(er)?|prev(ious(ly)?)?|last|initial|original|snapshot|saved|(re)?stored|persisted|durable|disk)s?$/i;

/** Whether a word before the field `name` suggests a previous value, as in `oldState.term`, but not in `holder.term`. */
function soundsPrevious(side: Node, name: string): boolean {
  const words =
    side
      .getText()
      .slice(0, -name.length)
      .match(/[A-Z]?[a-z]+|[A-Z]+(?![a-z])/g) ?? [];
  return words.some((word) => previousValueWord.test(word));
}

/** Returns the path of the object that a field was read from, such as `this`, `state`. It follows local variables and copies. */
function originOf(expression: Node, field: string): readonly string[] {
  const node = unwrap(expression);
  if (Node.isPropertyAccessExpression(node))
    return [...originOf(node.getExpression(), field), ...(node.getName() === field ? [] : [node.getName()])];
  let source: Node | undefined;
  if (Node.isIdentifier(node)) source = localOf(node)?.getInitializer();
  else if (Node.isCallExpression(node) && node.getExpression().getText() === "structuredClone")
    source = node.getArguments()[0];
  else if (Node.isObjectLiteralExpression(node))
    source =
      node.getProperty(field)?.asKind(SyntaxKind.PropertyAssignment)?.getInitializer() ??
      node.getProperties()[0]?.asKind(SyntaxKind.SpreadAssignment)?.getExpression();
  return source ? originOf(source, field) : [node.getText()];
}

/** Returns the earlier declaration of a variable, which may destructure its value. */
function localOf(name: Node): VariableDeclaration | undefined {
  let declared = name.getSymbol()?.getDeclarations()[0];
  if (Node.isBindingElement(declared)) declared = declared.getParent().getParent();
  return Node.isVariableDeclaration(declared) && declared.getEnd() <= name.getStart() ? declared : undefined;
}

/** Returns the fields that an object certainly has: those of a literal, or else the non-optional fields of its type. */
function fieldsOf(node: Node): readonly string[] {
  const object = unwrap(node);
  if (Node.isObjectLiteralExpression(object))
    return object
      .getProperties()
      .flatMap((property, at) =>
        !Node.isSpreadAssignment(property)
          ? "getName" in property
            ? [property.getName().replace(/^["']|["']$/g, "")]
            : []
          : at === 0 && isCopied(property.getExpression())
            ? []
            : fieldsOf(property.getExpression()),
      );
  if (Node.isCallExpression(object) && isAssignedCopy(object)) return object.getArguments().slice(2).flatMap(fieldsOf);
  if (Node.isConditionalExpression(object))
    return [...fieldsOf(object.getWhenTrue()), ...fieldsOf(object.getWhenFalse())];
  if (!Node.isIdentifier(object) && !Node.isCallExpression(object)) return [];
  const type = object.getType();
  if (!type.isObject() || type.isArray()) return [];
  return type
    .getProperties()
    .filter((property) => !property.isOptional())
    .map((property) => property.getName());
}

/** Module-level variables count as state. */
function isModuleVariable(name: Node): boolean {
  const declared = name.getSymbol()?.getDeclarations()[0];
  if (!declared || !Node.isVariableDeclaration(declared)) return false;
  return declared.getVariableStatement()?.getParent().getKind() === SyntaxKind.SourceFile;
}
