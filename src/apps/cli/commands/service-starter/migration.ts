/** Finds the command that creates a server's tables. */

import { posix } from "node:path";
import { shellQuote } from "../../../../base/options/index.ts";
import { namesIn } from "./dependencies.ts";
import { nodeCommandOf } from "./node-command.ts";
import { makeTargets, type Program, placeOf, procfileCommand, programsOf } from "./programs.ts";
import { type Package, type Project, type Question, textsOf } from "./project.ts";

interface Command {
  readonly command: string;
  readonly folder: string;
}

interface Script extends Command {
  readonly name: string;
  readonly text: string;
  /** Without those that only build. */
  readonly programs: readonly Program[];
}

/** `atStart` is the file in which the server migrates by itself. */
export type Migration = Command | { readonly atStart: string } | Question;

/** For each package: its program, the arguments that apply all migrations, and the settings that it finds by itself. */
const tools: readonly (readonly [name: string, program: string, apply: string, settings?: RegExp])[] = [
  ["prisma", "prisma", "migrate deploy", /^(?:src\/)?prisma\/migrations$/],
  ["drizzle-kit", "drizzle-kit", "migrate", /^drizzle\.config\./],
  ["sequelize-cli", "sequelize", "db:migrate", /^(?:\.sequelizerc|migrations)$/],
  ["node-pg-migrate", "node-pg-migrate", "up", /^migrations$/],
  ["db-migrate", "db-migrate", "up", /^migrations$/],
  ["@mikro-orm/cli", "mikro-orm", "migration:up", /^(?:src\/)?mikro-orm\.config\./],
  ["kysely-ctl", "kysely", "migrate:latest", /^kysely\.config\./],
  ["knex", "knex", "migrate:latest", /^knexfile\./],
  ["typeorm", "typeorm", "migration:run"],
];

/** By preference: `up` applies a single migration in some projects. */
const applyingNames = ["[:_-](?:latest|deploy|run|apply|prod)", "(?:[:_-]db)?", "[:_-]up"].map(
  (end) => new RegExp(`^(?:(?:db|database|prisma|knex|typeorm|drizzle|run)[:_-])?migrat(?:e|ions?)${end}$`),
);
const otherPurpose = /\b(?:test|e2e|create|make|generate|revert|rollback|undo|down|drop|reset|status|docker|ssh)\b/;
const applyingWord = / (?:\w+:)?(?:up|migrate|latest|deploy|apply|migrations?:run)(?::latest)?(?: |$)/;
const migrates =
  /\.migrate\.latest\(|\b(?:migrateToLatest|runMigrations|migrateDb|(?:umzug|migrator|dbm)\.up|sequelize\.sync)\(|\bawait migrate\(|\b(?:migrationsRun|synchronize): true/;

function toolOf({ words }: Program): (typeof tools)[number] | undefined {
  const path = words.find((word) => word.includes("node_modules/")) ?? words[0]!;
  return tools.find(([, program]) => new RegExp(`(?:^|/)${program}(?:$|[/-])`).test(path));
}

/** Whether a program is a known tool that applies all migrations. */
const applies = (program: Program): boolean =>
  ` ${program.words.join(" ")} `.replace(" migrate latest ", " migrate:latest ").includes(` ${toolOf(program)?.[2]} `);

/** Whether a program is not a known tool, and has no word that suggests anything but migrating. */
const isOther = (program: Program): boolean => !toolOf(program) && !otherPurpose.test(program.words.join(" "));

/** The scripts and Makefile targets of a folder. */
function scriptsIn(project: Project, folder: string): readonly Script[] {
  const scriptOf = (name: string, text: string, command: string): Script => {
    const programs = programsOf(project, command, placeOf(folder));
    const relevant = programs.filter(({ words }) => !/\b(?:build|generate)$/.test(words.join(" ")));
    return { name, text, command, folder, programs: relevant };
  };
  const scripts = textsOf(project.packageAt(folder)?.manifest.scripts);
  return [
    ...Array.from(scripts, ([name, text]) => scriptOf(name, text, `npm run ${shellQuote(name, "posix")}`)),
    // The recipe alone, since a target's prerequisites often install packages.
    ...Array.from(makeTargets(project, folder), ([name, text]) =>
      scriptOf(name, text, /[$\n]/.test(text) ? `make ${name}` : text),
    ),
  ];
}

/** `before` are the programs that the start script runs before the server, and `running` the server's files. */
export function migrationOf(
  project: Project,
  owner: Package,
  before: readonly Program[],
  running: readonly string[],
): Migration {
  const isOwn = (program: Program): boolean => isOther(program) && nodeCommandOf(project, program) !== undefined;
  const scripts = [...new Set([owner.folder, "."])].flatMap((folder) => scriptsIn(project, folder));
  const named = applyingNames.flatMap((pattern) => scripts.filter(({ name }) => pattern.test(name)));
  for (const { text, command, folder, programs } of named) {
    const isRight = (one: Program): boolean => applies(one) || isOwn(one) || (isOther(one) && applyingWord.test(text));
    if (programs.length > 0 && programs.every(isRight)) return { command, folder };
    // Such a script only passes options, and expects the direction as an argument.
    const isBare = programs.length === 1 && toolOf(programs[0]!)?.[2] === "up" && command.startsWith("npm run");
    if (isBare && !otherPurpose.test(text)) return { command: `${command} -- up`, folder };
  }
  const release = programsOf(project, procfileCommand(project, owner.folder, "release") ?? "", placeOf(owner.folder));
  const step = [...before, ...release].find((one) => applies(one) || (isOwn(one) && /migrat/i.test(one.words.join())));
  if (step) {
    const command = step.words.map((word) => shellQuote(word, "posix")).join(" ");
    return { command: step.words[0] === "node" ? command : `npx ${command}`, folder: step.folder };
  }
  const unnamed = scripts.filter(
    ({ name, programs }) => !otherPurpose.test(name) && programs.length === 1 && applies(programs[0]!),
  );
  if (new Set(unnamed.map(({ programs }) => programs[0]!.words.join())).size === 1) return unnamed[0]!;
  const atStart = running.find((file) => migrates.test(project.code(file).replace(/function \w+/g, "")));
  if (atStart) return { atStart };
  const installed = tools.filter(([name]) => namesIn(owner, "dependencies", "devDependencies").includes(name));
  const paths = [".", "src", "prisma", "src/prisma"].flatMap((folder) =>
    project.list(posix.join(owner.folder, folder), /./),
  );
  const configured = installed.filter(([, , , settings]) =>
    paths.some((path) => settings?.test(posix.relative(owner.folder, path))),
  );
  const usual = ([, program, apply]: (typeof tools)[number]): string => `npx ${program} ${apply}`;
  // A script of the project's own may pass options that the tool needs.
  const isWrapped = named.some(({ programs }) => !programs.every(toolOf));
  if (configured.length === 1 && unnamed.length === 0 && !isWrapped)
    return { command: usual(configured[0]!), folder: owner.folder };
  const related = scripts.filter(({ name }) => /migrat|\bdb\b|schema|setup/.test(name) && !otherPurpose.test(name));
  return {
    question:
      "what creates the tables? Write SQL, or `() => execSync(COMMAND)`. Write `undefined` if the server creates them when it starts",
    candidates: [
      ...new Set([...unnamed, ...related].map(({ command }) => command)),
      ...installed.map(usual),
      ...paths.filter((path) => /(?:\.(?:pg|p)?sql|migrations)$/.test(path)),
    ],
  };
}
