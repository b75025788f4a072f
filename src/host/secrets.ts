/** Keeps the secrets in the environment out of what Lockstep prints, writes and returns. The user's code still sees them. */
import { inspect } from "node:util";
import type { Diagnostic } from "../base/source/index.ts";
import { recordedVariables, SecretMask, secretsIn, type Variables } from "../base/support/index.ts";
import type { Output } from "../output/report/index.ts";
import { recordEnvironment } from "./environment-watch.ts";
import type { Host } from "./host.ts";

/** Shows more than a console or a test runner does. */
const printed = (value: object): string =>
  inspect(value, { depth: 8, maxArrayLength: 1000, maxStringLength: null, breakLength: Infinity });

let latest: { readonly key: string; readonly recorded: object; readonly mask: SecretMask } | undefined;

/**
 * The mask for the variables as they are now, and for all that have been recorded (see `recordingVariables`).
 * `ownTexts` are the paths and names that the report shows anyway (see `secretsIn`).
 */
export function secretMask(
  variables: Variables | readonly Variables[] = process.env,
  ownTexts: readonly string[] = [],
): SecretMask {
  recordEnvironment();
  const own = [process.cwd(), ...ownTexts];
  const recorded = recordedVariables();
  const key = JSON.stringify([variables, own, recorded.length]);
  if (latest?.key !== key || latest.recorded !== recorded) {
    const mask = new SecretMask(secretsIn([variables, recorded].flat(), ...own), { inspect: printed });
    latest = { key, recorded, mask };
  }
  return latest.mask;
}

/** A mask for the steps of a replay, which learns further secrets as its nodes load their environments. */
export function replayMask(): (text: string) => string {
  let [mask, count] = [secretMask(), recordedVariables().length];
  return (text) => {
    if (count !== recordedVariables().length) [mask, count] = [secretMask(), recordedVariables().length];
    return mask.text(text);
  };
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
