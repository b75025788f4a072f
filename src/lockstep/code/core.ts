/**
 * The calls of the user's functions. They are functions indeed, or the search would be about nothing: each call is made twice, at
 * another time and with equal data written otherwise, and again whenever something is to be told of them; it may not change its
 * arguments. What is known is not asked again.
 */
import {
  Complaint,
  complaintOf,
  dataText,
  partsOfStep,
  type StepPart,
  stepsOf,
  writtenText,
} from "../../runtime/index.ts";
import { cached } from "../../source/index.ts";
import type { Me, Processes, Step } from "../definition/process.ts";
import { Imprint } from "./imprint.ts";
import { endProgram } from "./program.ts";
import { elsewhere, rearranged } from "./surroundings.ts";

/** Calls that are repeated in the end: enough to notice what is kept between them. */
const mostRepeated = 2000;
/** Of few calls, each several times: it may matter which came before. */
const mostRounds = 8;

/** What answers the same call differently, or changes its arguments. */
export class NoFunction extends Complaint {}

interface Repeatable {
  /** `intact`: arguments that have just been looked at, as those of other calls. */
  refuseChanges(intact: Set<Imprint>): void;
  again(turn: number): void;
}

export class Core {
  readonly process: Processes[string];
  readonly me: Me;
  /**
   * Whether the code can tell equal data from each other by the order in which they were written, as whoever takes the first
   * member of a set for the oldest. Then they are not equal.
   */
  tellsOrder = false;
  /** Answers by what was given: to `recover` one thing, to `step` two. */
  private readonly known = new Map<string, Map<string, unknown>>();
  private readonly imprints = new WeakMap<object, Imprint>();
  /** A state is given with many inputs, and has most of its parts in common with others. */
  private readonly rearrangements = new Map<object, object>();
  private readonly calls: Repeatable[] = [];

  constructor(process: Processes[string], me: Me) {
    this.process = process;
    this.me = me;
  }

  recover(disk: object): unknown {
    return this.call("recover", [disk]);
  }

  /** As the code says them: none, one or several. */
  steps(state: unknown, input: object): readonly Step[] {
    return stepsOf(this.call("step", [state, input])) as readonly Step[];
  }

  /** What they do, one after the other. */
  partsOf(steps: readonly Step[]): readonly StepPart[] {
    return steps.flatMap((step) => partsOfStep(step, this.me.name));
  }

  /** If it is a program, it need not run any longer. */
  end(): void {
    endProgram(this.process);
  }

  /** All calls again, in several orders: whoever keeps something elsewhere answers otherwise by now. */
  repeat(): void {
    const rounds = Math.min(mostRounds, Math.ceil(mostRepeated / (this.calls.length + 1)));
    for (let round = 1; round <= rounds; round++) {
      for (const call of shuffled(this.calls, round)) call.again(round);
      // Another call may have changed what one was given.
      const intact = new Set<Imprint>();
      for (const call of this.calls) call.refuseChanges(intact);
    }
  }

  /** Equal for data that are the same to the code. */
  textOf(data: unknown, what: string): string {
    const text = this.imprintOf(data, what).text;
    return this.tellsOrder ? `${text} ${writtenText(data, what)}` : text;
  }

  /** The same objects come again and again. Each call makes sure that they have not been changed since. */
  private imprintOf(data: unknown, what: string): Imprint {
    if (typeof data !== "object" || data === null) return new Imprint(data, what);
    return cached(this.imprints, data, () => new Imprint(data, what));
  }

  private call(name: "recover" | "step", given: readonly unknown[]): unknown {
    const [first = "", second = ""] = given.map((argument) => this.textOf(argument, `an argument of \`${name}\``));
    // Texts are long, and the same ones come again and again: together they would be another one each time.
    const known = cached(this.known, first, () => new Map<string, unknown>());
    if (known.has(second)) return known.get(second);
    const { process, me } = this;
    const imprints = given.map((one) => this.imprintOf(one, "an argument"));
    const texts = imprints.map(({ text }) => text);
    const textOf = (all: readonly string[]) => `${name}(${all.join(", ")})`;
    const ask = (data: readonly unknown[]): unknown => {
      try {
        return (process[name] as (...all: readonly unknown[]) => unknown)(...data, me);
      } catch (problem) {
        throw complaintOf(me.name, problem, textOf(texts));
      }
    };
    const answer = ask(given);
    const refuseChanges = (intact?: Set<Imprint>) => {
      if (!imprints.every((imprint, at) => intact?.has(imprint) || imprint.fits(given[at])))
        throw new NoFunction(`${me.name} changes its arguments, where it has to return something new`, [
          `call   ${textOf(texts)}`,
          `after  ${textOf(given.map((one) => dataText(one, "an argument")))}`,
        ]);
      for (const imprint of imprints) intact?.add(imprint);
    };
    refuseChanges();
    const what = `what \`${name}\` returns`;
    const answered = new Imprint(answer, what);
    const again = (turn: number) => {
      const other = elsewhere(turn, () => ask(given));
      if (answered.fits(other)) return;
      refuseChanges();
      throw new NoFunction(`${me.name} is no function: it answers the same call differently`, [
        `call   ${textOf(texts)}`,
        `first  ${answered.text}`,
        `then   ${dataText(other, what)}`,
        "why    it reads a clock or a random number, or keeps something outside of its state",
      ]);
    };
    again(0);
    this.tellsOrder ||= !answered.fits(ask(given.map((one) => rearranged(one, this.rearrangements))));
    if (this.calls.length < mostRepeated) this.calls.push({ refuseChanges, again });
    known.set(second, answer);
    return answer;
  }
}

/** In another order in each round, and always the same one. */
function shuffled<Item>(items: readonly Item[], round: number): readonly Item[] {
  const list = [...items];
  let random = round;
  for (let at = list.length - 1; at > 0; at--) {
    random = (random * 48271) % 2147483647;
    const other = random % (at + 1);
    [list[at], list[other]] = [list[other]!, list[at]!];
  }
  return list;
}
