/**
 * Implements nondeterminism by re-execution, as the interpreter does. A body calls `choose` at each choice point, and
 * runs once for every sequence of answers, in lexicographic order. The current sequence is a stack in memory:
 *
 *     | answer 0 | alternatives 0 | answer 1 | alternatives 1 | ...      one cell each
 */
import { type Action, blocksOf, handshakeReceiversOf, type Model, type Stmt } from "../../../language/ir/index.ts";
import type { Address } from "../code/representation.ts";
import type { Routine } from "../code/routine.ts";
import { type Code, i32, local } from "../wasm/instructions.ts";
import { block, jump, jumpIf, Label, loop, when } from "../wasm/structure.ts";

export class Choices {
  readonly #routine: Routine;
  readonly #memory: Address;
  readonly #maxChoices: number;
  /** Locals: the number of answers consumed in this run, and the number on the stack. */
  readonly #position: number;
  readonly #known: number;
  readonly #localsOfBranch: number[] = [];

  constructor(routine: Routine) {
    this.#routine = routine;
    this.#maxChoices = routine.unit.plan.capacities.choices;
    this.#memory = routine.temporary(2 * this.#maxChoices);
    this.#position = routine.local();
    this.#known = routine.local();
  }

  /** The address of a stack entry. */
  #entry(index: Code): Address {
    return { base: i32.add(this.#memory.base, i32.shl(index, i32.const(3))), offset: this.#memory.offset };
  }

  /** Whether the next answer is already on the stack from the previous run. */
  get isKnown(): Code {
    return i32.ltS(local.get(this.#position), local.get(this.#known));
  }

  /** The number of alternatives of the choice point that this run has passed last. */
  get lastAlternatives(): Code {
    const { base, offset } = this.#entry(i32.sub(local.get(this.#position), i32.const(1)));
    return i32.load(base, offset + 4);
  }

  /** Returns a new local, which is 0 at the start of each run. */
  localOfBranch(): number {
    this.#localsOfBranch.push(this.#routine.local());
    return this.#localsOfBranch.at(-1)!;
  }

  /**
   * Sets the local `answer` to one of `of` alternatives. `of` is evaluated only for a new choice point and must not be
   * 0.
   */
  choose(answer: number, of: Code): Code {
    const entry = this.#entry(local.get(this.#position));
    return [
      when(i32.eqz(this.isKnown), [
        when(
          i32.geS(local.get(this.#position), i32.const(this.#maxChoices)),
          this.#routine.capacityOverflow("choices"),
        ),
        i32.store(entry.base, i32.const(0), entry.offset),
        i32.store(entry.base, of, entry.offset + 4),
        local.set(this.#known, i32.add(local.get(this.#known), i32.const(1))),
      ]),
      local.set(answer, i32.load(entry.base, entry.offset)),
      local.set(this.#position, i32.add(local.get(this.#position), i32.const(1))),
    ];
  }

  /** Runs `body` once for every sequence of answers. */
  forEachBranch(body: Code): Code {
    const [again, back, done] = [new Label("ways"), new Label("back"), new Label("no more ways")];
    const last = this.#entry(i32.sub(local.get(this.#known), i32.const(1)));
    const at = i32.load(last.base, last.offset);
    const of = i32.load(last.base, last.offset + 4);
    return [
      local.set(this.#known, i32.const(0)),
      block(
        done,
        loop(again, [
          [this.#position, ...this.#localsOfBranch].map((index) => local.set(index, i32.const(0))),
          body,
          loop(back, [
            jumpIf(i32.eqz(local.get(this.#known)), done),
            when(i32.ltS(at, i32.sub(of, i32.const(1))), [
              i32.store(last.base, i32.add(at, i32.const(1)), last.offset),
              jump(again),
            ]),
            local.set(this.#known, i32.sub(local.get(this.#known), i32.const(1))),
            jump(back),
          ]),
        ]),
      ),
    ];
  }
}

/** Whether running the action may reach a choice point. */
export function hasChoices(action: Action, model: Model): boolean {
  const { byzantine } = model;
  const forged = (action.rounds ?? []).some(({ reads }) =>
    reads.some((message) => byzantine?.forges.includes(message)),
  );
  const bodies = [action.body, ...(action.rounds ?? []).map((round) => round.body)];
  const hasHandshakeChoice = handshakeReceiversOf(model, action).some(
    ({ handlers }) => handlers.length > 1 || handlers.some(({ body }) => statementsChoose(body, model)),
  );
  return forged || hasHandshakeChoice || bodies.some((body) => statementsChoose(body, model));
}

export function statementsChoose(statements: readonly Stmt[], model: Model): boolean {
  return statements.some((statement) => {
    if (statement.kind === "pick") return true;
    if (statement.kind === "send") {
      const network = model.networks[statement.message.network];
      return network?.overflow === "drop" && !network.each && network.capacity !== undefined;
    }
    return blocksOf(statement).some((block) => statementsChoose(block, model));
  });
}
