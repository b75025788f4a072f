/**
 * Recognizes "create this folder if it is missing" in source text. Such code continues in the same way whether or not
 * another node has created the folder. A lock makes the same calls, so only the source tells the two apart.
 */

// The patterns apply to text without comments and white space, in which statements need not end with a semicolon.
const nested = (inner: string): string => String.raw`\((?:[^()]|${inner})*\)`;
const args = nested(nested(String.raw`\([^()]*\)`));
/** Also matches `await fs.name(…)`, and the compiled form `(0, fs_1.name)(…)`. */
const callOf = (name: string): string => String.raw`(?:\(0,)?[\w$.]*(?:${name})\)?${args};?`;
const testNames = "exists|pathExists|access|stat";
const test = callOf(`(?:${testNames})(?:Sync)?`);
const create = callOf("(?:mkdir[ps]?|ensureDir)(?:Sync|.sync)?");
const logs = `(?:${callOf(String.raw`(?:console|log|logger)\.\w+`)})*`;
const ifCode = String.raw`if\([\w.?]+code[!=]==?.E[A-Z]+.\)`;
const rethrow = String.raw`(?:\{throw\w+;?\}|throw\w+;?)`;
const otherErrors = `(?:${ifCode}${rethrow})?`;
const orElse = String.raw`\}catch(?:${args})?`;
const tryCreate = String.raw`${create}${logs}${orElse}\{${otherErrors}${logs}\}`;
const onlyCreate = String.raw`(?:${create}|\{${logs}(?:${create}|try\{${tryCreate})${logs}\})`;

const idiom = new RegExp(
  [
    String.raw`if\((?:!\(?${test}\)?|${test}===?false)\)${onlyCreate}(?!;?else(?!\{${logs}\}))`,
    String.raw`(?:const|let|var)(\w+)=${test}if\(!\1\)${onlyCreate}(?!;?else|.*\b\1\b)`,
    String.raw`${test}(?:\|\||&&)${create}`,
    String.raw`${test}\.catch\(\(\)=>${onlyCreate}\)`,
    String.raw`${test}${orElse}\{${otherErrors}(?:${ifCode})?${logs}${onlyCreate}${logs}(?:else${rethrow})?\}`,
    tryCreate,
  ].join("|"),
);
const usedResult = /(?:if\(|[=!])[\w$.]*mkdir(?:Sync)?\(/;

const compact = (text: string): string => text.replace(/(?<=^|\s)\/\/.*|\/\*[\s\S]*?\*\/|\s/g, "");

/** `source` starts with the line of a call that tests for a folder, or that creates it without `recursive`. */
export function onlyEnsuresFolder(source: string): boolean {
  const match = idiom.exec(compact(source));
  if (!match || match.index >= compact(source.split("\n")[0]!).length) return false;
  // After an asynchronous test, a plain `mkdir` fails if another node has been faster.
  return /Sync|recursive|mkdir[ps]|ensureDir|EEXIST/.test(match[0]);
}

/** `source` starts with the line of a recursive `mkdir`, whose result says whether the folder is new. */
export const usesResultOfMkdir = (source: string): boolean => usedResult.test(compact(source.split("\n")[0]!));
