/** The checker service, which runs in a worker. It checks models and answers queries about the results. */

import type { Diagnostic } from "../../../base/source/index.ts";
import { isStackOverflow } from "../../../base/source/index.ts";
import type { ProgressStatistics } from "../../../base/support/index.ts";
import { DisagreementError, limitOf, stoppedDiagnostic } from "../../../checker/driver/index.ts";
import { createPaint, diagnosticText, printable, statesSoFar } from "../../../output/report/index.ts";
import { lineRange, textLibrary } from "../../../output/view/index.ts";
import { type LiveSpace, liveSpace } from "../../../output/view/space/index.ts";
import { createBrowserEnvironment } from "../host/environment.ts";
import { type CheckedTarget, checkTarget } from "./check-target.ts";
import type { CheckAnswer, CheckRequest, CheckUpdate, NoVerdict } from "./protocol.ts";
import { notesOnOthers, surveyFile } from "./targets.ts";

export type CheckService = ReturnType<typeof createCheckService>;

/** The minimum time between progress updates, in milliseconds. */
const progressInterval = 200;

function noticeOf([first, ...others]: readonly Diagnostic[]): NoVerdict {
  if (!first)
    return {
      title: "Nothing to check",
      detail: "This file has no errors, but it contains only theories and no model.",
    };
  return {
    title: printable(first.message),
    isError: true,
    place: first.span && lineRange(first.span),
    aside: `error[${first.rule}]${others.length > 0 ? `, and ${others.length} more` : ""}`,
    detail: diagnosticText(first, createPaint(false), 100).split("\n").slice(1).join("\n"),
  };
}

const tooDeep: NoVerdict = {
  title: "No verdict",
  detail: "The model is nested too deeply for this browser. Shorten its longest chain of definitions or quantifiers.",
};

function progressText(phase: string, progress: ProgressStatistics | string): string {
  const statistics = typeof progress === "string" ? progress : statesSoFar(progress);
  return ["checking", phase !== "searching" && phase, statistics].filter(Boolean).join(" · ");
}

export function createCheckService() {
  /** Keyed by check id. */
  const results = new Map<number, CheckedTarget & { readonly space?: LiveSpace }>();
  let report: (update: CheckUpdate) => unknown;
  let lastReportTime = 0;
  let hasPaused = false;
  const host = createBrowserEnvironment((phase) => ({
    show(progress) {
      if (performance.now() - lastReportTime < progressInterval) return;
      lastReportTime = performance.now();
      report({ progress: progressText(phase, progress), hasPaused });
      hasPaused = false;
    },
    clear() {},
  }));
  const world = {
    ...host,
    yieldToEventLoop() {
      hasPaused = true;
      return host.yieldToEventLoop();
    },
  };

  async function answer(id: number, order: CheckRequest): Promise<CheckAnswer> {
    const library = textLibrary((path) => order.files.get(path));
    const survey = surveyFile(order, library);
    if (survey.paths.length === 0) return { notice: { title: "The file no longer exists", detail: order.path } };
    const reported = report({ survey });
    const { value, diagnostics } = await checkTarget(order, survey.chosen, library, world);
    // Updates use a separate channel, and the page needs the survey before the answer.
    await reported;
    if (!value) return { notice: noticeOf(diagnostics) };
    const { live, subject, count } = value;
    const traces = live.runs.map(({ trace }) => trace);
    results.set(id, { ...value, space: subject && liveSpace(subject.job, subject.machine, world.now, traces) });
    const result = { ...live.data, notes: [...live.data.notes, ...notesOnOthers(survey)] };
    return {
      result,
      inputs: [...library.texts.keys()],
      hasSpace: subject !== undefined,
      isUncounted: count !== undefined,
    };
  }

  const runOf = (id: number, run: number) => results.get(id)!.live.runs[run]!;
  return {
    /** Runs a check. `shown` is the id of the one earlier check whose results must be kept for queries. */
    check(id: number, shown: number, order: CheckRequest, listener: typeof report): Promise<CheckAnswer> {
      report = listener;
      for (const old of results.keys()) if (old !== shown) results.delete(old);
      return answer(id, order).catch((error) => {
        if (isStackOverflow(error)) return { notice: tooDeep };
        if (error instanceof DisagreementError) {
          const detail = `${error.message}\nThese are options of the command line. Please report this, with a link to the model.`;
          return { notice: { title: "Internal error in Lockstep", isError: true, detail } };
        }
        const limit = limitOf(error);
        if (!limit) throw error;
        return { notice: { title: "No verdict", detail: stoppedDiagnostic(limit).message } };
      });
    },
    interrupt: world.interrupt,
    count: async (id: number) => (await results.get(id)?.count?.())?.data.actions,
    watch: (id: number, run: number, expression: string) => runOf(id, run).watch(expression),
    alternatives: (id: number, run: number, step: number) => runOf(id, run).alternatives(step),
    decisions: (id: number, run: number, step: number) => runOf(id, run).decisions(step),
    space(id: number, method: keyof LiveSpace, args: readonly unknown[]): unknown {
      const { space } = results.get(id)!;
      return Reflect.apply(space![method], space, args);
    },
  };
}
