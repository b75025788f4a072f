/** Lists the networks of a model, including the default one, and names the settings for their capacities. */
import type { Declaration, NetworkDeclaration } from "../../syntax/tree.ts";

export interface NamedNetwork extends NetworkDeclaration {
  readonly capacitySetting: string;
}

/** The component that a network is for, followed by a dot. Linking has listed the messages of each such network. */
function ownerOf({ span, carries }: NetworkDeclaration): string {
  if (span.component) return `${span.component.name}.`;
  const [first = "", ...others] = carries.map(({ text }) => text.slice(0, text.lastIndexOf(".") + 1));
  return others.every((other) => other === first) ? first : "";
}

/** The network of a model that has messages of its own but declares none. Its span is that of the first message. */
export function defaultNetworkOf(declarations: readonly Declaration[]): NetworkDeclaration | undefined {
  if (declarations.some((node) => node.kind === "network" && ownerOf(node) === "")) return undefined;
  const first = declarations.find((node) => node.kind === "message" && !node.name.text.includes("."));
  return first && { kind: "network", discipline: "unordered", each: false, carries: [], span: first.span };
}

/** A model and each of its components number their own networks: `network`, `network2`, `Log.network`. */
export function networksIn(declarations: readonly Declaration[]): readonly NamedNetwork[] {
  const declared = declarations.filter((node) => node.kind === "network");
  const implicit = defaultNetworkOf(declarations);
  const counts = new Map<string, number>();
  return (implicit ? [implicit, ...declared] : declared).map((node) => {
    const owner = ownerOf(node);
    const number = (counts.get(owner) ?? 0) + 1;
    counts.set(owner, number);
    return { ...node, capacitySetting: `${owner}network${number === 1 ? "" : number}.capacity` };
  });
}
