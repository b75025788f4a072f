/** A node's outgoing connections to the other nodes, and which of them the user has cut. */

import type { TypedData } from "../../protocol/runtime/index.ts";
import type { Identity } from "../disk/node-log.ts";
import type { Address } from "../network/addresses.ts";
import { maxWaiting, type OnOversized } from "../network/channel.ts";
import { Link } from "../network/link.ts";
import { ConnectionResets, isResetFrame } from "./connection-resets.ts";
import type { System, SystemNode } from "./system.ts";

export interface PeerLinkSettings {
  readonly system: System;
  readonly own: SystemNode;
  readonly identity: Identity;
  /** The shared key that peers and clients need in order to connect. */
  readonly key: Uint8Array;
  readonly addresses: ReadonlyMap<string, Address>;
  /** In bytes. */
  readonly maxMessageSize: number;
  /** The peers from which the node is cut when it starts. */
  readonly cut?: readonly string[] | undefined;
  /** Receives status lines for the user. */
  printLine(line: string): void;
}

export interface PeerEvents {
  /** A peer has accepted a connection, and may have reported the size of its data. */
  reached(peer: string, size: number | undefined): void;
  lost(peer: string): void;
  /** Delivers the model's notice of a connection reset. */
  notice(input: TypedData): void;
}

/** The frames that wait for a connection to one peer. */
interface Outbox {
  readonly frames: { readonly frame: unknown; readonly onOversized: OnOversized }[];
  /** In bytes. */
  size: number;
}

export class PeerLinks {
  readonly #settings: PeerLinkSettings;
  readonly #events: PeerEvents;
  /** By peer, for the connections to which the model's `fault disconnect` applies. */
  readonly #resets = new Map<string, ConnectionResets>();
  readonly #links = new Map<string, Link>();
  readonly #outboxes = new Map<string, Outbox>();
  readonly #cut: Set<string>;

  constructor(settings: PeerLinkSettings, events: PeerEvents) {
    this.#settings = settings;
    this.#events = events;
    this.#cut = new Set(settings.cut);
  }

  get cutPeers(): readonly string[] {
    return this.#settings.identity.nodes.filter((node) => this.isCut(node));
  }

  get connectedPeers(): readonly string[] {
    return [...this.#links].filter(([, link]) => link.isUp).map(([peer]) => peer);
  }

  isCut = (peer: string): boolean => this.#cut.has(peer);

  open(hasRestarted: boolean): void {
    const { system, own } = this.#settings;
    for (const { me } of system.nodes.filter((node) => node !== own)) {
      const notices = system.resetNotices(own.me, me);
      const notify = () => {
        for (const input of notices ?? []) this.#events.notice(input);
      };
      if (notices) this.#resets.set(me.name, new ConnectionResets(hasRestarted, notify));
      if (!this.isCut(me.name)) this.#connect(me.name);
    }
  }

  reportsResets = (peer: string): boolean => this.#resets.has(peer);

  /** Returns whether a frame from a peer announces a reset, after notifying the code of it. */
  handleReset(peer: string, frame: unknown): boolean {
    const resets = isResetFrame(frame) ? this.#resets.get(peer) : undefined;
    resets?.notify();
    return resets !== undefined;
  }

  /**
   * Returns whether the link cannot take a message now. If so, the message counts as lost. `isReliable` says that the
   * model cannot lose it.
   */
  dropsMessage(peer: string, isReliable: boolean): boolean {
    const link = this.#links.get(peer);
    if (link && (!link.isBlocked || this.#holdsMessage(peer, isReliable))) return false;
    this.#resets.get(peer)?.dropped(link);
    return true;
  }

  /**
   * Returns a function that sends the frame. With `fault disconnect`, it does nothing if the connection has closed in the
   * meantime, because a message must not arrive after the notice of a later reset.
   */
  prepareSend(peer: string, frame: unknown, isReliable: boolean, onOversized: OnOversized): () => void {
    const resets = this.#resets.get(peer);
    const closings = resets?.closings;
    return () => {
      if (resets?.closings === closings) this.#send(peer, frame, isReliable, onOversized);
    };
  }

  #send(peer: string, frame: unknown, isReliable: boolean, onOversized: OnOversized): void {
    const link = this.#links.get(peer);
    if (this.#holdsMessage(peer, isReliable)) {
      const outbox: Outbox = this.#outboxes.get(peer) ?? { frames: [], size: 0 };
      this.#outboxes.set(peer, outbox);
      if (outbox.size === 0) link?.reconnectNow();
      outbox.frames.push({ frame, onOversized });
      outbox.size += Buffer.byteLength(JSON.stringify(frame));
    } else if (!link?.send(frame, onOversized)) this.#resets.get(peer)?.dropped(link);
  }

  /** Whether a message waits for the connection. With `fault disconnect`, it is lost instead, and both nodes are told. */
  #holdsMessage(peer: string, isReliable: boolean): boolean {
    if (!isReliable || this.#resets.has(peer) || this.#links.get(peer)?.isUp !== false) return false;
    // Half of what the link buffers, so that it takes them all, and what follows them.
    return (this.#outboxes.get(peer)?.size ?? 0) < maxWaiting / 2;
  }

  /** Closes the connection to a peer, and makes no new one until `heal`. */
  cut(peer: string): void {
    const link = this.#links.get(peer);
    this.#cut.add(peer);
    this.#links.delete(peer);
    this.#outboxes.delete(peer);
    const wasUp = link?.isUp;
    link?.close();
    if (wasUp) this.#reportLoss(peer);
  }

  /** Connects to a peer again, without waiting for the next retry. */
  heal(peer: string): void {
    this.#cut.delete(peer);
    const link = this.#links.get(peer);
    if (link) link.reconnectNow();
    else this.#connect(peer);
  }

  close(): void {
    for (const link of this.#links.values()) link.close();
  }

  #connect(peer: string): void {
    const { identity, key, addresses, maxMessageSize, printLine } = this.#settings;
    const { protocol, nodes, node } = identity;
    const address = addresses.get(peer);
    if (!address) return;
    const events = {
      up: (size: number | undefined) => {
        this.#events.reached(peer, size);
        printLine(`is connected to ${peer}`);
        const link = this.#links.get(peer)!;
        for (const { frame, onOversized } of this.#outboxes.get(peer)?.frames ?? []) link.send(frame, onOversized);
        this.#outboxes.delete(peer);
        this.#resets.get(peer)?.opened(link);
      },
      down: () => this.#reportLoss(peer),
      refused: (reason: string) => printLine(`was rejected by ${peer}: ${reason}`),
    };
    this.#links.set(peer, new Link(address, key, { protocol, nodes, from: node, to: peer }, events, maxMessageSize));
  }

  #reportLoss(peer: string): void {
    this.#settings.printLine(`has lost its connection to ${peer}`);
    this.#resets.get(peer)?.closed();
    this.#events.lost(peer);
  }
}
