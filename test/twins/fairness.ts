/** What a twin says is fair: each declaration with the conditions that it stands for. */
import { type Act, isOfCode, type Label } from "./actions.ts";
import type { Value } from "./state.ts";
import { same } from "./state.ts";
import { type Hand, hasFault, piece, type Switch } from "./world.ts";

export interface Condition {
  readonly strength: "weak" | "strong";
  readonly fits: (label: Label) => boolean;
}

export interface Fair extends Switch {
  readonly text: string;
  readonly conditions: readonly Condition[];
  /** Waiting for what ends a fault is no deadlock then. */
  readonly ends: "restart" | "heal" | undefined;
}

/** Nobody owes what a byzantine process does. */
const isOwn = (label: Label): boolean => isOfCode(label) && !label.forged;

export function someFairness(hand: Hand, acts: readonly Pick<Act, "name" | "owner">[]): Fair | undefined {
  const { dice, world } = hand;
  const strength = dice.one(["weak", "weak", "strong"] as const);
  const fair = (target: string, fits: readonly Condition["fits"][], ends?: Fair["ends"]): Fair =>
    piece<Fair>(hand, {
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
  const sent = world.messages.filter(({ network }) => world.networks[network]!.discipline !== "synchronous");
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
          const { name, owner } = dice.one(acts);
          const fits = (label: Label) => isOwn(label) && label.name === name;
          return fair(name, owner ? each(owner.sort.members, fits) : [fits]);
        },
      ],
      [
        acts.length > 1 ? 2 : 0,
        () => {
          const [one, other] = [dice.one(acts), dice.one(acts)];
          const fits = (label: Label) => isOwn(label) && (label.name === one.name || label.name === other.name);
          const isOfEach = one.owner !== undefined && one.owner === other.owner;
          const target = `(${one.name} | ${other.name}) as ${hand.fresh("Group")}`;
          return fair(target, isOfEach ? each(one.owner.sort.members, fits) : [fits]);
        },
      ],
      [
        sent.length > 0 ? 10 : 0,
        () => {
          const { name, from, to } = dice.one(sent);
          const fits = ({ envelope, forged }: Label) => envelope?.message === name && !forged;
          const isDelivery = (label: Label) => label.kind === "handler" && fits(label);
          const senders = from.flatMap(({ sort }) => sort.members);
          const ofEach = (wanted: "from" | "to", members: readonly string[]) =>
            members.map(
              (member): Condition["fits"] =>
                (label) =>
                  isDelivery(label) && label.envelope![wanted] === member,
            );
          const ends = senders.flatMap((sender) =>
            ofEach("to", to.sort.members).map(
              (one): Condition["fits"] =>
                (label) =>
                  one(label) && label.envelope!.from === sender,
            ),
          );
          return dice.one([
            () => fair(`deliver ${name}`, [isDelivery]),
            () => fair(`deliver ${name} for each from`, ofEach("from", senders)),
            () => fair(`deliver ${name} for each to`, ofEach("to", to.sort.members)),
            () => fair(`deliver ${name} for each from, to`, ends),
          ])();
        },
      ],
      [
        hasFault(world, "crash") && !hasFault(world, "restart") && world.faults.every(({ restarts }) => restarts)
          ? 6
          : 0,
        () => {
          const { of } = world.faults.find(({ kind }) => kind === "crash")!;
          const members = of.flatMap(({ sort }) => sort.members);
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
            each(
              of.flatMap(({ sort }) => sort.members),
              ({ kind }) => kind === "resume",
            ),
          );
        },
      ],
      [4, () => fair("model", [(label) => isOwn(label) || label.kind === "tick" || label.kind === "round"])],
      [world.rounds !== undefined ? 6 : 0, () => fair("round", [({ kind }) => kind === "round"])],
    ],
    () => undefined,
  );
}

/** `for each x`: one condition for every value that the parameter can have. */
export function fairToEach(hand: Hand, act: Act, parameters: Act["parameters"]): Fair {
  const strength = hand.dice.one(["weak", "strong"] as const);
  const members = act.owner?.sort.members ?? [undefined];
  const rows = parameters.reduce<readonly (readonly Value[])[]>(
    (known, { values }) => known.flatMap((row) => values.map((value) => [...row, value])),
    [[]],
  );
  return piece<Fair>(hand, {
    text: `fair ${strength} ${act.name} for each ${parameters.map(({ name }) => name).join(", ")}`,
    conditions: members.flatMap((member) =>
      rows.map((row) => ({
        strength,
        fits: (label: Label) =>
          isOwn(label) &&
          label.name === act.name &&
          label.self === member &&
          parameters.every(({ name }, at) => same(label.values[name] ?? null, row[at]!)),
      })),
    ),
    ends: undefined,
  });
}

/** Time passes where it can. */
export const fairTime: Condition = { strength: "weak", fits: ({ kind }) => kind === "tick" };
