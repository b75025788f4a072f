/**
 * The options `--html FILE` and `--mermaid`, for every command that produces traces. A command wraps
 * its work in `withPictures`, and passes each result to `context.listener`. The rendering code is loaded only if one of
 * the options is given.
 */

import type { Diagnostic } from "../../../base/source/index.ts";
import { saveOutput } from "../../../host/outputs.ts";
import { exitCodes, type JudgedWarnings, printable, worstExitCode } from "../../../output/report/index.ts";
import type { Work } from "./subcommand.ts";

export interface PictureRequest {
  readonly html?: string;
  readonly mermaid?: boolean;
  readonly json?: boolean;
  readonly quiet?: boolean;
}

export function withPictures({ html, mermaid, json, quiet }: PictureRequest, work: Work): Work {
  if (html === undefined && !mermaid) return work;
  return async (given) => {
    const { host, printDiagnostics, paint } = given;
    const pictures = new (await import("./result-renderer.ts")).ResultRenderer();
    const print = mermaid ? (text: string) => host.errors.write(`${text}\n`) : given.print;
    let saved: { readonly failure: Diagnostic | undefined } | undefined;
    const saveHtml = (judged?: JudgedWarnings) => {
      if (html !== undefined && !pictures.isEmpty)
        saved = { failure: saveOutput("html", pictures.html(host, judged), html, host) };
      if (saved && !saved.failure && !json && !quiet) print(`  ${paint.faint(`HTML report saved to ${html}`)}`);
      return saved?.failure;
    };
    const code = await work({
      ...given,
      listener: pictures.add,
      shownMoves: pictures.moves,
      saveHtml,
      print,
      printLine: (line) => print(printable(line)),
    });
    if (pictures.isEmpty) {
      host.errors.write("There is no result to draw.\n");
      return code;
    }
    if (mermaid) host.output.write(pictures.diagram());
    if (html === undefined) return code;
    const failure = saved ? saved.failure : saveHtml();
    if (failure) printDiagnostics([failure]);
    return failure ? worstExitCode([code, exitCodes.usage]) : code;
  };
}
