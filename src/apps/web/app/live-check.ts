/** The verdict follows the text: what is checked when, and what stands there meanwhile. */
import { batch, computed, effect, signal, untracked } from "@preact/signals";
import type { CheckClient, StartedCheck } from "../checking/check-client.ts";
import { Terminated } from "../checking/connection.ts";
import type { CheckAnswer, FileSurvey, NoVerdict, Texts } from "../checking/protocol.ts";
import { createReader } from "../result/reader.ts";
import { createExplorer } from "../space/explorer.ts";
import { type OpenFiles, type OpenModel, siteProject } from "./workspace.ts";

export const limitsOfLinks = { maxTime: 30, memory: 256 * 2 ** 20 };
/** Milliseconds: without a key before a check starts, and of a check before it shows. */
const delays = { typing: 250, progress: 300 };

/** How the open model may run. It is never stored: a reload asks again. */
type Permission = "none" | "limited" | "full";

export interface OpenOptions {
  readonly target?: string;
  /** Where the reader goes in the first result. */
  readonly at?: string;
  /** Why even a model of one's own is not checked at once. */
  readonly notice?: NoVerdict;
}

const fromLink: NoVerdict = {
  title: "This model came with a link",
  detail: `It runs in this browser when you say so, for ${limitsOfLinks.maxTime} seconds at most, with ${limitsOfLinks.memory / 2 ** 20} MB for its search.`,
};

const failure = (error: Error): CheckAnswer => ({
  notice:
    error instanceof Terminated
      ? { title: "No verdict", detail: error.message }
      : {
          title: "This is an error of Lockstep",
          detail: `Please report it, with a link to the model: ${error.message}`,
        },
});

export type LiveCheck = ReturnType<typeof createLiveCheck>;

export function createLiveCheck(workspace: OpenFiles, client: CheckClient) {
  const reader = createReader();
  const explorer = createExplorer(reader);
  const permission = signal<Permission>("none");
  const target = signal<string>();
  const wantedPlace = signal<string>();
  const survey = signal<FileSurvey>();
  const notice = signal<NoVerdict>();
  /** The check whose answer is waited for. */
  const running = signal<StartedCheck>();
  const progress = signal("");
  /** The check whose result the reader has, and the texts that its lines are about. */
  const shown = signal<{ check: StartedCheck; model: OpenModel; files: Texts; hasSpace: boolean }>();
  const isTyping = signal(false);
  const isWorking = computed(() => running.value !== undefined || Boolean(shown.value?.check.longCalls.value));
  const isSlow = signal(false);
  /** The result or notice that stands there is about another model. */
  let isLeftOver = false;
  let latest: StartedCheck | undefined;
  /** Those of the last check, or of the one that waits for the keys to pause. */
  let checkedFiles: Texts | undefined;
  let keyPause: ReturnType<typeof setTimeout> | undefined;

  const paths = computed(
    () => survey.value?.paths ?? workspace.link.value?.files.map(([path]) => path) ?? [workspace.model.value.path],
  );

  function clearLeftOver(instead?: NoVerdict): void {
    if (!isLeftOver) return;
    isLeftOver = false;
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
    clearLeftOver();
    notice.value = "notice" in answer ? answer.notice : undefined;
    if ("notice" in answer) return;
    const { result, hasSpace, isUncounted } = answer;
    const { ask, askAtLength, abandon } = check;
    const oracleOf = (run: number) => ({
      watch: (expression: string) => askAtLength(async (service, id) => service.watch(id, run, expression)),
      alternatives: (step: number) => askAtLength((service, id) => service.alternatives(id, run, step)),
    });
    shown.value = { check, model: workspace.model.value, files, hasSpace };
    reader.show([result], oracleOf);
    const [inResult = "", inSpace = ""] = wantedPlace.value?.split("/") ?? [];
    reader.goTo(inResult);
    wantedPlace.value = undefined;
    explorer.connect(
      hasSpace
        ? { ask: (method, ...args) => ask((service, id) => service.space(id, method, args) as Promise<never>), abandon }
        : undefined,
    );
    explorer.goTo(inSpace);
    if (isUncounted)
      askAtLength((service, id) => service.count(id)).then(
        (actions) => actions && shown.value?.check === check && reader.show([{ ...result, actions }], oracleOf),
        () => {}, // the verdict stands without them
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
      const limits = permission.value === "full" ? undefined : limitsOfLinks;
      const order = {
        path: workspace.model.value.path,
        files,
        target: target.value,
        limits,
        command: workspace.site.peek().command,
      };
      const check = client.start(order, shown.value?.check.id ?? 0, (news) => {
        // News has a channel of its own, and may come after the answer.
        if (check !== latest) return;
        if ("survey" in news) survey.value = news.survey;
        else progress.value = news.progress;
      });
      latest = check;
      running.value = check;
      checkedFiles = files;
      progress.value = "checking";
      check.answer
        .catch(failure)
        .then((answer) => running.value === check && batch(() => present(check, files, answer)));
    });

  /** Checks now, because somebody asks for it. */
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
      wantedPlace.value = opening.at;
      survey.value = latest = undefined;
      isLeftOver = true;
      if (!reason) return start();
      cancel();
      client.stop();
      clearLeftOver(reason);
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

  // Once progress shows, it stays from key to key, until there is an answer.
  effect(() => {
    if (!isWorking.value && !isTyping.value) isSlow.value = false;
    if (!isWorking.value) return;
    const timer = setTimeout(() => (isSlow.value = true), delays.progress);
    return () => clearTimeout(timer);
  });
  effect(() => {
    if (!isSlow.value || !running.value) return;
    untracked(clearLeftOver);
    notice.value = undefined;
  });

  function stop(): void {
    client.stop();
    if (!isTyping.value) return;
    cancel();
    notice.value = { title: "No verdict", detail: "The text as it is now was not checked." };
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
    /** In place of the verdict's second line. */
    status: computed(() => (isSlow.value && (running.value || isTyping.value) ? progress.value : undefined)),
    /** The reader's address and the explorer's, also while there is no result to be at. */
    place: computed(() =>
      shown.value?.model === workspace.model.value
        ? [reader.address.value, explorer.address.value].filter(Boolean).join("/")
        : wantedPlace.value,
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
