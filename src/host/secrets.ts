/** Keeps the secrets in the environment out of what Lockstep prints, writes and returns. The user's code still sees them. */
import { inspect } from "node:util";
import type { Diagnostic } from "../base/source/index.ts";
import { SecretMask, secretsIn, type Variables } from "../base/support/index.ts";
import type { Output } from "../output/report/index.ts";
import type { Host } from "./host.ts";

/** Shows more than a console or a test runner does. */
const printed = (value: object): string =>
  inspect(value, { depth: 8, maxArrayLength: 1000, maxStringLength: null, breakLength: Infinity });

let latest: { readonly key: string; readonly mask: SecretMask } | undefined;

/**
 * The mask for the variables as they are now, which includes those that the user's file has loaded from `.env`.
 * `ownTexts` are the paths and names that the report shows anyway (see `secretsIn`).
 */
export function secretMask(variables: Variables = process.env, ownTexts: readonly string[] = []): SecretMask {
  const own = [process.cwd(), ...ownTexts];
  const key = JSON.stringify([variables, own]);
  if (latest?.key !== key) latest = { key, mask: new SecretMask(secretsIn(variables, ...own), { inspect: printed }) };
  return latest.mask;
}

/** The arguments of a command that name its inputs and outputs. */
export const pathsIn = (args: readonly string[], host: Host): readonly string[] =>
  args.filter((arg) => /^[^\s=]+\.[a-z]{2,5}$/.test(arg) || host.kind(arg) !== undefined);

/** Masks the parts of a diagnostic that may quote the user's code or data. */
export function maskedDiagnostic<T extends Diagnostic>(diagnostic: T, mask: SecretMask): T {
  if (diagnostic.rule === "missing-file") return diagnostic;
  return mask.data(diagnostic, ["rule", "span", "fix", "otherFix", "acceptance"]);
}

/**
 * A host that masks certain secrets in everything that a command prints or writes. This is only a safety net: a command
 * masks its data before layout.
 */
export function withoutSecrets(host: Host, paths: readonly string[]): Host {
  const { writeAll, environment } = host;
  const mask = (text: string) => secretMask(environment, paths).certain.text(text);
  const masking = (output: Output): Output => ({
    write: (text) => output.write(mask(text)),
    isTerminal: output.isTerminal,
    get columns() {
      return output.columns;
    },
  });
  return {
    ...host,
    output: masking(host.output),
    errors: masking(host.errors),
    write: (path, text, ...rest) => host.write(path, mask(text), ...rest),
    writeAll:
      writeAll &&
      ((texts, ...rest) => writeAll(new Map(Array.from(texts, ([path, text]) => [path, mask(text)])), ...rest)),
  };
}
