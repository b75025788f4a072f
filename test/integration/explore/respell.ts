/** Rewrites JavaScript without changing what it does. */
import { transformSync } from "esbuild";
import { isInFunction, parseFile } from "../../../src/instrumentation/javascript/index.ts";

/** `toss` gives the seeded choices. */
type Respelling = (text: string, toss: () => boolean) => string;
type Edit = readonly [start: number, end: number, text: string];

const edited = (text: string, edits: readonly Edit[]): string =>
  edits
    .toSorted(([one], [other]) => other - one)
    .reduce((result, [start, end, part]) => result.slice(0, start) + part + result.slice(end), text);

function withoutSemicolons(text: string): string {
  const edits = parseFile(text, "a.js")!.paths.flatMap(({ node, parent }): Edit[] => {
    const isInList = ["Program", "BlockStatement"].includes(parent.node.type) && node !== parent.node;
    const canEnd = /^;\s*(?:[\w}]|$)/.test(text.slice(node.end - 1));
    return isInList && canEnd && !/^(?:For|While|If)/.test(node.type) ? [[node.end - 1, node.end, "\n"]] : [];
  });
  return edited(text, edits);
}

const aliasedNames = ["globalThis", "global", "Date", "Math", "process", "crypto", "performance", "require"];

/** Reaches globals through variables of other names, and writes some properties as strings. */
const aliased: Respelling = (text, toss) => {
  const { references, paths } = parseFile(text, "a.js")!;
  // An alias of `Date` would keep the real clock where the original code sees a fake one.
  const names = aliasedNames.filter((name) => name !== "Date" || !text.includes("useFakeTimers"));
  const uses = references.filter(
    ({ name, scope, parent }) => !scope && names.includes(name) && /Member|Call|New|Declarator/.test(parent.node.type),
  );
  const edits = uses.map(({ node, name }): Edit => [node.start, node.end, `the_${name}`]);
  for (const { node } of paths) {
    if (node.type !== "MemberExpression" || node.computed || node.property.type !== "Identifier" || toss()) continue;
    const { start, end, name } = node.property;
    const isHidden = node.object.name === "globalThis" && toss();
    edits.push([start - 1, end, isHidden ? `["${name[0]}" + "${name.slice(1)}"]` : `["${name}"]`]);
  }
  const declarations = Array.from(new Set(uses.map(({ name }) => name)), (name) => {
    const isGlobalObject = name.startsWith("global");
    return `var the_${name} = ${isGlobalObject && toss() ? 'Function("return this")()' : name};`;
  });
  return declarations.join("") + edited(text, edits).replace(/^#!/, "//");
};

const moduleSyntax = ["top-level-await", "import-meta", "dynamic-import", "arbitrary-module-namespace-names", "bigint"];
const supported = Object.fromEntries(moduleSyntax.map((feature) => [feature, true]));

export const respellings: Readonly<Record<string, Respelling>> = {
  "without semicolons": withoutSemicolons,
  minified: (text, toss) => transformSync(text, { minify: true, keepNames: toss() }).code,
  aliased,
  transpiled(text, toss) {
    // For ES2016, esbuild would turn a top-level `await` into an invalid `yield`.
    const awaits = parseFile(text, "a.js")!.paths.some(
      (path) => path.node.type === "AwaitExpression" && !isInFunction(path),
    );
    return transformSync(text, { target: toss() && !awaits ? "es2016" : "es2019", supported }).code;
  },
};
