/** Test helpers that lower models for a proof. */
import { posix } from "node:path";
import { link, type Model, type Program, showSize } from "../../../../src/language/ir/index.ts";
import { parse } from "../../../../src/language/syntax/index.ts";

/** Links the file at `path`. `read` returns the text of a file. */
export function programAt(path: string, read: (path: string) => string): Program {
  const { value, diagnostics } = link(path, {
    resolve: (use, from) =>
      use.startsWith("lockstep/") ? `models/${use.slice("lockstep/".length)}.spec` : posix.join(from, "..", use),
    load: (at) => {
      const parsed = parse({ path: at, text: read(at) });
      if (parsed.diagnostics.length > 0) throw new Error(`${at}: ${parsed.diagnostics[0]!.message}`);
      return { file: parsed.value, failed: false };
    },
  });
  if (!value || diagnostics.length > 0) throw new Error(`${path}: ${diagnostics[0]?.message}`);
  return value;
}

/** The parameters that the model forces to keep their values, with the reasons. */
export const pinsOf = ({ sizes }: Model): Record<string, string> =>
  Object.fromEntries(
    sizes!.parameters.flatMap((one) => (one.kind === "fixed" && one.reason ? [[one.name, one.reason]] : [])),
  );

export const assumptionsOf = ({ sizes }: Model): readonly string[] =>
  sizes!.assumptions.map(({ condition }) => showSize(condition));
