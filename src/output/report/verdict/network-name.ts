/** Names a network in a report. */
import type { Model, Network } from "../../../language/ir/index.ts";

/** `network`, `network 2` if the model has several, or `Log.network` for that of the component `Log`. */
export function networkName({ id, span, capacitySetting }: Network, { networks }: Model): string {
  if (span.component) return capacitySetting.replace(/\.capacity$/, "");
  const own = networks.filter((one) => !one.span.component);
  return own.length > 1 ? `network ${own.findIndex((one) => one.id === id) + 1}` : "network";
}
