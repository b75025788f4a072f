/**
 * Grammar rules for model variants: `model B from A`, with its `replace` and `remove` edits and reopened processes and
 * tasks. Replacements use the ordinary declaration rules, so anything that can be declared can be replaced.
 */
import type { Span } from "../../../base/source/index.ts";
import { keywords, LeftBrace, NameToken, RightBrace, TextToken } from "../lexer/tokens.ts";
import type {
  CodeDeclaration,
  Declaration,
  Edit,
  FieldDeclaration,
  Name,
  OpenedProcess,
  OpenedTask,
  ProcessEdit,
  Removal,
  RemovalTarget,
  Replacement,
  TaskStep,
  Unit,
  VariantEdit,
  VariantEdits,
} from "../tree/index.ts";
import { RunGrammar } from "./runs.ts";

const editKinds: readonly string[] = ["replace", "remove", "open process", "open task"];

/** Whether `item` edits the base model, as opposed to declaring something new. */
export const isEdit = <T extends { readonly kind: string }>(
  item: T | VariantEdit,
): item is Extract<T | VariantEdit, VariantEdit> => editKinds.includes(item.kind);

export abstract class VariantGrammar extends RunGrammar {
  /** Whether the current unit has a `from` clause. */
  protected isVariant = false;

  /** The `from A` after a unit's name. `edits` is filled in later, as the declarations are parsed. */
  protected readonly variant = this.RULE(
    "variant",
    (kind: Unit["kind"], edits: readonly VariantEdit[]): VariantEdits | undefined => {
      let base: Name | undefined;
      this.OPTION(() => {
        const first = this.CONSUME(keywords.from);
        base = this.SUBRULE(this.name);
        if (kind === "theory") {
          const hint = "to satisfy only part of a theory, use `only { … }` or `except … because`";
          this.reportError({
            rule: "variant",
            span: this.spanFrom(first),
            message: "only a model can be a variant",
            hint,
          });
        }
      });
      this.isVariant = base !== undefined;
      return base && { base, edits };
    },
  );

  /** A top-level item of a unit: a declaration, or an edit of the base model. */
  protected readonly unitEntry = this.RULE("unitEntry", (): Declaration | VariantEdit => {
    // `process Name {` without `as` reopens a process of the base model.
    const isOpened = () => this.isVariant && this.sees(this.distanceAfterName(2), LeftBrace);
    this.isReplacing = this.sees(1, keywords.replace);
    return this.OR<Declaration | VariantEdit>({
      ERR_MSG: "a declaration",
      DEF: [
        { ALT: () => this.SUBRULE(this.#replacedDeclaration) },
        { ALT: () => this.SUBRULE(this.#removal) },
        { GATE: isOpened, ALT: () => this.SUBRULE(this.#openedProcess) },
        { GATE: () => this.isVariant, ALT: () => this.SUBRULE(this.#openedTask) as OpenedTask | CodeDeclaration },
        { ALT: () => this.SUBRULE(this.declaration) },
      ],
    });
  });

  readonly #replacedDeclaration = this.RULE("replacedDeclaration", (): Replacement<Declaration> => {
    const doc = this.docComment();
    const first = this.CONSUME(keywords.replace);
    const by = this.SUBRULE(this.declaration);
    return this.#replacement({ ...by, doc }, this.spanFrom(first));
  });

  readonly #replacedPart = this.RULE("replacedPart", (): Replacement<FieldDeclaration | CodeDeclaration> => {
    const doc = this.docComment();
    const first = this.CONSUME(keywords.replace);
    const by = this.OR<FieldDeclaration | CodeDeclaration>({
      ERR_MSG: "a field, an action or a handler",
      DEF: [
        { GATE: () => !this.seesSharedTask(), ALT: () => this.SUBRULE(this.field) },
        { ALT: () => this.SUBRULE(this.code) },
      ],
    });
    return this.#replacement({ ...by, doc }, this.spanFrom(first));
  });

  readonly #replacedStep = this.RULE("replacedStep", (): Replacement<TaskStep> => {
    const doc = this.docComment();
    const first = this.CONSUME(keywords.replace);
    const by = this.SUBRULE(this.step);
    return this.#replacement({ ...by, doc }, this.spanFrom(first));
  });

  #replacement<Item>(by: Item, span: Span): Replacement<Item> {
    this.#needsBase("replace", span);
    return { kind: "replace", by, span };
  }

  #needsBase(word: string, span: Span): void {
    if (this.isVariant || this.RECORDING_PHASE) return;
    this.reportError({
      rule: "variant",
      span: { ...span, end: span.start + word.length },
      message: `\`${word}\` is allowed only in a variant of another model`,
      hint: "`model B from A` inherits the declarations of A and can replace or remove them",
    });
  }

  readonly #removal = this.RULE("removal", (): Removal => {
    const doc = this.docComment();
    const first = this.CONSUME(keywords.remove);
    const target = this.SUBRULE(this.#removalTarget);
    this.CONSUME(keywords.because);
    const because = this.SUBRULE(this.text);
    const span = this.spanFrom(first);
    this.#needsBase("remove", span);
    return { kind: "remove", target, because, doc, span };
  });

  readonly #removalTarget = this.RULE("removalTarget", (): RemovalTarget => {
    // These keywords are also valid names.
    const isKind = () => !(this.sees(2, keywords.because) && this.sees(3, TextToken));
    return this.OR<RemovalTarget>([
      {
        GATE: isKind,
        ALT: () => {
          this.CONSUME(keywords.on);
          return { kind: "handler", event: this.SUBRULE(this.event) };
        },
      },
      {
        GATE: isKind,
        ALT: () => {
          this.CONSUME(keywords.fault);
          return { kind: "fault", fault: this.SUBRULE(this.name) };
        },
      },
      {
        GATE: isKind,
        ALT: () => {
          this.CONSUME(keywords.satisfies);
          return { kind: "satisfies", target: this.SUBRULE2(this.name) };
        },
      },
      {
        GATE: isKind,
        ALT: () => {
          this.CONSUME(keywords.refines);
          return { kind: "refines", target: this.SUBRULE3(this.name) };
        },
      },
      { ALT: () => ({ kind: "name", name: this.SUBRULE4(this.qualifiedName) }) },
    ]);
  });

  readonly #openedProcess = this.RULE("openedProcess", (): OpenedProcess => {
    const doc = this.docComment();
    const body: (FieldDeclaration | CodeDeclaration)[] = [];
    const edits: ProcessEdit[] = [];
    const first = this.CONSUME(keywords.process);
    const name = this.SUBRULE(this.qualifiedName);
    this.CONSUME(LeftBrace);
    const items = this.processItems(name, undefined, () =>
      this.OR<FieldDeclaration | CodeDeclaration | ProcessEdit>({
        ERR_MSG: "a field, an action or a handler",
        DEF: [
          { ALT: () => this.SUBRULE(this.#replacedPart) },
          { ALT: () => this.SUBRULE(this.#removal) },
          { ALT: () => this.SUBRULE(this.#openedTask) },
          { GATE: () => !this.seesSharedTask(), ALT: () => this.SUBRULE(this.field) },
          { ALT: () => this.SUBRULE(this.code) },
        ],
      }),
    );
    for (const item of items)
      if (isEdit(item)) edits.push(item);
      else body.push(item);
    this.CONSUME(RightBrace);
    return { kind: "open process", name, body, edits, doc, span: this.spanFrom(first) };
  });

  /** A task in a variant. If it contains edits, it reopens the base model's task. */
  readonly #openedTask = this.RULE("openedTask", (): OpenedTask | CodeDeclaration => {
    const doc = this.docComment();
    const steps: TaskStep[] = [];
    const edits: Edit<TaskStep>[] = [];
    const first = this.CONSUME(keywords.task);
    const name = this.SUBRULE(this.name);
    this.CONSUME(LeftBrace);
    this.repeatUntil(RightBrace, () =>
      this.recover(
        () =>
          this.OR({
            ERR_MSG: "`step`",
            DEF: [
              { ALT: () => edits.push(this.SUBRULE(this.#replacedStep)) },
              { ALT: () => edits.push(this.SUBRULE(this.#removal)) },
              { ALT: () => steps.push(this.SUBRULE(this.step)) },
            ],
          }),
        () => this.sees(1, keywords.step, keywords.replace, keywords.remove) && this.sees(2, NameToken),
      ),
    );
    this.CONSUME(RightBrace);
    const span = this.spanFrom(first);
    return edits.length === 0
      ? { kind: "task", shared: false, name, steps, doc, span }
      : { kind: "open task", name, steps, edits, doc, span };
  });
}
