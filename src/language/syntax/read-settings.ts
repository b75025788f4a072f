/** Settings that the program has written itself, such as `N=3`, as if they stood in a `check`. */
import { parse } from "./parse.ts";
import type { Setting } from "./tree/index.ts";

/** `path`: what messages call the place where they stand. */
export function readSettings(path: string, settings: readonly string[]): readonly Setting[] {
  if (settings.length === 0) return [];
  const text = `model Settings check given { ${settings.join(", ")} } expect holds`;
  const [check] = parse({ path, text }).value?.units[0]?.declarations ?? [];
  return check?.kind === "check" ? check.settings : [];
}
