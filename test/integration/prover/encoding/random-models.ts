/** The fuzzer's random models, with parameters for their sizes. */
import { modelOf } from "../../../fuzz/soundness/whole-model.ts";

/** Replaces the last index of each type of members, and the maximum length of the first sequence type, by a parameter. */
export function randomModel(seed: number, run: number): string {
  const [library, model] = modelOf(seed, run).split(/^model Random\n/m) as [string, string];
  const parameters: string[] = [];
  const parameter = (_: string, before: string, value: string) =>
    `${before}Size${parameters.push(`param Size${parameters.length + 1} = ${value}\n`)}`;
  const sized = model.replace(/^((?:process \w+ as|type \w+ =(?: symmetric)?) \w+\[\d\.\.)(\d)/gm, parameter);
  const [, length] = /\bSeq<[\w.]+, (\d)>/.exec(sized) ?? [];
  if (length) parameters.push(`param Length = ${length}\n`);
  const text = sized.replace(new RegExp(`\\b((?:Seq|Bag)<[\\w.]+, )${length}>`, "g"), "$1Length>");
  return `${library}model Random\n${parameters.join("")}${text}`;
}
