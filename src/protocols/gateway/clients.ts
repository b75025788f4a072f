/** The clients of the gateway: a call that insists on a real result, and the commands of callers and operators. */
import type { Ask, Command, CommandClient, Protocol } from "lockstep";
import { type Answer, isValid, type Key, type Operation, type Refusal, type Report } from "./state.ts";

const maxTries = 100;
const within = 1000;
const longestPause = 300;

// biome-ignore lint/suspicious/noExplicitAny: each request has its own kind of answer
export type Exchange<Result> = Generator<Ask, Result | undefined, any>;

/** Returns the gateway's answer, or undefined if none arrives in time. Only an operator's order gets a report. */
export function* ask<Reply extends Answer | Refusal | Report>(
  request: { readonly type: string; readonly sequence: number },
  patience = 10 * within,
): Exchange<Reply> {
  const other = request.type === "request" ? "report" : "answer";
  let answer = yield { to: "gateway", request, within: patience };
  while (answer && (answer.sequence !== request.sequence || answer.type === other)) answer = yield { within: patience };
  return answer;
}

/** The result of an operation, or why it has none. */
type Outcome = { readonly result: Answer["result"] } | { readonly failure: string; readonly isForbidden?: true };

/** Repeats the same key after a fallback or a timeout, so that the operation takes effect once. */
export function* insist(
  caller: Key & { readonly user?: string },
  operation: Operation,
  random: () => number,
): Exchange<Outcome> {
  const request = { type: "request", ...caller, operation };
  let answer: Answer | Refusal | undefined;
  for (let tries = 0; tries < maxTries; tries++) {
    answer = yield* ask<Answer | Refusal>(request, within);
    if (answer?.type === "refused") {
      // The policy may have changed since an attempt that ended in a timeout or a fallback.
      const doubt = tries > 0 && operation.kind === "add" ? "; an earlier attempt may have taken effect" : "";
      return { failure: `refused: ${answer.reason}${doubt}`, isForbidden: true };
    }
    if (answer?.result === false) return { failure: "refused: the counter would overflow" };
    if (answer && !answer.isFallback) return { result: answer.result };
    if (answer) yield { within: Math.ceil(random() * longestPause) };
  }
  const doubt = operation.kind === "add" ? "; the operation may or may not have taken effect" : "";
  return answer && { failure: `unavailable: the gateway is full, or no backend can serve the request${doubt}` };
}

const callerOf = ({ session, operation: sequence, user }: CommandClient) => ({
  session,
  sequence,
  ...(user && { user }),
});

function* operate(client: CommandClient, type: string, fields = {}): Exchange<Report> {
  const answer = yield* ask<Report | Refusal>({ type, sequence: client.operation, ...fields });
  return answer?.type === "refused" ? client.fail(`refused: ${answer.reason}`) : answer;
}

const accessCommand = (usage: string, help: string, isAllowed: boolean): Command => ({
  usage,
  help,
  *run([name], client) {
    if (!client.parameters.Restrictable) return client.reject("the policy is fixed", "use `--set Restrictable=True`");
    const report = yield* operate(client, "setAccess", { user: name === "*" ? null : name, isAllowed });
    return report && `allowed: ${report.allowed.map((entry) => entry ?? "*").join(", ") || "nobody"}`;
  },
});

export const commands: Protocol["commands"] = {
  peek: {
    usage: "peek",
    help: "read the counter once, and accept a fallback",
    *run(_words, client) {
      const request = { type: "request", ...callerOf(client), operation: { kind: "read" } };
      const answer = yield* ask<Answer | Refusal>(request);
      if (answer?.type === "refused") return client.fail(`refused: ${answer.reason}`);
      return answer && `${answer.result ?? "unavailable"}${answer.isFallback ? " (fallback)" : ""}`;
    },
  },

  call: {
    usage: "call OPERATION [VALUE]",
    help: "read or add under a name, as in `ann: call add 3`",
    *run([kind, value], client) {
      const operation = { kind, ...(value && { value: Number(value) }) } as Operation;
      if (!isValid(operation) || (kind === "read" && value))
        return client.reject("expected `call read` or `call add NUMBER`");
      const outcome = yield* insist(callerOf(client), operation, client.random);
      return outcome && ("failure" in outcome ? client.fail(outcome.failure) : String(outcome.result));
    },
  },

  allow: accessCommand("allow USER", "let a user call, or everyone with `*`", true),
  revoke: accessCommand("revoke USER", "remove a user, or `*`, from those who may call", false),

  scale: {
    usage: "scale COUNT",
    help: "keep at least this many backends running, and replace those that fail",
    *run([count], client) {
      const { Managed, Resizable, Backends } = client.parameters;
      if (!Managed || !Resizable)
        return client.reject("the scale is fixed", "use `--set Managed=True --set Resizable=True`");
      if (!/^\d+$/.test(count!) || Number(count) > Backends)
        return client.reject(
          `\`${count}\` is not a number from 0 to ${Backends}`,
          "`--set Backends=…` sets the maximum",
        );
      const report = yield* operate(client, "resize", { size: Number(count) });
      return report && `backends to keep running: ${report.wanted}`;
    },
  },

  counters: {
    usage: "counters",
    help: "print the attempts at each backend since the gateway started",
    *run(_words, client) {
      return (yield* operate(client, "inspect"))?.backends.map(
        ({ name, counters: { forwarded, succeeded, failed } }) =>
          `${name}: ${forwarded} forwarded, ${succeeded} succeeded, ${failed} failed`,
      );
    },
  },
};
