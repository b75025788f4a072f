/**
 * Rewrites a generated model in equivalent forms: as a variant of a different base model, or with Unicode operators.
 */

import { braced } from "../reference/statements.ts";
import type { Dice } from "../soundness/dice.ts";

const symbols: Readonly<Record<string, string>> = {
  forall: "∀",
  exists: "∃",
  notin: "∉",
  and: "∧",
  or: "∨",
  not: "¬",
  union: "∪",
  intersect: "∩",
  minus: "∖",
  subset: "⊆",
  "=>": "→",
  "<=>": "⇔",
  "!=": "≠",
  "<=": "≤",
  ">=": "≥",
};

export function rewritten(dice: Dice, text: string): string {
  const [own = "", ...others] = text.split(/^(?=model |theory )/m);
  let [name, lines] = ["Twin", own.trimEnd().split("\n").slice(1) as readonly string[]];
  for (let level = dice.one([0, 0, 1, 2]); level > 0; level--) {
    const { base, edits } = splitIntoVariant(dice, lines, `Base${level}`);
    others.push([`model ${name} from Base${level}`, ...edits].join("\n"));
    [name, lines] = [`Base${level}`, [...base, "check default { pause.total = 1 } expect holds"]];
  }
  const whole = [`model ${name}`, ...lines, ...others].join("\n");
  return dice.chance(70) ? whole : whole.replace(/\w+|[<=>!]+/g, (word) => symbols[word] ?? word);
}

/** For each declaration pattern, a decoy that the base model declares instead and the variant replaces. */
const decoys: readonly (readonly [RegExp, string])[] = [
  [/^(?:urgent )?(action \w+).*/, "$1 { }"],
  [/^(on (?:round \d|\w+)).*/, "$1 { require False }"],
  [/^(?:step invariant|invariant|reachable) (\w+).*/, "invariant $1: False"],
  [/^(step \w+).*/, "$1 { }"],
  [/^(fault \w+).*/, "$1 { total: 0 }"],
  [/^(?:state|ghost|durable|volatile|shared|define) (?:timer )?(\w+).*/, "define $1 = 0"],
  [/^network.*?( carries.*)?$/, "network fifo capacity 5$1"],
];

/** Splits declarations into a base model and the variant edits that restore them. */
function splitIntoVariant(dice: Dice, lines: readonly string[], name: string, isTask = false) {
  const [base, edits]: [string[], string[]] = [[], []];
  // All handlers of a message have the same decoy and are replaced together.
  const replaced = new Map<string, boolean>();
  for (const declaration of lines.join("\n").split(/\n(?=\w)/)) {
    const [head = "", ...rest] = declaration.split("\n");
    const [opened] = /\b(process|task) \w+/.exec(head) ?? [];
    const rule = decoys.find(([pattern]) => pattern.test(head));
    const decoy = rule && head.replace(...rule);
    if (decoy && !replaced.has(decoy)) replaced.set(decoy, dice.chance(30));
    if (opened && rest.length > 0) {
      const inner = splitIntoVariant(
        dice,
        rest.slice(0, -1).map((line) => line.slice(2)),
        `${name}${opened.split(" ")[1]}`,
        opened.startsWith("task"),
      );
      base.push(...braced(head.slice(0, -2), inner.base));
      edits.push(...braced(opened, inner.edits));
    } else if (decoy && replaced.get(decoy)) {
      base.push(decoy);
      edits.push(`replace ${head}`, ...rest);
    } else {
      const isNew =
        head.startsWith("check") ||
        (/^(fair|terminal|constraint|initially|action|invariant|fault)/.test(head) && dice.chance(25));
      (isNew ? edits : base).push(head, ...rest);
    }
  }
  base.unshift(`${isTask ? "step" : "action"} of${name} { }`);
  edits.push(`remove of${name} because "it is so"`);
  return { base, edits };
}
