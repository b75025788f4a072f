/**
 * Identifies a search by everything that determines its result. Limits and the number of workers are left out, so they
 * may change when a search is resumed.
 */

import { spanText } from "../../../base/source/index.ts";
import { assert } from "../../../base/support/index.ts";
import { settingName } from "../../../language/ir/index.ts";
import type { JobRequest } from "../request/request.ts";
import type { SearchIdentity } from "../request/storage-folder.ts";
import { requestedBesideExpected, withoutCounts } from "../selection/expectation.ts";
import { checksProperty, type Family, type Job } from "../selection/selection.ts";
import { planSymmetry } from "./symmetry.ts";

/**
 * Whether the search goes on after a violation. It must do so for `expect violates A, violates B`, and for
 * `expect violates A` with `--only A --only B`.
 */
export const continuesAfterViolation = (job: Job, request: JobRequest): boolean =>
  request.continue ||
  (request.compares &&
    (withoutCounts(job.configuration.outcomes).length > 1 || requestedBesideExpected(job).length > 0));

export function identityOf(job: Job, request: JobRequest): SearchIdentity {
  const { model, configuration, sources, settings } = job;
  const declared = [...model.properties, ...model.behaviours.properties].map(({ name }) => name);
  const written = Object.fromEntries(settings.map((setting) => [settingName(setting), spanText(setting.value.span)]));
  const { models, theories } = job.program();
  return {
    model: model.name,
    config: configuration.name,
    sources,
    links: [...models.values(), ...theories.values()].map(
      ({ name, visibleUnits }) => `${name.text}: ${(visibleUnits?.() ?? []).map((one) => one.name.text).join(" ")}`,
    ),
    parameters: Object.fromEntries([
      ...Object.entries(written),
      // The sources and the settings determine imported parameters, and stored identities do not list them.
      ...model.parameters.filter(({ isImported }) => !isImported).map(({ name, shown }) => [name, shown]),
    ]),
    settings: written,
    imported: model.parameters.filter(({ isImported }) => isImported).map(({ name }) => name),
    properties: checksProperty("deadlock", job) ? [...declared, "deadlock"] : declared,
    symmetry: planSymmetry(job, request).sorts.map(({ name }) => name),
    ...(request.reduce && { reduce: request.reduce }),
    seed: request.seed ?? 0,
    continue: continuesAfterViolation(job, request),
  };
}

/** The parameter that only the identity of a family has. */
export const familySize = "the size of the family";

/** Identifies a family by its first member and its size. Each member's search has an identity of its own. */
export function identityOfFamily({ members, jobOf }: Family, request: JobRequest): SearchIdentity {
  const job = members[0] && jobOf(members[0]).value;
  assert(job !== undefined, "a family is selected only if its first member is valid");
  const first = identityOf(job, request);
  return { ...first, parameters: { ...first.parameters, [familySize]: String(members.length) } };
}
