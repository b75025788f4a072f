/**
 * Formats a profile as text and JSON: how often each action was enabled and how many new states it found, the size and
 * number of distinct values of each variable, and the cost of each property. Times are shares of the total measured
 * time.
 */

import { positionAt } from "../../../base/source/index.ts";
import type { PartProfile, Profile } from "../../../checker/search/index.ts";
import type { Action, Model, Variable } from "../../../language/ir/index.ts";
import { type StatisticsRow, statisticsTable } from "../text/columns.ts";
import { count, plural } from "../text/numbers.ts";
import type { Paint } from "../text/paint.ts";
import { networkName } from "../verdict/network-name.ts";
import { limitTexts } from "../verdict/verdict-line.ts";

/** Returns a name such as `Server.timeout`, with the line number appended if several actions share it. */
export function qualifiedName(action: Action, model: Model): string {
  const name = ({ process, name: own }: Action) => (process ? `${process.name}.${own}` : own);
  const isAmbiguous = model.actions.some((other) => other !== action && name(other) === name(action));
  return isAmbiguous ? `${name(action)}:${positionAt(action.span.source, action.span.start).line}` : name(action);
}

const variableName = ({ process, name }: Variable): string => (process ? `${process.name}.${name}` : name);

function totalSeconds({ actions, properties, storing }: Profile): number {
  return [...actions, ...properties].reduce((sum, { seconds }) => sum + seconds, storing);
}

/** Formats the profile for the terminal, without a trailing newline. */
export function profileText(model: Model, profile: Profile, paint: Paint, width: number): string {
  const time = totalSeconds(profile);
  const share = (seconds: number): string => (time === 0 ? "–" : `${((100 * seconds) / time).toFixed(1)}%`);
  const lines = [paint.strong(`profile of ${plural(profile.states, "state")}, one worker`)];
  if (profile.limit)
    lines.push(`  ${paint.warning(`the profile covers only part of the state space: ${limitTexts[profile.limit]}`)}`);
  const head = (...cells: string[]): StatisticsRow => ({ cells, paint: paint.faint });
  const section = (rows: readonly StatisticsRow[]): void => {
    if (rows.length > 1) lines.push("", ...statisticsTable(rows, width, "  "));
  };
  section([
    head("action", "enabled in", "steps", "new states", "time"),
    ...profile.actions.flatMap((found, at): StatisticsRow[] => {
      const action = model.actions[at];
      if (!action) return [];
      const statistics = [count(found.enabled), count(found.fired), count(found.fresh), share(found.seconds)];
      return [
        { cells: [qualifiedName(action, model), ...statistics], paint: found.fired === 0 ? paint.warning : undefined },
      ];
    }),
    { cells: ["(storing states)", "", "", "", share(profile.storing)], paint: paint.faint },
  ]);
  section([
    head("variable", "bits", "distinct values"),
    ...model.variables.flatMap((variable, at) => partRow(variableName(variable), profile.variables[at], paint)),
    ...model.networks.flatMap((network, at) => partRow(networkName(network, model), profile.networks[at], paint)),
    head("(packed state)", count(32 * profile.wordCount), ""),
  ]);
  section([
    head("property", "evaluated", "time"),
    ...profile.properties.map(({ position, evaluations, seconds }): StatisticsRow => {
      return { cells: [model.properties[position]?.name ?? "", count(evaluations), share(seconds)] };
    }),
  ]);
  return lines.join("\n");
}

function partRow(name: string, part: PartProfile | undefined, paint: Paint): readonly StatisticsRow[] {
  if (!part || (part.bits === 0 && part.distinct === 1)) return [];
  const bits = part.members > 1 ? `${part.members}×${count(part.bits / part.members)}` : count(part.bits);
  const distinct = part.distinct === undefined ? "too many to count" : count(part.distinct);
  return [{ cells: [name, bits, distinct], paint: part.distinct === 1 ? paint.warning : undefined }];
}

/** Builds the `profile` field of a JSON result. */
export function profileJson(model: Model, profile: Profile): Readonly<Record<string, unknown>> {
  const time = totalSeconds(profile);
  const share = (seconds: number): number | null => (time === 0 ? null : Number((seconds / time).toFixed(4)));
  const part = ({ bits, members, distinct }: PartProfile) => ({ bits, members, distinct: distinct ?? null });
  return {
    states: profile.states,
    transitions: profile.transitions,
    ...(profile.limit === undefined ? {} : { limit: profile.limit }),
    actions: model.actions.map((action, at) => {
      const found = profile.actions[at];
      const { line } = positionAt(action.span.source, action.span.start);
      return {
        name: qualifiedName(action, model),
        source: `${action.span.source.path}:${line}`,
        enabled: found?.enabled,
        fired: found?.fired,
        newStates: found?.fresh,
        cut: found?.cut,
        time: share(found?.seconds ?? 0),
      };
    }),
    storing: { time: share(profile.storing) },
    variables: model.variables.flatMap((variable, at) => {
      const found = profile.variables[at];
      return found ? [{ name: variableName(variable), ...part(found) }] : [];
    }),
    networks: model.networks.flatMap((network, at) => {
      const found = profile.networks[at];
      return found ? [{ name: networkName(network, model), ...part(found) }] : [];
    }),
    bitsPerState: 32 * profile.wordCount,
    properties: profile.properties.map(({ position, evaluations, seconds }) => ({
      name: model.properties[position]?.name,
      evaluations,
      time: share(seconds),
    })),
  };
}
