/**
 * Requests that the user has typed, from sending until they are answered or known to need no answer. An answer may come late: from
 * a timer, from another node, or only after a later command, as the grant of a lock comes after its release.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { Outgoing } from "../../protocol/runtime/index.ts";
import type { RequestProgress } from "../node/request-tracker.ts";
import type { ClientTransport } from "./client-transport.ts";
import type { FailedRequest } from "./shell.ts";

/** Whether the model expects a response to a type of request. */
export type RequestKind =
  /** A message to which the model sends an answer. */
  | "answered"
  /** A message or input that needs no answer, and that a node may ignore. */
  | "one-way"
  /** An action of the model, or a type that only the code knows: it must have an effect or an answer. */
  | "command";

export interface OpenRequestSettings {
  readonly transport: ClientTransport;
  /** Called only for requests that are not answered at once, because it may search the model. */
  kindOf(type: string): RequestKind;
  /** How long to wait for a response, in milliseconds. */
  readonly answerTimeout: number;
}

interface OpenRequest {
  readonly command: string;
  readonly outgoing: Outgoing;
  /** Absent until the node has confirmed the request. */
  progress?: RequestProgress;
  progressAt: number;
  /** The number of disconnections from the node at the last progress report. A later one ends the reports. */
  cuts: number;
  isAnswered: boolean;
}

/** Milliseconds for which an answer is awaited when no timer of the request is running. */
const gracePeriod = 1000;
/**
 * For a request that needs no response, timers longer than this many milliseconds count as timeouts and do not delay
 * the next command.
 */
const shortTimer = 100;
const pollInterval = 5;

export class OpenRequests {
  readonly #settings: OpenRequestSettings;
  #open: OpenRequest[] = [];

  constructor(settings: OpenRequestSettings) {
    this.#settings = settings;
  }

  /** Sends a request, and resolves when the next command may start: with the reason, if the request has failed. */
  async send(command: string, outgoing: Outgoing): Promise<string | undefined> {
    const request: OpenRequest = { command, outgoing, progressAt: 0, cuts: 0, isAnswered: false };
    this.#open.push(request);
    const problem = await this.#settings.transport.ask(outgoing, (progress) => {
      request.progress = { ...progress, problem: request.progress?.problem ?? progress.problem };
      request.progressAt = performance.now();
      request.cuts = this.#settings.transport.cutsOf(outgoing.to);
    });
    if (problem === undefined) await this.#waitWhile(() => this.#delaysNextCommand(request));
    const failure =
      problem === undefined ? this.#failureOf(request) : `${outgoing.to} did not confirm the request: ${problem}`;
    // An answered request stays while its timers run, because they may still fail.
    const isOver = failure !== undefined || (request.isAnswered && request.progress?.timer === undefined);
    if (isOver) this.#open = this.#open.filter((other) => other !== request);
    return failure;
  }

  /** A message for `client` answers the request that is being sent, or else the oldest one that waits for an answer. */
  noteAnswer(client: string): void {
    const waiting = this.#open.filter(({ outgoing, isAnswered }) => !isAnswered && outgoing.message.from === client);
    const request =
      waiting.find(({ progress }) => !progress) ?? waiting.find((one) => this.#needsAnswer(one)) ?? waiting[0];
    if (request) request.isAnswered = true;
  }

  hasUnanswered(): boolean {
    return this.#open.some((request) => this.#needsAnswer(request));
  }

  /** Waits for what may still come, and returns the requests that have failed since they were sent. */
  async finish(): Promise<readonly FailedRequest[]> {
    await this.#waitWhile(() => this.#open.some((request) => this.#delaysEnd(request)));
    const seconds = this.#settings.answerTimeout / 1000;
    return this.#open.splice(0).flatMap((request) => {
      const { command, outgoing } = request;
      const why = this.#canBeAnswered() ? `within ${seconds} s` : "before all nodes ended";
      const silence = this.#needsAnswer(request) ? `${outgoing.message.from} got no answer ${why}` : undefined;
      const reason = this.#failureOf(request) ?? silence;
      return reason === undefined ? [] : [{ command, reason }];
    });
  }

  #failureOf(request: OpenRequest): string | undefined {
    const { outgoing, progress, isAnswered } = request;
    if (progress?.problem !== undefined)
      return `${outgoing.to} ${progress.refused ? "refused" : "failed to handle"} it: ${progress.problem}`;
    const isIgnored = progress?.ignored && !isAnswered && this.#kindOf(request) === "command";
    return isIgnored ? `${outgoing.to} ignored it: it had no effect and no answer` : undefined;
  }

  #delaysNextCommand(request: OpenRequest): boolean {
    if (this.#isDecided(request)) return false;
    if (!this.#needsAnswer(request)) return this.#hasTimer(request, shortTimer);
    return this.#hasTimer(request, this.#settings.answerTimeout) || this.#isRecent(request);
  }

  #delaysEnd(request: OpenRequest): boolean {
    if (this.#isDecided(request)) return false;
    const isElsewhere = request.progress?.forwarded === true && this.#isRecent(request);
    return this.#needsAnswer(request) || this.#hasTimer(request, this.#settings.answerTimeout) || isElsewhere;
  }

  #isDecided = ({ isAnswered, progress }: OpenRequest): boolean => isAnswered || progress?.problem !== undefined;

  #kindOf = ({ outgoing }: OpenRequest): RequestKind => this.#settings.kindOf(outgoing.message.type);

  #needsAnswer = (request: OpenRequest): boolean => !request.isAnswered && this.#kindOf(request) === "answered";

  #hasTimer = ({ outgoing, progress, cuts }: OpenRequest, longest: number): boolean =>
    progress?.timer !== undefined && progress.timer <= longest && this.#settings.transport.cutsOf(outgoing.to) === cuts;

  #isRecent = ({ progressAt }: OpenRequest): boolean => performance.now() - progressAt < gracePeriod;

  #canBeAnswered = (): boolean => this.#settings.transport.links.living.length > 0;

  async #waitWhile(condition: () => boolean): Promise<void> {
    if (!condition()) return;
    const end = performance.now() + this.#settings.answerTimeout;
    while (condition() && this.#canBeAnswered() && performance.now() < end) await sleep(pollInterval);
  }
}
