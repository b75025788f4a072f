/** A client that increments, decrements and reads at random replicas. It returns the sum of its accepted updates. */
import type { Client } from "lockstep";
import type { Answer } from "./replica.ts";

const operations = 6;
const maxTries = 100;
const signs = { increment: 1, decrement: -1, read: 0 };

export function* workload(_operation: unknown, { nodes, random }: Client) {
  const any = <Item>(items: readonly Item[]) => items[Math.floor(random() * items.length)]!;
  let sum = 0;
  for (let sequence = 1; sequence <= operations; sequence++) {
    const [type, sign] = any(Object.entries(signs));
    const request = { type, sequence, amount: any([0, 1, 1, 2, 3]) };
    // Retry at the same replica, because another one would count the update again.
    const to = any(nodes.Replica!);
    let answer: Answer | undefined;
    for (let tries = 0; answer?.sequence !== sequence; tries++) {
      if (tries === maxTries) return undefined;
      answer = yield { to, request, within: 200 };
    }
    if (answer.type === "counted") sum += sign * request.amount;
    yield { within: Math.ceil(random() * 400) };
  }
  return sum;
}
