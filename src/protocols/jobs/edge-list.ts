/**
 * Reads a directed graph with one edge per line: `FROM TO [WEIGHT]`, separated by white space or commas. The default
 * weight is 1, and lines that start with `#` or `%` are comments. The DIMACS format (`p sp`, `a` and `c` lines) works too.
 */
import { InputError, quoted } from "./program.ts";

export interface Graph {
  /** The names of the vertices, in order of appearance. */
  readonly names: readonly string[];
  /** For each vertex, the target and the weight of each of its edges, in turn. */
  readonly edges: readonly (readonly number[])[];
}

/** Keeps every distance finite. */
const maxWeight = Number.MAX_SAFE_INTEGER;

export function readEdgeList(text: string): Graph {
  const numbers = new Map<string, number>();
  const edges: number[][] = [];
  const vertex = (name: string): number => {
    if (!numbers.has(name)) numbers.set(name, edges.push([]) - 1);
    return numbers.get(name)!;
  };
  const isDimacs = /^p sp \d+ \d+\s*$/m.test(text);
  const comment = isDimacs ? /^(?:$|[cp](?:\s|$))/ : /^(?:$|[#%])/;
  for (const [at, untrimmed] of text.split(/\r\n?|\n/).entries()) {
    const line = untrimmed.trim();
    if (comment.test(line)) continue;
    const fields = line.split(/\s*,\s*|\s+/);
    const isEdge = !isDimacs || fields.shift() === "a";
    const [from, to, weight = "1"] = fields;
    if (!isEdge || !from || !to || fields.length > 3)
      throw new InputError(
        `line ${at + 1}: expected \`${isDimacs ? "a " : ""}FROM TO [WEIGHT]\`, but found ${quoted(line)}`,
      );
    edges[vertex(from)]!.push(vertex(to), weightOf(weight, at + 1));
  }
  return { names: [...numbers.keys()], edges };
}

function weightOf(text: string, line: number): number {
  const problem = (what: string) => new InputError(`line ${line}: the weight ${quoted(text)} ${what}`);
  if (!/^[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?$/i.test(text)) throw problem("is not a number");
  const weight = Number(text);
  if (weight < 0) throw problem("is negative, but shortest paths need weights of 0 or more");
  if (weight > maxWeight) throw problem(`is above the limit of ${maxWeight}`);
  return weight;
}
