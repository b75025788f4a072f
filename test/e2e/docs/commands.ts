/**
 * Extracts the commands that a page lists without their output: those in tables below `<!-- commands -->` and in `sh`
 * blocks. Each is run in the page's working folder and must exit with the code in its table row (`exit 3`), or 0. A
 * block whose commands do not terminate is skipped, and names the test that covers it with `elsewhere=TEST`.
 */
import { existsSync, readFileSync } from "node:fs";

export interface CommandBlock {
  readonly kind: "command";
  readonly command: string;
  readonly line: number;
  readonly exit: number;
}

/**
 * Every code span that starts with `check` or `lockstep`, optionally after `npx`, in the tables below
 * `<!-- commands -->`.
 */
export function tableCommands(text: string): readonly CommandBlock[] {
  const tables = [...text.matchAll(/^<!-- commands -->\n\n?((?:\|.*\n)+)/gm)];
  return tables.flatMap((table) => {
    const first = text.slice(0, table.index).split("\n").length + 1;
    return (table[1] ?? "").split("\n").flatMap((row, at) => {
      const exit = Number(/exit (\d+)/.exec(row)?.[1] ?? 0);
      const code = [...row.matchAll(/`([^`]+)`/g)].map((match) => match[1] ?? "");
      return code.filter(isOurs).map((command) => ({ kind: "command" as const, command, line: first + at, exit }));
    });
  });
}

/**
 * The commands of an `sh` block, except npm commands (only validated) and copies of package folders (`reader.ts`
 * provides them).
 */
export function shellCommands(info: string, body: string, line: number): readonly CommandBlock[] {
  const elsewhere = /\belsewhere=(\S+)/.exec(info)?.[1];
  if (elsewhere !== undefined) {
    if (!existsSync(elsewhere)) throw new Error(`line ${line}: ${elsewhere} does not exist`);
    return [];
  }
  return body.split("\n").flatMap((text, at) =>
    text
      .replace(/\s#.*$/, "")
      .split("&&")
      .map((command) => command.trim())
      .filter((command) => command !== "" && !isOfNpm(command) && !command.startsWith("cp -R node_modules/lockstep/"))
      .map((command) => ({ kind: "command" as const, command, line: line + at, exit: 0 })),
  );
}

/** The `npx` and `node` steps of a CI workflow, in a block that starts with "yaml run". */
export const workflowCommands = (body: string, line: number): readonly CommandBlock[] =>
  body
    .split("\n")
    .flatMap((text, at) => shellCommands("", /\brun: ((?:npx|node) .*)/.exec(text)?.[1] ?? "", line + at));

const isOurs = (command: string) => /^(npx (--no-install )?)?(check|lockstep) /.test(command);

/**
 * Whether this is an npm command; throws if it names an unknown script. test/e2e/installed covers packing and
 * installing.
 */
function isOfNpm(command: string): boolean {
  const script = /^npm (?:run )?(\S+)/.exec(command)?.[1];
  if (script === undefined) return false;
  const { scripts } = JSON.parse(readFileSync("package.json", "utf8")) as { scripts: Record<string, string> };
  if (["ci", "pack", "install"].includes(script) || script in scripts) return true;
  throw new Error(`package.json has no script ${script}`);
}
