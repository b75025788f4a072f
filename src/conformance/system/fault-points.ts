/**
 * Chooses when things strike an owned server. A window between two file operations lasts microseconds, so a sampled delay
 * hardly ever hits it. Instead, the first call of an overlap is held at one of its operations while its partner runs, which
 * may be another call or a fault. And a restart is killed during its recovery, and then repeated.
 */
import type { Random } from "../simulation/index.ts";
import type { HandledAction } from "./binding.ts";
import type { Call, Partner } from "./calls.ts";
import type { Script } from "./driver.ts";
import type { Handlers } from "./handlers.ts";
import { drawDelay } from "./overlaps.ts";
import type { FilePoint, OwnedServer } from "./owned-server.ts";
import type { Positions } from "./positions.ts";

/** The shares of overlaps with a held operation, of restarts that are killed, and of those kills that wait for a write. */
const shares = { stall: 0.6, faultAtWrite: 0.85, killedRestart: 0.5, killAtWrite: 0.8 };
/** The share of the kills that aim at one more write than has been seen, which may come after the reply or after `listen`. */
const furtherWriteShare = 0.15;
/** A restart is killed up to this often, since a run has few restarts, and each kill tries one moment. */
const maxKills = 3;

export class FaultPoints {
  readonly #positions: Positions;
  readonly #handlers: Pick<Handlers, "durationOf" | "operationsOf">;
  readonly #server: OwnedServer | undefined;
  /** The write at which the latest kill has aimed: in each action, and in a start. */
  readonly #latestWrites = new Map<HandledAction | "start", number>();

  constructor(positions: Positions, handlers: Pick<Handlers, "durationOf" | "operationsOf">, server?: OwnedServer) {
    this.#positions = positions;
    this.#handlers = handlers;
    this.#server = server;
  }

  /** Makes the same calls as `script`, and adds points to some. */
  addTo(script: Script, random: Random): Script {
    if (!this.#server) return script;
    const positions = this.#positions;
    const withPoints = (call: Call): Call => this.#withPoints(call, random);
    return function* (start) {
      const moves = script(start);
      let position = start;
      for (let next = moves.next(); !next.done; next = moves.next(position)) {
        const call = withPoints(next.value.call);
        const move = call === next.value.call ? next.value : positions.move(position, call);
        position = yield "call" in move ? move : next.value;
      }
    };
  }

  /** Whether a call is a restart that Lockstep makes itself. */
  mayKill({ handled: { action } }: Call): boolean {
    return action.kind === "restart" && this.#server?.faults.has(action) === true;
  }

  /**
   * A repetition keeps each time that once failed, or draws a new one, since the system's speed varies too. With
   * `movesPoints`, it does the same for file operations, whose numbers change with the code.
   */
  varied(call: Call, random: Random, movesPoints: boolean): Call {
    const keeps = (moment: FilePoint | number): boolean =>
      (typeof moment === "object" && !movesPoints) || random.chance(1 / 3);
    const withKills = (one: Call): Call =>
      one.killedAt
        ? {
            ...one,
            killedAt: one.killedAt.map((at) => (keeps(at) ? at : this.#drawKill(typeof at === "object", random))),
          }
        : one;
    const partners = call.partners?.map((one, at, all): Partner => {
      const partner = { ...one, call: withKills(one.call) };
      if (one.delay === "after" || keeps(one.delay)) return partner;
      const previous = all[at - 1]?.call ?? call;
      if (typeof one.delay === "number")
        return { ...partner, delay: drawDelay(this.#handlers.durationOf(previous), random) };
      // The operations of an action are not counted until it is called alone.
      const nearby = { ...one.delay, number: random.between(1, 2 * one.delay.number + 2) };
      return { ...partner, delay: this.#drawPoint(previous, one.call, random) ?? nearby };
    });
    return partners ? { ...withKills(call), partners } : withKills(call);
  }

  #withPoints(call: Call, random: Random): Call {
    const withKills = (one: Call): Call => {
      if (!this.mayKill(one) || !random.chance(shares.killedRestart)) return one;
      const { writes } = this.#server!.startup;
      const share = writes === undefined ? 0 : writes > 0 ? shares.killAtWrite : furtherWriteShare;
      const draw = (): FilePoint | number => this.#drawKill(random.chance(share), random);
      return { ...one, killedAt: Array.from({ length: random.between(1, maxKills) }, draw) };
    };
    const partners = call.partners?.map((one, at): Partner => {
      const share = one.call.handled.action.kind === "action" ? shares.stall : shares.faultAtWrite;
      const point =
        at === 0 && one.delay !== "after" && random.chance(share) && this.#drawPoint(call, one.call, random);
      return { call: withKills(one.call), delay: point || one.delay };
    });
    return partners ? { ...withKills(call), partners } : withKills(call);
  }

  #drawPoint(first: Call, partner: Call, random: Random): FilePoint | undefined {
    const { all, writes } = this.#handlers.operationsOf(first.handled);
    if (all === 0) return undefined;
    return partner.handled.action.kind === "action"
      ? { kind: random.pick(["before", "after"] as const), number: random.between(1, all) }
      : this.#nextWrite(first.handled, writes, random);
  }

  /** Kills are slow and few, so they take the writes in turn. */
  #nextWrite(of: HandledAction | "start", writes: number, random: Random): FilePoint {
    if (writes === 0 || random.chance(furtherWriteShare)) return { kind: "write", number: writes + 1 };
    const number = ((this.#latestWrites.get(of) ?? random.between(1, writes)) % writes) + 1;
    this.#latestWrites.set(of, number);
    return { kind: "write", number };
  }

  /** A runtime loads before the server's own recovery does, so late times are preferred. */
  #drawKill(isAtWrite: boolean, random: Random): FilePoint | number {
    const { writes = 0, milliseconds } = this.#server!.startup;
    return isAtWrite ? this.#nextWrite("start", writes, random) : (1 - random.fraction() ** 2) * milliseconds;
  }
}
