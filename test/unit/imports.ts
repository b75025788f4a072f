/**
 * The files of `src` and what each of them imports, read off their texts: types count, and so does what is imported while
 * the program runs. A regular expression is enough for that, because the formatter writes all imports alike and they stand
 * before everything else; no compiler has to load the project.
 */
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";

export interface SourceFile {
  /** The path below `src`. */
  readonly name: string;
  readonly text: string;
  /** What follows the imports. */
  readonly body: string;
  readonly imports: readonly Import[];
}

export interface Import {
  readonly from: string;
  /** The path below `src`, or the name of a package. */
  readonly to: string;
  readonly external: boolean;
  /** Nothing is imported by name: the file is only to be run. */
  readonly unnamed: boolean;
}

const comment = String.raw`\/\*[\s\S]*?\*\/|\/\/.*`;
const head = new RegExp(String.raw`^(?:\s|${comment}|(?:import|export)(?:[^"'\`;(=]*\bfrom)? "[^"]+";)*`);

function read(root: string, name: string): SourceFile {
  const text = readFileSync(path.join(root, name), "utf8").replace(/^#!.*\n/, "");
  const [imported = ""] = head.exec(text) ?? [];
  const body = text.slice(imported.length);
  const specifiers = [
    ...imported.matchAll(/^(?:import|export|\}).*?(\bfrom)? "([^"]+)";$/gm),
    ...body.matchAll(/\b(import)\("([^"]+)"\)/g),
  ];
  const imports = specifiers.map(([, named, to = ""]): Import => {
    const external = !to.startsWith(".");
    const target = external ? to : path.join(path.dirname(name), to);
    return { from: name, to: target, external, unnamed: named === undefined };
  });
  return { name, text, body, imports };
}

export const filesBelow = (root: string): readonly SourceFile[] =>
  readdirSync(root, { recursive: true, encoding: "utf8" })
    .filter((name) => /\.tsx?$/.test(name))
    .sort()
    .map((name) => read(root, name));

/** Who imports whom when files are taken together by `group`: by themselves, by folder, by room. */
export function graphOf(imports: readonly Import[], group: (name: string) => string): Graph {
  const graph = new Map<string, Set<string>>();
  for (const { from, to, external } of imports) {
    if (external || group(from) === group(to)) continue;
    graph.set(group(from), (graph.get(group(from)) ?? new Set()).add(group(to)));
  }
  return graph;
}

type Graph = ReadonlyMap<string, ReadonlySet<string>>;

/** What can be reached from each other: the strongly connected components of more than one node (Tarjan, 1972). */
export function cyclesIn(graph: Graph): readonly (readonly string[])[] {
  const found: string[][] = [];
  const numbers = new Map<string, number>();
  const open: string[] = [];
  /** The least number of an open node that can be reached from `node`. */
  const visit = (node: string): number => {
    const number = numbers.size;
    numbers.set(node, number);
    const place = open.push(node) - 1;
    let least = number;
    for (const next of graph.get(node) ?? []) {
      const known = numbers.get(next);
      if (known === undefined) least = Math.min(least, visit(next));
      else if (open.includes(next)) least = Math.min(least, known);
    }
    if (least === number) {
      const cycle = open.splice(place);
      if (cycle.length > 1) found.push(cycle.sort());
    }
    return least;
  };
  for (const node of graph.keys()) if (!numbers.has(node)) visit(node);
  return found;
}
