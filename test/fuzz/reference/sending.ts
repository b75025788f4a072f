/** Generates `send`, `broadcast` and `reply` statements. */
import { domain, value } from "./expressions.ts";
import { isHandshake, send } from "./networks.ts";
import type { Env, Expr, Value } from "./state.ts";
import type { Made } from "./statements.ts";
import { allMembers, type GenContext, memberOf, type Scope } from "./world.ts";

export function sending(gen: GenContext, scope: Scope): Made | undefined {
  const { dice, world } = gen;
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
  const fields = Object.entries(message.fields).map(([name, type]) => [name, value(gen, scope, type, 1)] as const);
  if (fields.some(([, of]) => of === undefined)) return undefined;
  const given = dice.chance(50) ? fields : fields.toReversed();
  const text = fields.length === 0 ? "" : ` { ${given.map(([name, of]) => `${name}: ${of!.text}`).join(", ")} }`;
  const content = (env: Env) => Object.fromEntries(fields.map(([name, of]) => [name, of!.of(env)]));
  const to = (line: string, receivers: (env: Env) => readonly string[]): Made => ({
    lines: () => [line],
    run: (env) => send(world, env, message, receivers(env), content(env)),
  });
  const [members, kind] = [allMembers(message.to), dice.one(message.to)];
  const receiver = (): Expr | undefined => value(gen, scope, memberOf(kind), 0);
  return dice.made<Made | undefined>(
    [
      [
        many && !gen.isAboutNetworks ? 0 : 5,
        () => {
          const name = gen.fresh("x");
          return {
            lines: () => [`pick ${name} in ${kind.sort.name} { send ${message.name}${text} to ${name} }`],
            run: (env) => kind.sort.members.flatMap((member) => send(world, env, message, [member], content(env))),
          };
        },
      ],
      [
        (gen.isAboutNetworks ? 10 : 4) * many,
        () => to(`broadcast ${message.name}${text}`, (env) => members.filter((member) => member !== env.self)),
      ],
      [
        5,
        () => {
          const one = receiver();
          return one && to(`send ${message.name}${text} to ${one.text}`, (env) => [one.of(env) as string]);
        },
      ],
      [
        3 * many,
        () => {
          const some = domain(gen, scope, 1);
          if (some.item.kind !== "member" || some.item.sort !== kind.sort) return undefined;
          const all = (env: Env) => some.of(env) as readonly Value[] as readonly string[];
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
