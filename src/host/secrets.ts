/** Keeps the secrets in the environment out of what Lockstep prints, writes and returns. The user's code still sees them. */
import { SecretMask, secretsIn, type Variables } from "../base/support/index.ts";
import type { Output } from "../output/report/index.ts";
import type { Host } from "./host.ts";

let latest: { readonly key: string; readonly mask: SecretMask } | undefined;

/** The mask for the variables as they are now, which includes those that the user's file has loaded from `.env`. */
export function secretMask(variables: Variables = process.env): SecretMask {
  const folder = process.cwd();
  const key = JSON.stringify([variables, folder]);
  if (latest?.key !== key) latest = { key, mask: new SecretMask(secretsIn(variables, folder)) };
  return latest.mask;
}

/** A host that masks everything that a command prints or writes, whatever its format. */
export function withoutSecrets(host: Host): Host {
  const { writeAll, environment } = host;
  const mask = (text: string) => secretMask(environment).text(text);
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
