/** Finds what the steps of some actions can affect, also by way of other actions. */
import {
  type Action,
  accessesOf,
  allCodeIn,
  type Expr,
  type Message,
  type Model,
  type Variable,
} from "../../../language/ir/index.ts";

/** The code of an action without its bound. */
const codeOf = ({ parameters, conditions, guard, body, rounds = [] }: Action) => [
  parameters,
  conditions.map(({ condition }) => condition),
  guard,
  body,
  rounds,
];

/**
 * The variables that exist only for a bound or constraint to limit them: actions read them only to update them, as in
 * `beats += 1`. Their values change nothing else that a step does.
 */
export function boundCountersOf({ actions, constraints }: Model): ReadonlySet<Variable> {
  const counters = new Set(accessesOf([actions.map(({ bound }) => bound), constraints]).reads);
  const code = allCodeIn(actions.map(codeOf));
  const inUpdates = new Set(
    code.flatMap((one) => {
      const parts = one.kind === "assign" ? allCodeIn(one.value) : [];
      // The body of a definition may have other callers.
      if (one.kind !== "assign" || parts.some(({ kind }) => kind === "apply" || kind === "recurse")) return [];
      return parts.filter((part) => part.kind === "read" && part.variable === one.place.root.variable);
    }),
  );
  for (const one of code) if (one.kind === "read" && !inUpdates.has(one)) counters.delete(one.variable);
  return counters;
}

/** Whether steps of `causes` can change whether `target` is enabled, also by way of steps of `others`. */
export function mayAffectEnabling(
  model: Model,
  causes: ReadonlySet<Action>,
  others: readonly Action[],
  target: Action,
): boolean {
  const [variables, messages] = [new Set<Variable>(), new Set<Message>()];
  const isAffected = (code: Parameters<typeof accessesOf>[0]): boolean => {
    const { reads, queried, runsActions } = accessesOf(code);
    return runsActions || [...reads].some((one) => variables.has(one)) || [...queried].some((one) => messages.has(one));
  };
  const affected = new Set(causes);
  for (const action of affected) {
    const { writes, sent } = accessesOf(codeOf(action));
    for (const variable of writes) variables.add(variable);
    for (const message of sent) messages.add(message);
    // A message that has been stuck may now be delivered, and so let others of its network pass.
    if (causes.has(action) || action.guard)
      for (const message of model.messages)
        if (message.network === action.receives?.message.network) messages.add(message);
    // A delivery makes room for the sends that its network has blocked or dropped, and a send takes that room.
    const networks = [...sent, ...(action.receives ? [action.receives.message] : [])].map((one) => one.network);
    const sharesRoom = (other: Action): boolean =>
      [...accessesOf(codeOf(other)).sent].some(
        (one) => networks.includes(one.network) && ["block", "drop"].includes(model.networks[one.network]!.overflow),
      );
    for (const other of others)
      if ((other.receives && messages.has(other.receives.message)) || isAffected(codeOf(other)) || sharesRoom(other))
        affected.add(other);
  }
  const mayBlock = allCodeIn(target.body).some((one) => {
    const network = one.kind === "send" ? model.networks[one.message.network] : undefined;
    return one.kind === "require" || one.kind === "pick" || network?.overflow === "block" || network?.handshake;
  });
  return mayBlock || isAffected(codeOf({ ...target, body: [] }));
}

/** The actions that can affect what `formula` reads. Undefined if it is about steps, or about which actions are enabled. */
export function actionsAffecting(model: Model, formula: Expr): ReadonlySet<Action> | undefined {
  const { reads, queried, runsActions } = accessesOf(formula);
  if (runsActions || allCodeIn(formula).some(({ kind }) => kind === "taken")) return undefined;
  const [variables, messages] = [new Set(reads), new Set(queried)];
  const found = new Set<Action>();
  // Any message of a network may take the room or the turn of another, unless the network is a set.
  const isAwaited = (one: Message): boolean =>
    messages.has(one) ||
    (model.networks[one.network]!.discipline !== "set" && [...messages].some(({ network }) => network === one.network));
  for (let size = -1; size < found.size; ) {
    size = found.size;
    for (const action of model.actions) {
      const own = accessesOf([codeOf(action), action.bound]);
      const received = action.receives ? [action.receives.message] : [];
      if (![...own.writes].some((one) => variables.has(one)) && ![...own.sent, ...received].some(isAwaited)) continue;
      if (own.runsActions) return undefined;
      found.add(action);
      for (const variable of own.reads) variables.add(variable);
      for (const message of [...own.queried, ...received]) messages.add(message);
    }
  }
  return found;
}
