/** A replica's message log (§4.2): the messages that it has sent, and the votes that it has received. */
import { type Statement, sign, verified } from "./signatures.ts";
import type { Message, Numbered, Turning, Vote } from "./types.ts";

type Me = Turning["me"];

export const primaryOf = (view: number, { nodes: { Replica } }: Me): string => Replica[view % Replica.length]!;
export const backupsOf = (view: number, { nodes: { Replica } }: Me) => Replica.toSpliced(view % Replica.length, 1);
export const isPrimary = ({ state, me }: Turning): boolean => primaryOf(state.view, me) === me.name;
export const quorumOf = ({ parameters }: Me): number => 2 * parameters.F + 1;

/**
 * Whether `sequence` is between the low and high water marks (§4.3). This stops a faulty primary from exhausting the
 * sequence numbers, and bounds the size of the log.
 */
export const isInWindow = ({ state: { checkpoint }, me }: Turning, sequence: number): boolean =>
  sequence > checkpoint.sequence && sequence <= checkpoint.sequence + 2 * me.parameters.Period;

export const numbersOf = (items: Numbered<unknown>): number[] => Object.keys(items).map((key) => +key);
export const above = <Item>(low: number, items: Numbered<Item>): Numbered<Item> =>
  only(items, (sequence) => sequence > low);

function only<Item>(items: Numbered<Item>, stays: (sequence: number) => boolean): Numbered<Item> {
  const left: Record<number, Item> = {};
  for (const sequence of numbersOf(items)) if (stays(sequence)) left[sequence] = items[sequence]!;
  return left;
}

export function multicast({ state, me, update, send }: Turning, message: Message): void {
  update({ outbox: [...state.outbox, message] });
  send({ to: me.peers, ...message });
}

export function logVote(turn: Turning, type: Vote, sequence: number, from: string, signature: string): void {
  const { votes } = turn.state;
  const known = votes[type][sequence];
  if (isInWindow(turn, sequence) && known?.[from] !== signature)
    turn.update({ votes: { ...votes, [type]: { ...votes[type], [sequence]: { ...known, [from]: signature } } } });
}

export function dropVotes({ state: { votes }, update }: Turning, type: Vote, sequence: number): void {
  update({ votes: { ...votes, [type]: only(votes[type], (other) => other !== sequence) } });
}

/**
 * Finds a sequence number for which `needed` voters have signed the same statement as this replica. Verifying
 * signatures is expensive, so the votes are counted first.
 */
export function certified(
  { state, me }: Turning,
  type: Vote,
  needed: number,
  says: (sequence: number) => Statement | false,
): { readonly sequence: number; readonly proof: readonly string[] } | undefined {
  for (const sequence of numbersOf(state.votes[type])) {
    const heard = Object.values(state.votes[type][sequence]!);
    const said = heard.length + 1 >= needed && says(sequence);
    if (!said) continue;
    const statement = [type, sequence, ...said];
    const voters = type === "Prepare" ? backupsOf(state.view, me) : me.nodes.Replica;
    const proof = verified([sign(me.name, statement), ...heard], voters, statement);
    if (proof.length >= needed) return { sequence, proof };
  }
  return undefined;
}
