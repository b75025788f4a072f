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

export const briefExclusions = {
  only: "excluded by `--only`",
  checks: "not in `checks`",
  expect: "expected to fail",
} as const;

const omittedClaimReasons = {
  component: "checked only with the component alone",
  binding: "invalid in the includer",
  "stored search": "the stored search began without it",
} as const;

export function modelOmissions(model: Model, suite: Suite): readonly Checked[] {
  const { exceptions, removed, omittedClaims, excluded } = model;
  const exemption = (label: string, of: string, reason: string, how: string, brief?: string): Omission => [
    `${label} of ${of}`,
    reason,
    { summary: { label, reason: how }, ...(brief && { brief }) },
  ];
  const loops = namedOrders(model).map(({ what, span }) => `${what} (${lineName(span, model.path)})`);
  return omissions(suite, [
    ...exceptions.map(({ axiom, theory, because }) =>
      exemption(axiom, theory, because, "excepted by the model", "excepted"),
    ),
    ...removed.map(({ name, model: base, because }) =>
      exemption(name, `${base} (removed)`, because, "removed by the variant"),
    ),
    ...omittedClaims.map(({ name, cause }): Omission => [name, omittedClaimReasons[cause], { brief: "of components" }]),
    ...(excluded?.names.map(
      (name): Omission => [name, exclusionReasons[excluded.by], { brief: briefExclusions[excluded.by] }],
    ) ?? []),
    loops.length > 0 && [
      "orders other than name order",
      `run in name order only (too many orders to compare): ${loops.join(", ")}; for loops that need no comparison, see \`lockstep explain statements\``,
      { isNote: true },
    ],
    ...quorumOmissions(model),
  ]);
}
