/** Words the origins of the values in `why`, as remarks and as JSON. */
import { positionAt } from "../../../base/source/index.ts";
import { groupBy } from "../../../base/support/index.ts";
import { type Explanation, forgeryText, type LastWrite, type Origins } from "../../../checker/counterexample/index.ts";

/** A remark that continues the previous one. */
interface OriginLine {
  readonly label: "";
  readonly style: "faint";
  readonly text: string;
  readonly link?: { readonly text: string; readonly step: number };
}

/** The numbers of lines, and of names in a line, outside `--trace full`. */
const limits = { lines: 12, names: 8 };

/** Returns one line for each step that wrote a value, with the latest first, and one for each forgery. */
export function originRemarks(origins: Origins | undefined, isFull: boolean, verb = "wrote"): readonly OriginLine[] {
  const { writes = [], forged = [] } = origins ?? {};
  const groups = [
    ...groupBy(
      writes.toSorted((a, b) => b.step - a.step),
      ({ step, message }) => `${step} ${message}`,
    ),
  ];
  const lines = groups.slice(0, isFull ? undefined : limits.lines).map(([, group]): OriginLine => {
    const { step, by, message } = group[0]!;
    const names = group.slice(0, isFull ? undefined : limits.names).map(nameText);
    const more = group.length > names.length ? ` and ${group.length - names.length} more` : "";
    const link = { step, text: step === 0 ? "initial" : `step ${step}` };
    const lead = step === 0 ? "initial value:" : `${link.text}${by ? ` (${by})` : ""} ${message ?? verb}`;
    return { ...line(`${lead} ${names.join(", ")}${more}`), link };
  });
  return [
    ...lines,
    ...(groups.length > lines.length ? [line("… and earlier steps (see --trace full)")] : []),
    ...forged.map((one) => line(`the formula counts forged ${forgeryText(one)}`)),
  ];
}

const line = (text: string): OriginLine => ({ label: "", style: "faint", text });

const nameText = ({ name, unchangedSince: since }: LastWrite): string =>
  since === undefined ? name : `${name} (the same value as ${since === 0 ? "at the start" : `in step ${since}`})`;

/** The fields `blocked`, `why`, `fairnessAssumptions` and `forged` of a result. Each is absent if it would be empty. */
export function causeJson(explanation: Explanation): Readonly<Record<string, unknown>> {
  const {
    reason,
    failure,
    unexplained,
    origins,
    timedReasons = [],
    formattedTrace,
    blocked,
    missingFairness,
  } = explanation;
  const untimed = reason ?? (failure && { facts: [failure.message], bindings: [], values: failure.values });
  const reasons = untimed ? [{ ...untimed, when: undefined, origins }] : timedReasons;
  const why = unexplained
    ? [{ facts: [unexplained.why, unexplained.stale ?? []].flat(), bindings: [], values: [], writes: [] }]
    : reasons.map(({ when, facts, bindings, values, origins }) => ({
        ...(when && { when }),
        facts,
        bindings,
        values,
        writes: origins?.writes ?? [],
      }));
  const forged = [
    ...(formattedTrace?.rows ?? []).flatMap(({ number, counted = [] }) =>
      counted.map((one) => ({ step: number, ...one })),
    ),
    ...[origins, ...timedReasons.map((one) => one.origins)].flatMap((one) => one?.forged ?? []),
  ];
  const actions = blocked.map(({ span: { source, start }, isFault: _, isUninvolved: __, ...action }) => ({
    ...action,
    source: `${source.path}:${positionAt(source, start).line}`,
  }));
  const fairnessAssumptions = missingFairness?.targets.map((target) => `fair ${missingFairness.strength} ${target}`);
  return {
    ...(actions.length > 0 && { blocked: { actions, writes: origins?.writes ?? [] } }),
    ...(why.length > 0 && { why }),
    ...(fairnessAssumptions?.length && { fairnessAssumptions }),
    ...(forged.length > 0 && { forged }),
  };
}
