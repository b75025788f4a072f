/** What a model itself leaves out of every verdict about it. Each command lists these items with its own. */
import { type Model, namedOrders } from "../../../language/ir/index.ts";
import { type Checked, type Omission, omissions, type Suite } from "../checks/checked.ts";
import { quorumOmissions } from "./inferred-quorums.ts";
import { lineName } from "./remarks.ts";

export const exclusionReasons = {
  only: "excluded by `--only`",
  checks: "not in the configuration's `checks`",
  expect: "the configuration expects a violation",
} as const;

export function modelOmissions(model: Model, suite: Suite): readonly Checked[] {
  const { exceptions, removed, excluded } = model;
  const summarized = (label: string, how: string) => ({ summary: { label, reason: `${how} (see --verbose)` } });
  const loops = namedOrders(model).map(({ what, span }) => `${what} (${lineName(span, model.path)})`);
  return omissions(suite, [
    ...exceptions.map(
      ({ axiom, theory, because }): Omission => [`${axiom} of ${theory}`, because, summarized(axiom, "excepted")],
    ),
    ...removed.map(
      ({ name, model: base, because }): Omission => [
        `${name} of ${base} (removed)`,
        because,
        summarized(name, "removed"),
      ],
    ),
    ...(excluded?.names.map((name): Omission => [name, exclusionReasons[excluded.by]]) ?? []),
    loops.length > 0 && [
      "orders other than name order",
      `run in name order only (too many orders to compare): ${loops.join(", ")}; for loops that need no comparison, see the table of updates in \`lockstep explain statements\``,
      { isNote: true },
    ],
    ...quorumOmissions(model),
  ]);
}
