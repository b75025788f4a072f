/**
 * Generates the mutants of the protocols' node code: every replacement that an operator can make, in source order. A
 * mutant's name consists of the function, the operator and a counter, so it is stable when other functions change.
 */
import { readFileSync } from "node:fs";
import path from "node:path";
import { Project } from "ts-morph";
import { createRandom } from "../../../src/conformance/simulation/random.ts";
import { subjects } from "../../unit/protocols/subjects.ts";
import { enclosingNameOf, operators, type Replacement, runtimeNodes } from "./operators.ts";

export interface Mutant extends Replacement {
  /** For example, `raft/election.ts onRequestVote: negate condition 2`. */
  readonly name: string;
  /** The path relative to `src/protocols`. */
  readonly file: string;
  readonly operator: string;
  readonly line: number;
  /** The original text that is replaced. */
  readonly text: string;
  /** The name of the protocol that runs this code. */
  readonly protocol: string;
}

export const protocolsFolder = "src/protocols";

/** Returns the mutants of all protocols, or of the protocol `only`. */
export function mutantsOf(root: string, only?: string): readonly Mutant[] {
  const project = new Project({ useInMemoryFileSystem: true, skipLoadingLibFiles: true });
  const mutants: Mutant[] = [];
  const files = Object.entries(subjects).flatMap(([protocol, { code }]) =>
    protocol === (only ?? protocol) ? code.map((name) => ({ file: `${protocol}/${name}`, protocol })) : [],
  );
  for (const { file, protocol } of files) {
    const text = readFileSync(path.join(root, protocolsFolder, file), "utf8");
    const source = project.createSourceFile(`/${file}`, text, { overwrite: true });
    const counts = new Map<string, number>();
    const seen = new Set<string>();
    for (const node of runtimeNodes(source))
      for (const operator of operators)
        for (const replacement of operator.mutate(node)) {
          const { start, end, by } = replacement;
          const key = `${start} ${end} ${by}`;
          // Two operators may produce the same replacement.
          if (seen.has(key) || text.slice(start, end) === by) continue;
          seen.add(key);
          const place = enclosingNameOf(node) || "(top)";
          const kind = `${file} ${place}: ${operator.name}`;
          const count = (counts.get(kind) ?? 0) + 1;
          counts.set(kind, count);
          mutants.push({
            ...replacement,
            name: `${kind} ${count}`,
            file,
            operator: operator.name,
            line: source.getLineAndColumnAtPos(start).line,
            text: text.slice(start, end),
            protocol,
          });
        }
  }
  return mutants;
}

/** Returns `count` mutants, chosen by the seed, in their original order. */
export function sampleOf(mutants: readonly Mutant[], count: number, seed: number): readonly Mutant[] {
  const random = createRandom(seed);
  const order = mutants.map((_, index) => index);
  for (let last = order.length - 1; last > 0; last--) {
    const other = random.between(0, last);
    [order[last], order[other]] = [order[other] ?? 0, order[last] ?? 0];
  }
  const chosen = new Set(order.slice(0, count));
  return mutants.filter((_, index) => chosen.has(index));
}

export function mutated(mutant: Mutant, text: string): string {
  return text.slice(0, mutant.start) + mutant.by + text.slice(mutant.end);
}
