/**
 * Parses `--set N=5` and `--fault crash.total=1` into the settings of a configuration. Each argument is parsed inside a
 * small synthetic file, and its spans are then mapped back to the command line so that errors point there.
 */

import { commandLinePath, type Diagnostic, type Phase, type Source, type Span } from "../../../base/source/index.ts";
import { isFaultKind } from "../../../language/ir/index.ts";
import { type CheckDeclaration, parse, type Setting } from "../../../language/syntax/index.ts";

/** Formats the `set` option of the library as arguments of `--set` and `--fault`. */
export function settingTexts(values: Readonly<Record<string, number | boolean | string>>) {
  const texts = Object.entries(values).map(
    ([name, value]) => `${name}=${value === true ? "True" : value === false ? "False" : value}`,
  );
  return settingsByFlag(texts);
}

/** Divides settings between `--set` and `--fault`. An imported parameter has a dot too, as in `Terms.MaxTerm`. */
export function settingsByFlag(texts: readonly string[]): { set: string[]; fault: string[] } {
  const isFault = (text: string) => isFaultKind(/^(\w+)\./.exec(text)?.[1] ?? "");
  return { set: texts.filter((text) => !isFault(text)), fault: texts.filter(isFault) };
}

/** Appends arguments of `--set` or `--fault`, and leaves out the earlier ones that they replace. */
export function withSettings(earlier: readonly string[], later: readonly string[]): string[] {
  const nameOf = (text: string): string => text.split("=")[0]!;
  // One argument may have several settings.
  const isKept = (text: string): boolean => text.includes(",") || !later.some((one) => nameOf(one) === nameOf(text));
  return [...earlier.filter(isKept), ...later];
}

/** Parses all settings of the command line, in order. */
export function parseSettings(set: readonly string[], fault: readonly string[]): Phase<readonly Setting[]> {
  const settings: Setting[] = [];
  const diagnostics: Diagnostic[] = [];
  for (const [flag, texts] of [
    ["--set", set],
    ["--fault", fault],
  ] as const) {
    for (const text of texts) {
      const phase = parseSetting(flag, text);
      settings.push(...(phase.value ?? []));
      diagnostics.push(...phase.diagnostics);
    }
  }
  return { value: diagnostics.length === 0 ? settings : undefined, diagnostics };
}

function parseSetting(flag: "--set" | "--fault", text: string): Phase<readonly Setting[]> {
  const before = "model CommandLine check command { ";
  const shown: Source = { path: commandLinePath, text: `${flag} ${text}` };
  const whole: Span = { source: shown, start: flag.length + 1, end: shown.text.length };
  const example = flag === "--set" ? "--set Servers=5" : "--fault crash.total=1";
  const usageError = (message: string): Phase<readonly Setting[]> => ({
    diagnostics: [{ rule: "usage", span: whole, message, hint: `for example, \`${example}\`` }],
  });
  const shape = flag === "--set" ? /^\s*[\p{L}_][\p{L}\p{N}_.]*\s*[=:]/u : /^\s*[\p{L}_]\w*\s*\.\s*\w+\s*[=:]/u;
  if (!shape.test(text) || /[\r\n]|\/\//.test(text))
    return usageError(`\`${flag}\` takes ${flag === "--set" ? "NAME=VALUE" : "FAULT.SETTING=VALUE"}`);
  const parsed = parse({ path: commandLinePath, text: `${before}${text} } expect holds` });
  const moved = move(parsed, shown, flag.length + 1 - before.length) as typeof parsed;
  const first = moved.diagnostics[0];
  if (first) return { diagnostics: [{ ...first, rule: "usage" }] };
  const declarations = moved.value?.units[0]?.declarations ?? [];
  const check = declarations.find((item): item is CheckDeclaration => item.kind === "check");
  if (!check || declarations.length !== 1 || check.settings.length === 0)
    return usageError(`\`${text}\` is not a valid setting`);
  return { value: check.settings, diagnostics: [] };
}

/** A copy of `node` with every span moved by `distance` into `source`. */
function move(node: unknown, source: Source, distance: number): unknown {
  if (Array.isArray(node)) return node.map((item) => move(item, source, distance));
  if (typeof node !== "object" || node === null) return node;
  if ("source" in node && "start" in node && "end" in node) {
    const clamp = (offset: number) => Math.min(source.text.length, Math.max(0, offset + distance));
    return { source, start: clamp(Number(node.start)), end: clamp(Number(node.end)) };
  }
  return Object.fromEntries(Object.entries(node).map(([key, value]) => [key, move(value, source, distance)]));
}
