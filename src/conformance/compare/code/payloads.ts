/**
 * Tracks the variants of messages, timers and other inputs. Their contents may differ in ways that matter only if a
 * receiver notices.
 */
import { cached } from "../../../base/support/index.ts";
import { exactText } from "../purity/exact-text.ts";
import { Domain, type Variant, type Variants } from "../purity/variants.ts";

export interface Payload {
  /** The type and the fields, without the parts that the search adds on delivery. */
  readonly variant: Variant;
  /** A key that is equal for equivalent inputs. */
  readonly key: string;
}

export class Payloads {
  readonly variants: Variants;
  readonly domain: Domain;
  /** Two caches: for before and after the domain becomes exact. */
  readonly #known = [new WeakMap<object, Payload>(), new WeakMap<object, Payload>()] as const;

  constructor(variants: Variants) {
    this.variants = variants;
    this.domain = new Domain(variants);
  }

  of(input: object): Payload {
    return cached(this.#known[this.domain.isExact ? 1 : 0], input, () => {
      const { type, from, to, shared, ...fields } = input as { readonly [field: string]: unknown };
      const variant = this.domain.variantOf({ type, ...fields }, `a ${String(type)}`);
      return { variant, key: `${variant.of.id} ${exactText([from, to, shared], { aliases: false })}` };
    });
  }
}

/** `input` with another variant of its payload. */
export function withPayload(input: object, payload: unknown): object {
  const header = Object.entries(input).filter(([name]) => name === "type" || name === "from" || name === "to");
  return { ...Object.fromEntries(header), ...(payload as object), ...("shared" in input && { shared: input.shared }) };
}
