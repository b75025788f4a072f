/** The message log of a replica (§4.2): what it has said itself, and who has signed the same. */
import { type Statement, sign, verified } from "./signatures.ts";
import type { Message, Numbered, Turning, Vote } from "./types.ts";

type Me = Turning["me"];

export const primaryOf = (view: number, { nodes: { Replica } }: Me): string => Replica[view % Replica.length]!;
export const backupsOf = (view: number, me: Me) => me.nodes.Replica.filter((name) => name !== primaryOf(view, me));
export const isPrimary = ({ state, me }: Turning): boolean => primaryOf(state.view, me) === me.name;
export const quorumOf = ({ parameters }: Me): number => 2 * parameters.F + 1;

/** §4.3: between the water marks. A faulty primary can't use up the numbers, and nobody can fill the log. */
export const isInWindow = ({ state: { checkpoint }, me }: Turning, sequence: number): boolean =>
  sequence > checkpoint.sequence && sequence <= checkpoint.sequence + 2 * me.parameters.Period;

export const numbersOf = (items: Numbered<unknown>): number[] => Object.keys(items).map(Number);
export const above = <Item>(low: number, items: Numbered<Item>): Numbered<Item> =>
  Object.fromEntries(Object.entries(items).filter(([sequence]) => Number(sequence) > low));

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
  const { [sequence]: _counted, ...rest } = votes[type];
  update({ votes: { ...votes, [type]: rest } });
}

/** The signatures of these replicas under a statement with which it agrees itself. */
export function votesFor(
  { state, me }: Turning,
  names: readonly string[],
  statement: readonly [type: Vote, sequence: number, ...Statement],
): readonly string[] {
  const [type, sequence] = statement;
  return verified([sign(me.name, statement), ...Object.values(state.votes[type][sequence]!)], names, statement);
}
