/** Arranges a state as tables, one for each process type. */
import type { RunData, StateData } from "../../../output/view/run/index.ts";
import { maxLength, sum } from "./diagram/lists.ts";

interface Table {
  readonly kind: string;
  readonly members: readonly string[];
  readonly variables: readonly string[];
  /** Whether the table has a row per variable instead of a row per member. */
  readonly isTransposed: boolean;
}

const maxCharacters = 56;
const maxMembers = 7;

export const ownedBy = (state: StateData | undefined, member: string) =>
  state?.groups.find(({ owner }) => owner === member)?.values ?? [];

export const valueIn = (state: StateData | undefined, member: string, variable: string): string | undefined =>
  ownedBy(state, member).find(({ name }) => name === variable)?.value;

/** `sample` determines which tables are transposed, so that their orientation is the same in every step. */
export function tablesByKind(lanes: RunData["lanes"], state: StateData, sample = state): Table[] {
  const withLane = new Set(lanes.flatMap(({ members }) => members));
  const others = state.groups
    .filter(({ owner }) => !withLane.has(owner))
    .map(({ owner }) => ({ kind: owner === "" ? "model" : "owner", members: [owner] }));
  return [...lanes, ...others].flatMap(({ kind, members }) => {
    const values = members.flatMap((member) => ownedBy(state, member));
    if (values.length === 0) return [];
    const variables = [...new Set(values.filter(({ value }) => value !== undefined).map(({ name }) => name))];
    const width = sum(
      variables.map((name) => maxLength([name, ...members.map((member) => valueIn(sample, member, name) ?? "")]) + 2),
    );
    return Array.from({ length: Math.ceil(members.length / maxMembers) }, (_, part) => ({
      kind,
      members: members.slice(part * maxMembers, (part + 1) * maxMembers),
      variables,
      isTransposed:
        (width > maxCharacters && Math.min(maxMembers, members.length) <= variables.length + 2) || members[0] === "",
    }));
  });
}
