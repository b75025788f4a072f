/** The flags, the fields of the library's types and the exit codes, as `explain` defines them. */
import { flagDescription, optionGroups, optionsOf, optionTable } from "../../base/options/index.ts";
import { sectionsOf } from "./sections.ts";

export interface Definition {
  readonly usage: string;
  readonly doc: string;
}

export interface NamedDefinition extends Definition {
  /** What a user may type to find it. */
  readonly names: readonly string[];
}

interface Flag {
  /** Its name in the library and in MCP. */
  readonly key: string;
  /** As in `-c, --config <name>`. */
  readonly flag: string;
  readonly doc: string;
}

/** Returns the visible flags of a command, in the order of `--help-all`. */
export const flagsOf = (command: string): readonly Flag[] =>
  [...optionGroups, undefined].flatMap((group) =>
    Object.entries(optionsOf(command)).flatMap(([key, spec]) =>
      spec.flag && spec.help && spec.group === group
        ? { key, flag: spec.flag, doc: flagDescription(spec) + (spec.isRequired ? " (required)" : "") }
        : [],
    ),
  );

export const flagDefinitions = (): readonly NamedDefinition[] =>
  Object.keys(optionTable).flatMap((command) =>
    flagsOf(command).map(({ key, flag, doc }) => {
      const spellings = flag.replace(/ [<[].*/, "").split(", ");
      const long = spellings.at(-1)!;
      return { names: [...spellings, long.slice(2), key, `${command} ${long}`], usage: `${command} ${flag}`, doc };
    }),
  );

const withoutLinks = (text: string): string => text.replace(/\[([^\]]*)\]\([^\s)]*\)/g, "$1");

/** A field in the generated reference: its indentation, signature, name and doc comment. */
const fieldItem = /^( *)\* `` ((\w+).*?) ``(?:<br>(.*(?:\n+\1 {2}(?! *\* ``).*)*))?/gm;

/** Reads the fields in a page of the generated reference. `ExploreOptions.faults.crash` is also `faults.crash` and `crash`. */
export const fieldsIn = (page: string): readonly NamedDefinition[] =>
  sectionsOf(page).flatMap(({ level, title, text }) => {
    if (level !== 2) return [];
    const type = title.replaceAll("`", "");
    let path = [type];
    const fields = [...text.matchAll(fieldItem)].map(([, indent = "", signature, name = "", comment = ""]) => {
      const parents = path.slice(0, 1 + indent.length / 2);
      path = [...parents, name];
      return {
        names: path.map((_, at) => path.slice(at).join(".")),
        usage: `${parents.join(".")}.${signature}`,
        doc: withoutLinks(comment.replaceAll(`\n${indent}  `, "\n")),
      };
    });
    const whole = withoutLinks(text.replace(/^.*\s+/, "").replace(/`` (.*?) ``/g, "$1")).replaceAll("<br>", "  // ");
    // Only a name of several words, since `Model` or `Search` would be found for ordinary words.
    const names = [`type ${type}`, ...(/.[A-Z]/.test(type) ? [type] : [])];
    return [{ names, usage: type, doc: whole.trimEnd() }, ...fields];
  });

/** Reads the table of exit codes in the page on commands. */
export function exitCodesIn(page: string): readonly NamedDefinition[] {
  const table = sectionsOf(page).find(({ topics }) => topics.includes("exit codes"))?.text ?? "";
  return [...table.matchAll(/^\| ([\d, ]+) \| (.*) \|\r?$/gm)].map(([, codes = "", meaning = ""]) => ({
    names: codes.split(", ").flatMap((code) => [code, `exit ${code}`, `exit code ${code}`]),
    usage: `exit code ${codes}`,
    doc: withoutLinks(meaning),
  }));
}
