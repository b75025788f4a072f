/** Names the properties of a model in the checks of `compare` and `simulate`. */
import { allCodeIn, type Model } from "../../../../language/ir/index.ts";

/** The properties other than `reachable` claims, as they were declared. */
export const declaredProperties = ({
  properties,
  behaviours,
}: Model): readonly (Model["properties"] | Model["behaviours"]["properties"])[number][] => [
  ...properties.filter(({ kind }) => kind !== "reachable"),
  ...behaviours.properties,
];

export const hasAssertions = ({ actions }: Model): boolean => allCodeIn(actions).some(({ kind }) => kind === "assert");

export const assertionsName = "the model's assertions";
