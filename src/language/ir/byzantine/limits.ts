/** Names the behaviours that a model's Byzantine processes lack, for the scope of a verdict. */
import { isHandshake } from "../model/handshakes.ts";
import type { Message, Model } from "../model/model.ts";
import { type Byzantine, suspectsOf } from "./queries.ts";

/** The handshakes that a Byzantine process can be offered. It accepts all of them. */
export function handshakesToByzantine(model: Model): readonly Message[] {
  const { byzantine, messages } = model;
  return messages.filter((one) => byzantine && isHandshake(model, one) && suspectsOf(byzantine, one.to).length > 0);
}

export function limitRemarks(model: Model, byzantine: Byzantine): readonly string[] {
  const remark = (words: string, messages: readonly Message[]): readonly string[] =>
    messages.length > 0 ? [`${words} ${messages.map(({ name }) => name).join(" or ")}`] : [];
  const unsent = model.messages.filter(
    (one) => !one.isNotice && !byzantine.forges.includes(one) && suspectsOf(byzantine, one.from).length > 0,
  );
  // The label of a round does not say whether an inbox had a forged message, so the graph cannot leave such steps out.
  const inRounds = byzantine.forges.filter(
    (one) => model.networks[one.network]!.discipline === "synchronous" && suspectsOf(byzantine, one.from).length > 0,
  );
  return [
    ...remark("never sends", unsent),
    ...remark("never refuses", handshakesToByzantine(model)),
    ...remark("`canReach` may rely on a forged", model.behaviours.goals.length > 0 ? inRounds : []),
  ];
}
