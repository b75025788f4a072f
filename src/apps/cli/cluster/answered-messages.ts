/**
 * Decides from the model whether a client's message gets an answer: `Request` does, `Release` does not. The answer need not come
 * from the message's handler, so this is a small search. It finds the first delivery of the message, and asks whether nodes can
 * send that client a message after the delivery which they could not send without it.
 */
import { createMachine, type Machine, type State, type Step } from "../../../checker/interpreter/index.ts";
import { type Action, blocksOf, type Model, type Stmt } from "../../../language/ir/index.ts";

/**
 * The state limit of each search. If no delivery is found within it, a message needs an answer if its handler contains
 * a reply.
 */
const maxStates = 2000;
const normalKinds: readonly Action["kind"][] = ["action", "step", "handler", "round", "tick"];

/** `clients` lists the processes of the model that have no implementation. */
export function isAnsweredInModel(model: Model, clients: readonly string[], type: string): boolean {
  // Forged messages do not count, and there may be too many to enumerate.
  const machine = createMachine({ ...model, attacker: undefined });
  const actions = model.actions.filter(({ kind }) => normalKinds.includes(kind));
  const stepsOf = (state: State) => machine.expand(state, actions).steps.filter(({ label }) => !label.forged);
  const isClient = (name: string | undefined) => name !== undefined && clients.includes(name);
  const received = ({ label }: Step) => label.handshake?.envelope ?? label.envelope;

  const delivery = findStep(machine, machine.initialStates().states, stepsOf, (step) => {
    const envelope = received(step);
    return envelope?.message.name === type && isClient(envelope.from);
  });
  if (!delivery)
    return actions.some((action) => action.receives?.message.name === type && hasReply(action, action.body));
  const client = received(delivery.step)?.from;
  const isAnswer = (step: Step) =>
    step.label.handshake?.envelope.to === client || step.sent.some(({ envelope }) => envelope.to === client);
  const nodeSteps = (state: State) =>
    stepsOf(state).filter((step) => !isClient(step.label.self) && !isClient(received(step)?.from));
  const canAnswer = (state: State) => findStep(machine, [state], nodeSteps, isAnswer) !== undefined;
  return isAnswer(delivery.step) || (canAnswer(delivery.step.target) && !canAnswer(delivery.source));
}

function hasReply(handler: Action, body: readonly Stmt[]): boolean {
  return body.some((statement) =>
    statement.kind === "send"
      ? statement.to.kind === "local" && statement.to.local.id === handler.receives?.sender.id
      : blocksOf(statement).some((block) => hasReply(handler, block)),
  );
}

/** Breadth-first search for a step that satisfies `isWanted`. */
function findStep(
  machine: Machine,
  initial: readonly State[],
  stepsOf: (state: State) => readonly Step[],
  isWanted: (step: Step) => boolean,
): { readonly source: State; readonly step: Step } | undefined {
  const states = new Map(initial.slice(0, maxStates / 10).map((state) => [machine.key(state), state]));
  for (const source of states.values())
    for (const step of stepsOf(source)) {
      if (isWanted(step)) return { source, step };
      if (states.size < maxStates) states.set(machine.key(step.target), step.target);
    }
  return undefined;
}
