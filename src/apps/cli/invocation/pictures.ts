/**
 * `--html FILE` and `--mermaid`: what every command that finds runs offers. It adds the options to its own, does its work
 * within `withPictures`, and hands each result to `context.listener`. The code that draws is loaded only when it is wanted.
 */
import { type Command, Option } from "commander";
import { saveText } from "../../../node/files.ts";
import { exitCodes, printable, worst } from "../../../output/report/index.ts";
import type { Work } from "./subcommand.ts";

export interface PictureRequest {
  readonly html?: string;
  readonly mermaid?: boolean;
  readonly json?: boolean;
  readonly quiet?: boolean;
}

export const offerPictures = (command: Command): Command =>
  command
    .option("--html <file>", "save the result as one page, with runs to walk through")
    .addOption(
      new Option("--mermaid", "print the run as a sequence diagram, and the text to the standard error").conflicts([
        "json",
        "asRun",
        "dot",
      ]),
    );

export function withPictures({ html, mermaid, json, quiet }: PictureRequest, work: Work): Work {
  if (html === undefined && !mermaid) return work;
  return async (given) => {
    const { host, tell, paint } = given;
    const pictures = new (await import("./gallery.ts")).Gallery();
    const print = mermaid ? (text: string) => host.errors.write(`${text}\n`) : given.print;
    const code = await work({
      ...given,
      listener: pictures.add,
      shownMoves: pictures.moves,
      print,
      say: (line) => print(printable(line)),
    });
    if (pictures.isEmpty) {
      host.errors.write("There is no result to draw.\n");
      return code;
    }
    if (mermaid) host.output.write(pictures.diagram());
    if (html === undefined) return code;
    const failure = saveText(pictures.page(host), html, host);
    if (failure) tell([failure]);
    else if (!json && !quiet) print(`  ${paint.faint(`page saved in ${html}`)}`);
    return failure ? worst([code, exitCodes.usage]) : code;
  };
}
