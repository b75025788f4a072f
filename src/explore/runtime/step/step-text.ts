/** Describes inputs and effects in error messages. */
import { atSite } from "../errors/node-error.ts";
import { describeArguments, describeValue } from "../values/describe.ts";
import type { NodeEffect, NodeInput, PendingCall } from "./steps.ts";

const maxLength = 120;

const callText = ({ target, method, args, site }: PendingCall): string =>
  `${target}.${method}(${describeArguments(args, maxLength)})${atSite(site)}`;

/** `calls` are those that were pending before the input. */
export function inputText(input: NodeInput, calls: readonly PendingCall[]): string {
  if (input.kind === "start") return "its start";
  if (input.kind === "disconnect") return "the end of a connection";
  if (input.kind === "timer") return "a timer";
  if (input.kind === "hangUp") return "the end of a client's connection";
  if (input.kind === "request") return `a call of ${input.method}(${describeArguments(input.args, maxLength)})`;
  const call = calls.find((one) => one.call === input.call);
  if (input.kind === "callback") return `the callback of ${call ? callText(call) : "a call"}`;
  return `the ${input.ok ? "answer to" : "failure of"} ${call ? callText(call) : "a call"}`;
}

export function effectText(effect: NodeEffect | undefined): string {
  switch (effect?.kind) {
    case undefined:
      return "does nothing more";
    case "call":
      return `calls ${callText(effect)}`;
    case "cancel":
      return "aborts a request";
    case "accept":
      return "accepts the call";
    case "reply":
      return `${effect.ok ? "replies" : "rejects with"} ${describeValue(effect.value, maxLength)}`;
    case "setTimer":
      return `sets a timer of ${effect.delay} ms${atSite(effect.site)}`;
    case "clearTimer":
      return "clears a timer";
    case "return":
      return "returns";
    case "throw":
      return `throws ${effect.message}${atSite(effect.site)}`;
  }
}
