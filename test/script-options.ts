/**
 * Option parsing for the `npm run` scripts. `--help` lists the options, and an invalid one prints an error and the
 * usage line.
 */
import { type ParseArgsConfig, parseArgs } from "node:util";

type Options = NonNullable<ParseArgsConfig["options"]>;
type Values<Of extends Options> = ReturnType<typeof parseArgs<{ options: Of }>>["values"];

interface Arguments<Of extends Options> {
  readonly values: Values<Of>;
  readonly positionals: readonly string[];
}

/**
 * Returns the arguments, or the text to print and the exit code. `operands` describes the positional arguments in the
 * usage line; without it, there may be none.
 */
export function readOptions<const Of extends Options>(
  script: string,
  options: Of,
  args: readonly string[],
  operands?: string,
): Arguments<Of> | { readonly text: string; readonly exit: 0 | 2 } {
  const list = Object.entries(options).map(([name, { type, default: usual }]) =>
    type === "boolean" ? `[--${name}]` : `[--${name} ${usual === undefined || usual === "" ? "…" : usual}]`,
  );
  const usage = `usage: npm run ${script} -- ${list.concat(operands ?? []).join(" ")}`;
  if (args.includes("--help") || args.includes("-h")) return { text: usage, exit: 0 };
  try {
    return parseArgs({ options, args: [...args], allowPositionals: operands !== undefined }) as Arguments<Of>;
  } catch (problem) {
    return { text: `${problem instanceof Error ? problem.message : problem}\n${usage}`, exit: 2 };
  }
}

export function reject(message: string): never {
  console.error(message);
  process.exit(2);
}

/** Parses the process's own arguments. Exits after `--help` or an invalid option. */
export function scriptArguments<const Of extends Options>(
  script: string,
  options: Of,
  operands?: string,
): Arguments<Of> {
  const read = readOptions(script, options, process.argv.slice(2), operands);
  if ("values" in read) return read;
  (read.exit === 0 ? console.log : console.error)(read.text);
  process.exit(read.exit);
}
