/** Counts the orders that a coarse clock leaves open. */
import { cached } from "../../base/support/index.ts";
import { canonical } from "./datum.ts";
import type { Operation } from "./operation.ts";

const clientOf = (one: Operation): unknown => (one.isAnonymous ? one : one.client);

/** The operations of some clients at one moment. */
class Tally {
  #total = 0;
  readonly #byClient = new Map<unknown, number>();

  add(one: Operation): void {
    this.#total += 1;
    this.#byClient.set(clientOf(one), (this.#byClient.get(clientOf(one)) ?? 0) + 1);
  }

  ofOtherClients(one: Operation): number {
    return this.#total - (this.#byClient.get(clientOf(one)) ?? 0);
  }
}

/**
 * Counts the pairs of operations that are concurrent only because one completes at the very time at which another
 * client invokes the other, as 10–20 and 20–30 are. With `isPerKey`, only operations on the same key form a pair.
 * `operations` is a result of `inTimeOrder`.
 */
export function countTies(operations: readonly Operation[], isPerKey: boolean): number {
  const effective = operations.filter(({ outcome }) => outcome !== "fail");
  const invocations = effective.toSorted((a, b) => a.begin - b.begin);
  const completions = effective.filter(({ outcome }) => outcome === "ok").sort((a, b) => a.end - b.end);
  const keyOf = ({ call }: Operation): string => (isPerKey ? canonical(call.key ?? null) : "");
  /** By key: those invoked at the current time, and those of them that have completed. */
  const [invoked, instant] = [new Map<string, Tally>(), new Map<string, Tally>()];
  const tallyIn = (tallies: Map<string, Tally>, one: Operation): Tally =>
    cached(tallies, keyOf(one), () => new Tally());
  let [ties, next] = [0, 0];
  for (const [at, one] of completions.entries()) {
    const time = one.endTime!;
    if (at > 0 && completions[at - 1]!.endTime! < time) for (const tallies of [invoked, instant]) tallies.clear();
    for (; next < invocations.length && invocations[next]!.beginTime! <= time; next++)
      if (invocations[next]!.beginTime! >= time) tallyIn(invoked, invocations[next]!).add(invocations[next]!);
    ties += invoked.get(keyOf(one))?.ofOtherClients(one) ?? 0;
    if (one.beginTime! < time) continue;
    // Two operations that both take no time would count twice.
    ties -= tallyIn(instant, one).ofOtherClients(one);
    tallyIn(instant, one).add(one);
  }
  return ties;
}
