/** Generates `fair` declarations, each with the fairness conditions that it expands to. */
import { type Act, isOfCode, type Label } from "./actions.ts";
import { isHandshake } from "./networks.ts";
import { combined, same, setOf } from "./state.ts";
import { allMembers, type GenContext, hasFault, piece, type Switch } from "./world.ts";

export interface Condition {
  readonly strength: "weak" | "strong";
  readonly fits: (label: Label) => boolean;
}

export interface Fair extends Switch {
  readonly text: string;
  readonly conditions: readonly Condition[];
  /** The recovery step that this declaration makes fair. A state that waits for it is then not a deadlock. */
  readonly ends: "restart" | "heal" | undefined;
}

/** Fairness never covers forged messages. */
const isOwn = (label: Label): boolean => isOfCode(label) && !label.forged;
const isRound = ({ kind, forged }: Label): boolean => kind === "round" && !forged;

function someFairness(gen: GenContext, acts: readonly Act[], strength: Condition["strength"]): Fair | undefined {
  const { dice, world } = gen;
  const fair = (target: string, fits: readonly Condition["fits"][], ends?: Fair["ends"]): Fair =>
    piece<Fair>(gen, {
      text: `fair ${strength} ${target}`,
      conditions: fits.map((one) => ({ strength, fits: one })),
      ends,
    });
  const each = (members: readonly string[], fits: Condition["fits"]) =>
    members.map(
      (member): Condition["fits"] =>
        (label) =>
          label.self === member && fits(label),
    );
  const sent = world.messages.filter(
    (one) => world.networks[one.network]!.discipline !== "synchronous" && !isHandshake(world, one),
  );
  return dice.made<Fair | undefined>(
    [
      [
        5,
        () => {
          const { sort } = dice.one(world.kinds);
          return fair(
            sort.name,
            each(sort.members, (label) => isOwn(label) && sort.members.includes(label.self!)),
          );
        },
      ],
      [
        acts.length > 0 ? 8 : 0,
        () => {
          const { name, short, owner } = dice.one(acts);
          // An unqualified name refers to the action of that name in every process type.
          const alike = acts.filter((act) => act.short === short);
          if (owner && !short.startsWith("on ") && dice.chance(40))
            return fair(
              short,
              alike.flatMap((act) => each(act.owner!.sort.members, (label) => isOwn(label) && label.name === act.name)),
            );
          const fits = (label: Label) => isOwn(label) && label.name === name;
          return fair(name, owner ? each(owner.sort.members, fits) : [fits]);
        },
      ],
      [
        acts.length > 1 ? 4 : 0,
        () => {
          const [one, other] = [dice.one(acts), dice.one(acts)];
          const fits = (label: Label) => isOwn(label) && (label.name === one.name || label.name === other.name);
          // `heal` belongs to no process, so its group is a single condition even if it never occurs.
          const isHealFree = !hasFault(world, "partition") && !acts.some(({ short }) => short === "heal");
          const hasHeal = one === other && isHealFree;
          const isOfEach = one.owner !== undefined && one.owner === other.owner && !hasHeal;
          const target = `(${one.name} | ${hasHeal ? "heal" : other.name}) as ${gen.fresh("Group")}`;
          return fair(target, isOfEach ? each(one.owner.sort.members, fits) : [fits]);
        },
      ],
      [
        sent.length > 0 ? 10 : 0,
        () => {
          const { name, from, to } = dice.one(sent);
          const fits = ({ envelope, forged }: Label) => envelope?.message === name && !forged;
          const isDelivery = (label: Label) => label.kind === "handler" && fits(label);
          const senders = allMembers(from);
          const ofEach = (wanted: "from" | "to", members: readonly string[]) =>
            members.map(
              (member): Condition["fits"] =>
                (label) =>
                  isDelivery(label) && label.envelope![wanted] === member,
            );
          const ends = senders.flatMap((sender) =>
            ofEach("to", allMembers(to)).map(
              (one): Condition["fits"] =>
                (label) =>
                  one(label) && label.envelope!.from === sender,
            ),
          );
          return dice.one([
            () => fair(`deliver ${name}`, [isDelivery]),
            () => fair(`deliver ${name} for each from`, ofEach("from", senders)),
            () => fair(`deliver ${name} for each to`, ofEach("to", allMembers(to))),
            () => fair(`deliver ${name} for each ${dice.one(["from, to", "to, from"])}`, ends),
            () => {
              const { sort } = dice.one(to);
              return fair(
                `${sort.name}.on ${name} for each from`,
                ofEach("from", senders).flatMap((one) => each(sort.members, one)),
              );
            },
            () => {
              const other = dice.one(acts).name;
              return fair(`(${other} | deliver ${name}) as ${gen.fresh("Group")}`, [
                (label) => isDelivery(label) || (isOwn(label) && label.name === other),
              ]);
            },
          ])();
        },
      ],
      [
        hasFault(world, "crash") && world.faults.every(({ restarts }) => restarts) ? 6 : 0,
        () => {
          const { of } = world.faults.find(({ kind }) => kind === "crash")!;
          const members = allMembers(of);
          return fair(
            "restart",
            each(members, ({ kind }) => kind === "restart"),
            "restart",
          );
        },
      ],
      [hasFault(world, "partition") ? 6 : 0, () => fair("heal", [({ kind }) => kind === "heal"], "heal")],
      [
        hasFault(world, "pause") ? 5 : 0,
        () => {
          const { of } = world.faults.find(({ kind }) => kind === "pause")!;
          return fair(
            "resume",
            each(allMembers(of), ({ kind }) => kind === "resume"),
          );
        },
      ],
      [4, () => fair("model", [(label) => isOwn(label) || label.kind === "tick" || isRound(label)])],
      [world.kinds.some(({ timers }) => timers.length > 0) ? 2 : 0, () => fair("tick", [fairTime.fits])],
      [world.rounds !== undefined ? 6 : 0, () => fair("round", [isRound])],
    ],
    () => undefined,
  );
}

/** `for each x`: one condition per parameter value, for an action or a group of two. */
function fairToEach(gen: GenContext, act: Act, other: Act): Fair {
  const { dice } = gen;
  const strength = dice.one(["weak", "strong"] as const);
  const names = (dice.chance(50) ? act.parameters : [dice.one(act.parameters)]).map(({ name }) => name);
  const valuesIn = ({ parameters }: Act, wanted: string) =>
    parameters.find(({ name }) => name === wanted)?.values ?? [];
  const isGroup =
    act !== other && [act, other].every((one) => names.every((name) => typeof valuesIn(one, name)[0] === "number"));
  const group = isGroup && dice.chance(50) ? [act, other] : [act];
  const members = (group.every(({ owner }) => owner === act.owner) && act.owner?.sort.members) || [undefined];
  const rows = combined(names.map((name) => setOf(group.flatMap((one) => valuesIn(one, name)))));
  const target = group.length > 1 ? `(${act.name} | ${other.name}) as ${gen.fresh("Group")}` : act.name;
  return piece<Fair>(gen, {
    text: `fair ${strength} ${target} for each ${(dice.chance(50) ? names : names.toReversed()).join(", ")}`,
    conditions: members.flatMap((member) =>
      rows.map((row) => ({
        strength,
        fits: (label: Label) =>
          isOwn(label) &&
          group.some(({ name }) => name === label.name) &&
          (!member || label.self === member) &&
          names.every((name, at) => same(label.values[name] ?? null, row[at]!)),
      })),
    ),
    ends: undefined,
  });
}

/** Generates the fairness declarations. Some have two targets, and some depend on a parameter. */
export function declareFairness(gen: GenContext, all: readonly Act[]): readonly Fair[] {
  const { dice } = gen;
  const acts = all.filter(({ name }) => name !== "round");
  const one = (): readonly Fair[] => {
    const strength = dice.one(["weak", "weak", "strong"] as const);
    const [first, second] = [someFairness(gen, acts, strength), dice.chance(20) && someFairness(gen, acts, strength)];
    if (!first) return [];
    if (!second || second.ends || `${first.text}${second.text}`.includes("for each")) return [first];
    const text = first.text + second.text.replace(`fair ${strength}`, ",");
    return [piece<Fair>(gen, { ...first, text, conditions: [...first.conditions, ...second.conditions] })];
  };
  const taking = acts.filter(({ parameters }) => parameters.length > 0);
  const ofEach = dice
    .some(taking, gen.isLarge ? 70 : 45 / taking.length)
    .map((act) => fairToEach(gen, act, dice.one(taking)));
  return [...Array.from({ length: dice.between(0, gen.isLarge ? 8 : 4) }, one).flat(), ...ofEach].map((fair) => {
    if (dice.chance(85)) return fair;
    const [name, counts] = [gen.fresh("Fair"), dice.chance(50)];
    const text = `${fair.text.replace(/ for each|$/, ` when ${name}$&`)} param ${name} = ${counts ? "True" : "False"}`;
    return piece<Fair>(gen, counts ? { ...fair, text } : { text, conditions: [], ends: undefined });
  });
}

/** `tick` is weakly fair by default. */
const fairTime: Condition = { strength: "weak", fits: ({ kind }) => kind === "tick" };

export const allFair = (declared: readonly Fair[], { world }: GenContext): readonly Condition[] => [
  ...declared.filter(({ on }) => on).flatMap(({ conditions }) => conditions),
  ...(world.kinds.some(({ timers }) => timers.length > 0) ? [fairTime] : []),
];
