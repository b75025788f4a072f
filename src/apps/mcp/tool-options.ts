/** The option table in MCP: the schemas of tool arguments. */
import * as z from "zod/v4";
import { type CommandName, type OptionName, type OptionSpec, optionsOf } from "../../base/options/index.ts";

/** With 20 seconds for suggestions, this is still less than one minute, the default timeout of MCP clients. */
export const defaultSeconds = 25;

const maxTime = z
  .number()
  .positive()
  .max(3600)
  .optional()
  .describe(`time limit for the verdict, in seconds (default: ${defaultSeconds})`);

function schemaOf({ flag = "", type }: OptionSpec): z.ZodType {
  const json = type?.json ?? (flag.includes("<") ? "string" : "boolean");
  const error = type && `expected ${type.expected}`;
  if (json === "string") return z.string().min(1);
  if (json === "strings") return z.array(z.string(), error);
  if (json === "boolean") return z.boolean();
  return "min" in json ? z.int(error).min(json.min, error) : z.enum(json.choices, error);
}

/** The input of a tool: its `own` arguments, the options of `command` in `names`, `strict` and `maxTime`. */
export function toolInput<Command extends CommandName, Own extends z.ZodRawShape>(
  command: Command,
  names: readonly OptionName<Command>[],
  own: Own,
) {
  const shape: Record<string, z.ZodType> = {};
  for (const name of [...names, "strict"]) {
    const spec = optionsOf(command)[name]!;
    shape[name] = schemaOf(spec)
      .optional()
      .describe(spec.mcpHelp ?? spec.help!);
  }
  return z.strictObject({ ...({ ...own, ...shape } as Own), maxTime });
}
