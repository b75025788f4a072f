/** Applies faults to the nodes and the network of a simulated run, as far as the model allows them. */
import type { EnabledFaults } from "./enabled-faults.ts";
import type { EventLog } from "./event-log.ts";
import type { FaultInjector } from "./planned-faults.ts";
import type { SimulatedNetwork } from "./simulated-network.ts";
import type { NodeEnvironment, SimulatedNode } from "./simulated-node.ts";

/** The parts of a run that faults act on. */
interface FaultTarget extends Pick<FaultInjector, "driver" | "isFaultPhase"> {
  readonly environment: NodeEnvironment;
  readonly nodes: readonly SimulatedNode[];
  readonly nodesByName: ReadonlyMap<string, SimulatedNode>;
  readonly network: SimulatedNetwork;
  readonly eventLog: EventLog;
  readonly enabledFaults: EnabledFaults;
  /** Receives the time from each node's crash to its restart. */
  readonly downFor: Map<string, number>;
  nodeOf(name: string): SimulatedNode;
  isByzantine(name: string): boolean;
}

export function createFaultInjector(run: FaultTarget): FaultInjector {
  const { environment, nodes, nodesByName, network, eventLog, downFor, nodeOf, isByzantine } = run;
  /** A node that is scheduled to crash in its next step counts as down. */
  const mayCrash = (name: string): boolean => {
    const { crash, atOnce } = run.enabledFaults;
    const down = nodes.filter((node) => node.condition === "down" || node.crashAfter !== undefined);
    return crash.has(name) && !isByzantine(name) && down.length < atOnce;
  };
  const setPaused = (node: SimulatedNode, fault: "pause" | "resume") => {
    node.isPaused = fault === "pause";
    node.traceFault(fault);
    eventLog.record(environment.now(), node.name, { kind: "fault", fault });
  };
  return {
    names: nodes.map(({ name }) => name),
    driver: run.driver,
    isFaultPhase: run.isFaultPhase,
    mustWait: (kind, names) =>
      kind !== "pause" &&
      nodes.some(({ name, heldMessages }) =>
        heldMessages.some(({ message: { type, from }, isLogged }) =>
          kind === "crash"
            ? names.includes(name) && !environment.mayLoseHeld(type, !isLogged)
            : nodesByName.has(from) && [name, nodeOf(from).name].some((end) => names.includes(end)),
        ),
      ),
    crash: (name, duration) => {
      const node = nodeOf(name);
      if (node.condition === "down" || !mayCrash(name)) return;
      downFor.set(name, duration);
      for (const held of node.heldMessages) if (!held.isLogged) environment.lost(held);
      node.crash();
      node.traceFault("crash");
      environment.crashed(node);
    },
    crashMidStep: (name, after, duration) => {
      if (!mayCrash(name)) return;
      downFor.set(name, duration);
      nodeOf(name).crashAfter = after;
    },
    pause: (name) => {
      if (nodeOf(name).condition === "up" && !isByzantine(name)) setPaused(nodeOf(name), "pause");
    },
    resume: (name) => {
      if (nodeOf(name).isPaused) setPaused(nodeOf(name), "resume");
    },
    partition: (names, otherNames) => {
      const processesOf = (name: string): readonly string[] => nodeOf(name).processes;
      const [side, other] = [names.flatMap(processesOf), otherNames?.flatMap(processesOf)];
      network.partition(side, other);
      environment.log?.fault({ fault: "partition", side, ...(other && { other }) });
    },
    disconnect: (one, other) => {
      const ends = [one, other].map((name) => nodesByName.get(name));
      if (ends[0] !== ends[1] && ends.every((node) => node && !isByzantine(node.name))) network.reset(one, other);
    },
    heal: () => {
      network.partition([]);
      environment.log?.fault({ fault: "heal" });
    },
  };
}
