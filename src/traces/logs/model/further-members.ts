/** Continues the numbering of a type such as `v[1..2]`, for code that does not know where the model stops. */
import { cached } from "../../../base/support/index.ts";
import { declaredSizeOf, type SymmetricType } from "../../../language/ir/index.ts";

const minExtension = 4;

/** The number of values that a widened choice gains. */
export const extensionOf = (size: number): number => Math.max(minExtension, size);

const known = new WeakMap<SymmetricType, readonly string[]>();

/** The declared members, followed by further ones. A type that lists its members by name gains none. */
export const extendedMembers = (type: SymmetricType): readonly string[] =>
  cached(known, type, () => {
    const { members, firstIndex } = type;
    const length = declaredSizeOf(type) ? extensionOf(members.length) : 0;
    const prefix = members[0]!.slice(0, -`${firstIndex}`.length);
    const further = (at: number) => `${prefix}${firstIndex + members.length + at}`;
    return [...members, ...Array.from({ length }, (_, at) => further(at))];
  });
