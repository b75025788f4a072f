/** Lists the targets of a file: the configurations, families and scenarios of its models. */

import { configurations, defaultConfiguration, link } from "../../../language/ir/index.ts";
import type { Unit } from "../../../language/syntax/index.ts";
import type { ResultData, TextLibrary } from "../../../output/view/index.ts";
import { type CheckRequest, type FileSurvey, savedTraceKey, type Target } from "./protocol.ts";

/** The default configuration comes first. */
function targetsOf(unit: Unit): readonly Target[] {
  const model = unit.name.text;
  const all = configurations(unit);
  const checks = new Set([defaultConfiguration(all), ...all].map(({ name }) => name));
  const runs = new Set(unit.declarations.flatMap((node) => (node.kind === "run" ? node.name.text : [])));
  return [
    ...[...checks].map((name): Target => ({ key: `${model}.${name}`, model, kind: "check", name })),
    ...[...runs].map((name): Target => ({ key: `${model}.run.${name}`, model, kind: "run", name })),
  ];
}

/**
 * Notes the file's other models. The command line checks all of them, so a verdict on one must not look like a verdict
 * on the file.
 */
export function notesOnOthers({ targets, chosen }: FileSurvey): ResultData["notes"] {
  if (chosen?.kind === "trace") return [];
  const others = [...new Set(targets.map(({ model }) => model))].filter((model) => model !== chosen?.model);
  const text = `left out: ${others.join(", ")}: also in this file; select from the menu of checks`;
  return others.length > 0 ? [{ text, tone: "open" }] : [];
}

export function surveyFile({ path, target, trace }: CheckRequest, library: TextLibrary): FileSurvey {
  const units = link(path, library).value?.units ?? [];
  const targets = units.filter(({ kind }) => kind === "model").flatMap(targetsOf);
  if (trace) targets.push({ key: savedTraceKey, model: trace.model, kind: "trace", name: trace.name });
  const chosen = targets.find(({ key, kind, name }) => key === target || (kind === "check" && name === target));
  return {
    paths: [...library.texts.keys()],
    targets,
    chosen: chosen ?? targets[0],
    isFallback: target !== undefined && !chosen,
  };
}
