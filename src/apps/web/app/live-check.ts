/** Rechecks the model as the user types. It decides what is checked and when, and what is displayed in the meantime. */
import { batch, computed, effect, signal, untracked } from "@preact/signals";
import type { CheckClient, StartedCheck } from "../checking/check-client.ts";
import { Terminated } from "../checking/connection.ts";
import type { CheckAnswer, FileSurvey, NoVerdict, Texts } from "../checking/protocol.ts";
import { createReader } from "../result/reader.ts";
import { createExplorer } from "../space/explorer.ts";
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
  /** If given, it is shown instead of checking the model automatically, even for the user's own model. */
  readonly notice?: NoVerdict;
}

const fromLink: NoVerdict = {
  title: "This model was opened from a link",
  detail: `It does not run until you start it. The check runs in this browser, limited to ${linkLimits.maxTime} seconds and ${linkLimits.maxMemory / 2 ** 20} MB of memory for the search.`,
};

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
  const wantedPosition = signal<string>();
  const survey = signal<FileSurvey>();
  const notice = signal<NoVerdict>();
  /** The check that is in progress. */
  const running = signal<StartedCheck>();
  const progress = signal("");
  /** The check whose result is displayed, and the texts that its line numbers refer to. */
  const shown = signal<{ check: StartedCheck; model: OpenModel; files: Texts; hasSpace: boolean }>();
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
    const { result, hasSpace, isUncounted } = answer;
    const { ask, askAtLength, abandon } = check;
    const oracleOf = (run: number) => ({
      watch: (expression: string) => askAtLength(async (service, id) => service.watch(id, run, expression)),
      alternatives: (step: number) => askAtLength((service, id) => service.alternatives(id, run, step)),
      decisions: (step: number) => askAtLength((service, id) => service.decisions(id, run, step)),
    });
    shown.value = { check, model: workspace.model.value, files, hasSpace };
    reader.show([result], oracleOf);
    const [inResult = "", inSpace = ""] = wantedPosition.value?.split("/") ?? [];
    reader.goTo(inResult);
    wantedPosition.value = undefined;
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
    isTyping.value = false;
    running.value = undefined;
  }

  const start = (): void =>
    batch(() => {
      cancel();
      const files = workspace.files.value;
      const limits = permission.value === "full" ? undefined : linkLimits;
      const { opened, command, shell, paths = {} } = workspace.site.peek();
      const saved = Object.entries(paths).filter(([path]) => files.get(path) === workspace.siteFiles.peek().get(path));
      const isOpened = workspace.model.value.project === siteProject && workspace.model.value.path === opened?.path;
      const order = {
        path: workspace.model.value.path,
        files,
        target: target.value,
        limits,
        overrides: isOpened ? opened?.overrides : undefined,
        trace: isOpened ? opened?.trace : undefined,
        terminal: command === undefined ? undefined : { command, shell, saved: new Map(saved) },
      };
      const check = client.start(order, shown.value?.check.id ?? 0, (update) => {
        // Progress messages use a separate channel and may arrive after the result.
        if (check !== latest) return;
        if ("survey" in update) survey.value = update.survey;
        else progress.value = update.progress;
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
      wantedPosition.value = opening.at;
      survey.value = latest = undefined;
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
    /** The position in the result and the state explorer. While there is no result, it is the requested position. */
    place: computed(() =>
      shown.value?.model === workspace.model.value
        ? [reader.address.value, explorer.address.value].filter(Boolean).join("/")
        : wantedPosition.value,
    ),
    open,
    run,
    stop,
    choose: (key: string): void =>
      batch(() => {
        target.value = key;
        run();
      }),
  };
}
