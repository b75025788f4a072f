/** Generates `send`, `broadcast` and `reply` statements. */
import { domain, value } from "./expressions.ts";
import { isHandshake, send } from "./networks.ts";
import type { Expr, Place, Value } from "./state.ts";
import type { Made } from "./statements.ts";
import { everybody, type Hand, memberOf, type Scope } from "./world.ts";

export function sending(hand: Hand, scope: Scope): Made | undefined {
  const { dice, world } = hand;
  const { self, sender } = scope;
  const inRound = scope.inboxes !== undefined;
  const usable = world.messages.filter(
    ({ from, network }) =>
      self && from.includes(self) && (world.networks[network]!.discipline === "synchronous") === inRound,
  );
  if (!self || usable.length === 0) return undefined;
  const message = dice.one(usable);
  if (isHandshake(world, message) && !scope.offers) return undefined;
  const many = isHandshake(world, message) ? 0 : 1;
  const fields = Object.entries(message.fields).map(([name, type]) => [name, value(hand, scope, type, 1)] as const);
  if (fields.some(([, of]) => of === undefined)) return undefined;
  const given = dice.chance(50) ? fields : fields.toReversed();
  const text = fields.length === 0 ? "" : ` { ${given.map(([name, of]) => `${name}: ${of!.text}`).join(", ")} }`;
  const content = (place: Place) => Object.fromEntries(fields.map(([name, of]) => [name, of!.of(place)]));
  const to = (line: string, receivers: (place: Place) => readonly string[]): Made => ({
    lines: () => [line],
    run: (place) => send(world, place, message, receivers(place), content(place)),
  });
  const [members, kind] = [everybody(message.to), dice.one(message.to)];
  const receiver = (): Expr | undefined => value(hand, scope, memberOf(kind), 0);
  return dice.made<Made | undefined>(
    [
      [
        many ? 0 : 5,
        () => {
          const name = hand.fresh("x");
          return {
            lines: () => [`pick ${name} in ${kind.sort.name} { send ${message.name}${text} to ${name} }`],
            run: (place) =>
              kind.sort.members.flatMap((member) => send(world, place, message, [member], content(place))),
          };
        },
      ],
      [
        4 * many,
        () => to(`broadcast ${message.name}${text}`, (place) => members.filter((member) => member !== place.self)),
      ],
      [
        5,
        () => {
          const one = receiver();
          return one && to(`send ${message.name}${text} to ${one.text}`, (place) => [one.of(place) as string]);
        },
      ],
      [
        3 * many,
        () => {
          const some = domain(hand, scope, 1);
          if (some.item.kind !== "member" || some.item.sort !== kind.sort) return undefined;
          const all = (place: Place) => some.of(place) as readonly Value[] as readonly string[];
          return to(`${dice.one(["broadcast", "send"])} ${message.name}${text} to ${some.text}`, all);
        },
      ],
      [
        sender?.every((one) => message.to.includes(one)) ? 8 : 0,
        () => to(`reply ${message.name}${text}`, ({ names }) => [names["!sender"] as string]),
      ],
    ],
    () => undefined,
  );
}
