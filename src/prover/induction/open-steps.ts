/** Tracks the obligations that have been tried and not yet proved, so that a proof that ends early can name them. */
import { cached } from "../../base/support/index.ts";
import type { Usable } from "./attempts.ts";
import type { Claim } from "./claims.ts";
import type { Obligation } from "./obligations.ts";

export interface OpenStep {
  readonly obligation: Obligation;
  readonly usable: Usable;
  /** `started`: its first attempts are under way. `failed`: they are over. `searched`: so are the tiny instances. */
  stage: "started" | "failed" | "searched";
}

export class OpenSteps {
  readonly #steps = new Map<Claim, Map<Obligation, OpenStep>>();

  open(obligation: Obligation, usable: Usable): OpenStep {
    const steps = cached(this.#steps, obligation.claim, () => new Map<Obligation, OpenStep>());
    return cached(steps, obligation, (): OpenStep => ({ obligation, usable, stage: "started" }));
  }

  close(obligation: Obligation): void {
    this.#steps.get(obligation.claim)?.delete(obligation);
  }

  of(claims: readonly Claim[]): readonly OpenStep[] {
    return claims.flatMap((claim) => [...(this.#steps.get(claim)?.values() ?? [])]);
  }
}
