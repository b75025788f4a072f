/** Formats a mutation. What most likely leads to a missing property comes first, and the rest is shortened or counted. */
import { ignoreComment } from "../../../base/source/index.ts";
import { distinct } from "../../../base/support/index.ts";
import { packLines, separated } from "../text/lists.ts";
import { plural } from "../text/numbers.ts";
import type { Paint } from "../text/paint.ts";
import { wrap } from "../text/width.ts";
import { limitTexts } from "../verdict/verdict-line.ts";
import type { MutationEdit, MutationFailure, MutationFinding, MutationResult } from "./data.ts";

interface Options {
  readonly paint: Paint;
  readonly width: number;
  readonly verbose?: boolean | undefined;
}

type Item = MutationFinding & Pick<MutationEdit, "path">;

/** `shown` is the number of items that are listed without `--verbose`. */
type Section = readonly [heading: string, items: readonly Item[], shown: number];

export function mutationLines(result: MutationResult, options: Options): readonly string[] {
  const { paint, width, verbose } = options;
  const sections = sectionsOf(result).filter(([, items]) => items.length > 0);
  const shortened = verbose ? sections.map(([heading, items]) => ({ heading, items, kept: items })) : shorten(sections);
  const listed = shortened.filter(({ kept }) => kept.length > 0);
  const counted = shortened.filter(({ kept }) => kept.length === 0);
  const tried = result.edits.filter(({ verdict }) => verdict !== "invalid");
  const noticed = tried.filter(({ verdict }) => verdict === "noticed").length;
  const summary =
    tried.length === 0
      ? "the model has no rule to edit"
      : `the check notices ${noticed} of ${plural(tried.length, "edit")}`;
  const indented = (text: string): readonly string[] => wrap(text, width - 2, "  ").map((line) => `  ${line}`);
  const failures = result.retries.flatMap(({ failure, ...setup }) =>
    failure && !failure.capacity
      ? [
          ...indented(`the unedited model fails with ${flagOf(setup)} (${failureText(failure)})`).map(paint.warning),
          ...(failure.error ? itemLines([failure.error], result, options) : []),
        ]
      : [],
  );
  const notes = [...counted.map(({ heading }) => heading), ...notesOf(result)];
  return [
    `${paint.strong(`mutation of ${result.model}`)}: ${summary}`,
    ...(result.limit ? [`  ${paint.warning("incomplete")}: ${limitTexts[result.limit]}`] : []),
    ...failures,
    ...listed.flatMap(({ heading, items, kept }) => {
      const more =
        kept.length < items.length ? [paint.faint(`    and ${items.length - kept.length} more (see --verbose)`)] : [];
      const accept = heading.endsWith("[weak-property]")
        ? [`    ${paint.faint("accept")}  ${ignoreComment("weak-property")}`]
        : [];
      return ["", ...indented(heading).map(paint.strong), ...itemLines(kept, result, options), ...more, ...accept];
    }),
    ...(notes.length > 0 && listed.length > 0 ? [""] : []),
    ...notes.flatMap(indented).map(paint.faint),
  ];
}

/** Selects the items to list. Edits of the same place often show the same gap, so only the first is listed. */
function shorten(
  sections: readonly Section[],
): readonly { heading: string; items: readonly Item[]; kept: readonly Item[] }[] {
  const placeOf = ({ file, line, column }: Item): string => `${file}:${line}:${column}`;
  const places = new Set<string>();
  return sections.map(([heading, items, shown]) => {
    if (shown === Infinity) return { heading, items, kept: items };
    const fresh = distinct(items, placeOf).filter((item) => !places.has(placeOf(item)));
    const kept = shown > 0 && items.length === shown + 1 ? fresh : fresh.slice(0, shown);
    for (const item of kept) places.add(placeOf(item));
    return { heading, items, kept };
  });
}

function sectionsOf({ weakProperties, edits, limit }: MutationResult): readonly Section[] {
  const weak = weakProperties.filter(({ accepted }) => !accepted);
  const survivors = edits.filter(({ verdict, accepted }) => verdict === "survived" && !accepted);
  const unnoticed = (wanted: MutationEdit["effect"]) =>
    spread(survivors.filter(({ effect, noticedBy }) => !noticedBy && effect === wanted));
  const section = (items: readonly Item[], one: string, many: string, rest: string, shown: number): Section => [
    `${plural(items.length, `edit ${one}`, `edits ${many}`)} ${rest}`,
    items,
    shown,
  ];
  const flags = new Set(survivors.flatMap(({ noticedBy }) => (noticedBy ? flagOf(noticedBy) : [])));
  const open = edits.filter(({ verdict }) => verdict === "undecided");
  const undecided = open.filter((one) => one.limit !== "capacity");
  const advice = undecided.some((one) => one.limit === "states") ? "; raise --max-states" : "";
  return [
    [
      `${plural(new Set(weak.map(({ property }) => property)).size, "property is", "properties are")} weak [weak-property]`,
      weak,
      Infinity,
    ],
    section(unnoticed("new-step"), "allows", "allow", "a new step, and no property objects [surviving-edit]", 6),
    section(unnoticed(undefined), "removes", "remove", "fairness, and no property of progress objects", 2),
    section(
      unnoticed("unknown"),
      "changes",
      "change",
      "the steps in a way that was not located, and no property objects",
      2,
    ),
    ...[...flags].map((flag) => {
      const own = survivors.filter(({ noticedBy }) => noticedBy && flagOf(noticedBy) === flag);
      const failures = new Set(own.map(({ noticedBy }) => failureText(noticedBy!)));
      return section(own, "is", "are", `noticed only with ${flag} (${[...failures].join(", ")})`, 2);
    }),
    section(
      unnoticed("unchanged"),
      "changes",
      "change",
      "no step: redundant, or not exercised with these parameters",
      2,
    ),
    section(
      unnoticed("same-counts"),
      "keeps",
      "keep",
      "the numbers of states and steps; not all steps were compared",
      2,
    ),
    section(
      open.filter((one) => one.limit === "capacity"),
      "only exceeds",
      "only exceed",
      "a capacity",
      0,
    ),
    section(
      survivors.filter((one) => one.limit),
      "is",
      "are",
      "undecided in a retry",
      0,
    ),
    section(undecided, "is", "are", `undecided${advice}`, limit ? 0 : 2),
    section(
      edits.filter(({ verdict }) => verdict === "invalid"),
      "does",
      "do",
      "not compile",
      0,
    ),
    section(unnoticed("fewer-steps"), "only removes", "only remove", "steps", 0),
    section(
      edits.filter(({ accepted }) => accepted),
      "is",
      "are",
      "accepted by a comment",
      0,
    ),
  ];
}

/** Puts the first edit of each declaration before the second of any, since those of one often show the same gap. */
function spread(edits: readonly MutationEdit[]): readonly MutationEdit[] {
  const rankOf = (edit: MutationEdit): number =>
    edits.filter(({ declaration }) => declaration === edit.declaration).indexOf(edit);
  return edits.toSorted((a, b) => rankOf(a) - rankOf(b));
}

function itemLines(items: readonly Item[], result: MutationResult, { paint, width }: Options): readonly string[] {
  const places = items.map(({ file, line }) =>
    file === result.file ? `line ${line}` : `${file.split(/[\\/]/).at(-1)}:${line}`,
  );
  const column = Math.max(...places.map(({ length }) => length)) + 2;
  const room = Math.max(20, width - column - 4);
  return items.flatMap(({ message, path }, at) => {
    const steps = path
      ? [result.configs.length > 1 ? `path in ${path.config}:` : "path:", ...separated(path.steps)]
      : [];
    const start = path?.initial ? packLines(["from:", ...separated(path.initial)], room).map(paint.faint) : [];
    const lines = [...wrap(message, room), ...start, ...(path ? packLines(steps, room).map(paint.faint) : [])];
    return lines.map((line, row) => `    ${(row === 0 ? places[at]! : "").padEnd(column)}${line}`);
  });
}

function notesOf({ retries, undecidedProperties }: MutationResult): readonly string[] {
  const large = retries.filter(({ verdict }) => verdict === "undecided").map(({ config, set }) => set ?? config);
  return [
    ...(undecidedProperties.length > 0 ? [`undecided whether weak: ${undecidedProperties.join(", ")}`] : []),
    ...retries.flatMap(({ failure, ...setup }) =>
      failure?.capacity ? `no retry with ${flagOf(setup)}: ${failure.capacity}` : [],
    ),
    ...(large.length > 0 ? [`too large for a retry without a higher --max-states: ${large.join(", ")}`] : []),
  ];
}

const flagOf = ({ config, set }: { readonly config: string; readonly set?: string }): string =>
  set ? `\`--set ${set}\`` : `\`--config ${config}\``;

const failureText = ({ kind, name }: MutationFailure): string =>
  kind === "scenario" ? `run ${name}` : kind === "error" ? "model error" : (name ?? kind);
