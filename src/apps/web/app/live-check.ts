/** Rechecks the model as the user types. It decides what is checked and when, and what is displayed in the meantime. */
import { batch, computed, effect, signal, untracked } from "@preact/signals";
import type { ResultData } from "../../../output/view/index.ts";
import type { CheckClient, StartedCheck } from "../checking/check-client.ts";
import { Terminated } from "../checking/connection.ts";
import { type CheckAnswer, type FileSurvey, type NoVerdict, savedTraceKey, type Texts } from "../checking/protocol.ts";
import { createReader } from "../result/reader.ts";
import { createExplorer } from "../space/explorer.ts";
import { fingerprint } from "./link.ts";
import { type OpenFiles, type OpenModel, siteProject } from "./workspace.ts";

const linkLimits = { maxTime: 30, maxMemory: 256 * 2 ** 20 };
/** In milliseconds: the pause in typing before a check starts, and how long a check runs before progress is shown. */
const delays = { typing: 250, progress: 300 };

/** Whether the open model may run, and with which limits. It is never stored, so a reload asks again. */
type Permission = "none" | "limited" | "full";

export interface OpenOptions {
  readonly target?: string;
  /** The position to show in the first result. */
  readonly at?: string;
  readonly watched?: readonly string[];
  /** Set if the model is opened from a link. The first result is compared with the one that its sender `saw`. */
  readonly sender?: { readonly saw?: string };
  /** If given, it is shown instead of checking the model automatically, even for the user's own model. */
  readonly notice?: NoVerdict;
}

const fromLink: NoVerdict = {
  title: "This model was opened from a link",
  detail: `It does not run until you start it. The check runs in this browser, limited to ${linkLimits.maxTime} seconds and ${linkLimits.maxMemory / 2 ** 20} MB of memory for the search.`,
};

/** Says why a result must not be taken for the one that the sender of its link saw. */
function mismatchOf({ sender, target }: OpenOptions, result: ResultData, survey?: FileSurvey): NoVerdict | undefined {
  const title = "This is not the result that the link's sender saw";
  if (sender && survey?.isFallback) {
    const lacking =
      target === savedTraceKey
        ? "a saved trace that it does not contain"
        : `\`${target?.slice(0, 80)}\`, which this model does not have`;
    return { title, detail: `The link refers to ${lacking}. ${result.name} was checked instead.` };
  }
  if (sender?.saw === undefined || sender.saw === fingerprint(result)) return undefined;
  return {
    title,
    detail: "The text or the settings differ here, or the version of Lockstep, or one search was stopped early.",
  };
}

const failure = (error: Error): CheckAnswer => ({
  notice:
    error instanceof Terminated
      ? { title: "No verdict", detail: error.message }
      : {
          title: "Internal error in Lockstep",
          detail: `Please report it, with a link to the model: ${error.message}`,
        },
});

export type LiveCheck = ReturnType<typeof createLiveCheck>;

export function createLiveCheck(workspace: OpenFiles, client: CheckClient) {
  const reader = createReader();
  const explorer = createExplorer(reader);
  const permission = signal<Permission>("none");
  const target = signal<string>();
  /** What the first result of the open model is to show. */
  const wanted = signal<OpenOptions>({});
  const survey = signal<FileSurvey>();
  /** The texts that `survey` describes. */
  const surveyedFiles = signal<Texts>();
  /** Covers the displayed result until the user has read it. */
  const mismatch = signal<NoVerdict>();
  const notice = signal<NoVerdict>();
  /** The check that is in progress. */
  const running = signal<StartedCheck>();
  const progress = signal("");
  /** The check whose result is displayed, and the texts that its line numbers refer to. */
  const shown = signal<{
    check: StartedCheck;
    model: OpenModel;
    files: Texts;
    hasSpace: boolean;
    inputs: readonly string[];
  }>();
  const isTyping = signal(false);
  const isWorking = computed(() => running.value !== undefined || Boolean(shown.value?.check.longCalls.value));
  const isSlow = signal(false);
  /** Whether the displayed result or notice belongs to a previously opened model. */
  let isStale = false;
  let latest: StartedCheck | undefined;
  /** The texts of the last check, or of the one that is waiting for a pause in typing. */
  let checkedFiles: Texts | undefined;
  let keyPause: ReturnType<typeof setTimeout> | undefined;

  const paths = computed(
    () => survey.value?.paths ?? workspace.link.value?.files.map(([path]) => path) ?? [workspace.model.value.path],
  );

  const own = computed(() => (shown.value?.model === workspace.model.value ? shown.value : undefined));
  /** The displayed result, unless it is outdated. */
  const current = computed(() =>
    running.value || isTyping.value || notice.value ? undefined : own.value && reader.result.value,
  );

  function clearStale(instead?: NoVerdict): void {
    if (!isStale) return;
    isStale = false;
    batch(() => {
      notice.value = instead;
      shown.value = undefined;
      reader.show([]);
      reader.watched.value = [];
      explorer.connect(undefined);
    });
  }

  function present(check: StartedCheck, files: Texts, answer: CheckAnswer): void {
    running.value = undefined;
    clearStale();
    notice.value = "notice" in answer ? answer.notice : undefined;
    if ("notice" in answer) return;
    const { result, hasSpace, isUncounted, inputs } = answer;
    const { ask, askAtLength, abandon } = check;
    const oracleOf = (run: number) => ({
      watch: (expression: string) => askAtLength(async (service, id) => service.watch(id, run, expression)),
      alternatives: (step: number) => askAtLength((service, id) => service.alternatives(id, run, step)),
      decisions: (step: number) => askAtLength((service, id) => service.decisions(id, run, step)),
    });
    shown.value = { check, model: workspace.model.value, files, hasSpace, inputs };
    reader.show([result], oracleOf);
    const [inResult = "", inSpace = ""] = wanted.value.at?.split("/") ?? [];
    reader.goTo(inResult);
    reader.watched.value = wanted.value.watched ?? reader.watched.value;
    mismatch.value = mismatchOf(wanted.value, result, survey.value);
    wanted.value = {};
    explorer.connect(
      hasSpace
        ? { ask: (method, ...args) => ask((service, id) => service.space(id, method, args) as Promise<never>), abandon }
        : undefined,
    );
    explorer.goTo(inSpace);
    if (isUncounted)
      askAtLength((service, id) => service.count(id)).then(
        (actions) => actions && shown.value?.check === check && reader.show([{ ...result, actions }], oracleOf),
        () => {}, // the verdict is valid without the counts
      );
  }

  function cancel(): void {
    clearTimeout(keyPause);
    mismatch.value = undefined;
    isTyping.value = false;
    running.value = undefined;
  }

  const start = (): void =>
    batch(() => {
      cancel();
      const files = workspace.files.value;
      const limits = permission.value === "full" ? undefined : linkLimits;
      const { command, shell, paths = {} } = workspace.site.peek();
      const saved = Object.entries(paths).filter(([path]) => files.get(path) === workspace.siteFiles.peek().get(path));
      const order = {
        path: workspace.model.value.path,
        files,
        target: target.value,
        limits,
        ...workspace.given.peek(),
        terminal: command === undefined ? undefined : { command, shell, saved: new Map(saved) },
      };
      const check = client.start(order, shown.value?.check.id ?? 0, (update) => {
        // Progress messages use a separate channel and may arrive after the result.
        if (check !== latest) return;
        if ("progress" in update) progress.value = update.progress;
        else
          batch(() => {
            survey.value = update.survey;
            surveyedFiles.value = files;
          });
      });
      latest = check;
      running.value = check;
      checkedFiles = files;
      progress.value = "checking";
      check.answer
        .catch(failure)
        .then((answer) => running.value === check && batch(() => present(check, files, answer)));
    });

  /** Starts a check at the user's request. */
  const run = (allowed?: Permission): void =>
    batch(() => {
      if (permission.value === "none") {
        permission.value = workspace.model.value.project === siteProject ? "full" : "limited";
        notice.value = undefined;
      }
      if (allowed) permission.value = allowed;
      start();
    });

  const open = (model: OpenModel, opening: OpenOptions = {}): void =>
    batch(() => {
      const reason = model.project === siteProject ? opening.notice : fromLink;
      workspace.open(model);
      permission.value = reason ? "none" : "full";
      target.value = opening.target;
      wanted.value = opening;
      survey.value = surveyedFiles.value = latest = undefined;
      isStale = true;
      if (!reason) return start();
      cancel();
      client.stop();
      clearStale(reason);
    });

  workspace.files.subscribe((files) => {
    const isSame = survey.value
      ? paths.value.every((path) => files.get(path) === checkedFiles?.get(path))
      : files === checkedFiles;
    if (permission.value === "none" || (isSame && files.size === checkedFiles?.size)) return;
    cancel();
    client.stop();
    checkedFiles = files;
    isTyping.value = true;
    keyPause = setTimeout(start, delays.typing);
  });

  // Once progress is shown, keep it visible across keystrokes until there is a result.
  effect(() => {
    if (!isWorking.value && !isTyping.value) isSlow.value = false;
    if (!isWorking.value) return;
    const timer = setTimeout(() => (isSlow.value = true), delays.progress);
    return () => clearTimeout(timer);
  });
  effect(() => {
    if (!isSlow.value || !running.value) return;
    untracked(clearStale);
    notice.value = undefined;
  });

  /** Waits until `paths` has the files that the current text uses. Throws a `RangeError` if no check will find them. */
  async function surveyed(): Promise<void> {
    const isKnown = () => {
      const known = surveyedFiles.value ?? new Map(workspace.link.value?.files);
      return paths.value.every((path) => known.get(path) === workspace.files.value.get(path));
    };
    let stopWaiting = () => {};
    await new Promise<void>((resolve) => {
      stopWaiting = effect(() => {
        if (isKnown() || !(running.value || isTyping.value)) resolve();
      });
    });
    stopWaiting();
    if (!isKnown()) throw new RangeError("Check the model first");
  }

  function stop(): void {
    client.stop();
    if (!isTyping.value) return;
    cancel();
    notice.value = { title: "No verdict", detail: "The current text has not been checked." };
  }

  return {
    reader,
    explorer,
    permission,
    target,
    survey,
    paths,
    notice,
    shown,
    isWorking,
    isSlow,
    /** Replaces the second line of the verdict. */
    status: computed(() => (isSlow.value && (running.value || isTyping.value) ? progress.value : undefined)),
    /** The target, the result and the position in it, as in a link. While there is no result, the requested ones. */
    place: computed(() =>
      own.value
        ? {
            check: current.value && survey.value?.isFallback ? undefined : target.value,
            at: [reader.address.value, explorer.address.value].filter(Boolean).join("/"),
            saw: current.value && fingerprint(current.value),
          }
        : { check: target.value, at: wanted.value.at, saw: wanted.value.sender?.saw },
    ),
    watched: computed(() => (own.value ? reader.watched.value : wanted.value.watched)),
    /** The files that a link must contain. */
    inputs: computed(() =>
      [...new Set([...paths.value, ...(own.value?.inputs ?? [])])].filter((path) => workspace.files.value.has(path)),
    ),
    mismatch,
    surveyed,
    open,
    run,
    stop,
    choose: (key: string): void =>
      batch(() => {
        target.value = key;
        wanted.value = {};
        run();
      }),
  };
}
