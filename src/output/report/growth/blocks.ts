/** Writes the sizes that `--grow` has checked as `check` declarations, which can be pasted into the model. */
import { spanText } from "../../../base/source/index.ts";
import type { Growth, GrowthTrial, Job } from "../../../checker/driver/index.ts";
import { configurations } from "../../../language/ir/index.ts";

/** Returns the block of each trial that found a violation and of each complete search, unless the file declares it. */
export function blocksOf({ trials }: Growth): ReadonlyMap<GrowthTrial, string> {
  const own = trials[0]!.job!;
  const declared = configurations(own.program().models.get(own.model.name)!);
  const taken = new Set(declared.map(({ name }) => name));
  const blocks = new Map<GrowthTrial, string>();
  for (const trial of trials) {
    const { job, method, outcome } = trial;
    if (!job || job.isAsWritten || !(outcome === "violated" || (outcome === "passed" && method === "search"))) continue;
    if (declared.some(({ name, span }) => spanText(span) === blockText(name, job))) continue;
    const base = nameOf(trial, job);
    let name = base;
    for (let number = 2; taken.has(name); number++) name = `${base}${number}`;
    taken.add(name);
    blocks.set(trial, blockText(name, job));
  }
  return blocks;
}

/** In a model without a `check`, the first pasted block would become the default. This block prevents that. */
export const defaultBlockOf = ({ trials }: Growth): string | undefined =>
  trials[0]!.job!.configuration.outcomes.length === 0 ? "check default { } expect holds" : undefined;

/** `moreMaxLog`, or for `crash.total` in the configuration `logs`, `logsMoreCrashTotal`. */
function nameOf({ raised }: GrowthTrial, { configuration }: Job): string {
  const [first, ...rest] = [
    ...(configuration.name === "default" ? [] : [configuration.name]),
    ...(raised.length === 1 ? ["more", ...raised[0]!.name.split(".")] : [raised.length === 0 ? "given" : "larger"]),
  ];
  return first + rest.map((word) => word[0]!.toUpperCase() + word.slice(1)).join("");
}

function blockText(name: string, { settings, wanted }: Job): string {
  const values = settings.map(({ span }) => spanText(span).replace(/\s*[=:]\s*/, " = "));
  const checks = wanted ? ` checks ${[...new Set(wanted)].join(", ")}` : "";
  return `check ${name} { ${values.join(", ")} }${checks} expect holds`;
}
