// The names of the model KeyValueStore (models/key-value-store.spec), for code. Written by `check types`: do not edit.
import type { Model, OneOrMany } from "lockstep";

export interface Replica<Key = unknown, Value = unknown> {
  readonly name: `r${number}`;
  readonly state: {
    readonly log: readonly {
      readonly id: { readonly session: Session["name"]; readonly sequence: number };
      readonly key: Key;
      readonly value: Value;
      readonly origin: Replica["name"];
      readonly time: number;
      readonly after: { readonly [key in Replica["name"]]?: number };
    }[];
    readonly waiting: {
      readonly [key in Session["name"]]?: {
        readonly id: { readonly session: Session["name"]; readonly sequence: number };
        readonly key: Key;
        readonly value: Value | null;
        readonly needs: { readonly [key in Replica["name"]]?: number };
      } | null;
    };
    readonly known: { readonly [key in Replica["name"]]?: { readonly [key in Replica["name"]]?: number } };
  };
  readonly disk: Pick<Replica<Key, Value>["state"], "log">;
  readonly inputs:
    | {
        readonly type: "Ask";
        readonly from: Session["name"];
        readonly request: {
          readonly id: { readonly session: Session["name"]; readonly sequence: number };
          readonly key: Key;
          readonly value: Value | null;
          readonly needs: { readonly [key in Replica["name"]]?: number };
        };
      }
    | {
        readonly type: "Update";
        readonly from: Replica["name"];
        readonly write: {
          readonly id: { readonly session: Session["name"]; readonly sequence: number };
          readonly key: Key;
          readonly value: Value;
          readonly origin: Replica["name"];
          readonly time: number;
          readonly after: { readonly [key in Replica["name"]]?: number };
        };
      }
    | {
        readonly type: "Have";
        readonly from: Replica["name"];
        readonly clock: { readonly [key in Replica["name"]]?: number };
      }
    | { readonly type: "accept" | "answer"; readonly from: string; readonly s: Session["name"] }
    | { readonly type: "gossip"; readonly from: string; readonly peer: Replica["name"] };
  readonly sends:
    | {
        readonly type: "Answer";
        readonly to: OneOrMany<Session["name"]>;
        readonly id: { readonly session: Session["name"]; readonly sequence: number };
        readonly write?: {
          readonly id: { readonly session: Session["name"]; readonly sequence: number };
          readonly key: Key;
          readonly value: Value;
          readonly origin: Replica["name"];
          readonly time: number;
          readonly after: { readonly [key in Replica["name"]]?: number };
        } | null;
        readonly clock: { readonly [key in Replica["name"]]?: number };
      }
    | {
        readonly type: "Update";
        readonly to: OneOrMany<Replica["name"]>;
        readonly write: {
          readonly id: { readonly session: Session["name"]; readonly sequence: number };
          readonly key: Key;
          readonly value: Value;
          readonly origin: Replica["name"];
          readonly time: number;
          readonly after: { readonly [key in Replica["name"]]?: number };
        };
      }
    | {
        readonly type: "Have";
        readonly to: OneOrMany<Replica["name"]>;
        readonly clock: { readonly [key in Replica["name"]]?: number };
      };
  readonly actions: "on Ask" | "accept" | "answer" | "on Update" | "gossip" | "on Have";
  readonly nodes: { readonly Replica: readonly Replica["name"][]; readonly Session: readonly Session["name"][] };
}

export interface Session<Key = unknown, Value = unknown> {
  readonly name: `s${number}`;
  readonly state: {
    readonly sequence: number;
    readonly request?: {
      readonly id: { readonly session: Session["name"]; readonly sequence: number };
      readonly key: Key;
      readonly value: Value | null;
      readonly needs: { readonly [key in Replica["name"]]?: number };
    } | null;
    readonly server?: Replica["name"] | null;
    readonly readVector: { readonly [key in Replica["name"]]?: number };
    readonly writeVector: { readonly [key in Replica["name"]]?: number };
  };
  readonly disk: Pick<Session<Key, Value>["state"], "sequence" | "request" | "server" | "readVector" | "writeVector">;
  readonly inputs:
    | {
        readonly type: "Answer";
        readonly from: Replica["name"];
        readonly id: { readonly session: Session["name"]; readonly sequence: number };
        readonly write: {
          readonly id: { readonly session: Session["name"]; readonly sequence: number };
          readonly key: Key;
          readonly value: Value;
          readonly origin: Replica["name"];
          readonly time: number;
          readonly after: { readonly [key in Replica["name"]]?: number };
        } | null;
        readonly clock: { readonly [key in Replica["name"]]?: number };
      }
    | { readonly type: "get"; readonly from: string; readonly key: Key; readonly replica: Replica["name"] }
    | {
        readonly type: "put";
        readonly from: string;
        readonly key: Key;
        readonly value: Value;
        readonly replica: Replica["name"];
      }
    | { readonly type: "retry"; readonly from: string; readonly replica: Replica["name"] };
  readonly sends: {
    readonly type: "Ask";
    readonly to: OneOrMany<Replica["name"]>;
    readonly request: {
      readonly id: { readonly session: Session["name"]; readonly sequence: number };
      readonly key: Key;
      readonly value: Value | null;
      readonly needs: { readonly [key in Replica["name"]]?: number };
    };
  };
  readonly actions: "get" | "put" | "retry" | "on Answer";
  readonly nodes: { readonly Replica: readonly Replica["name"][]; readonly Session: readonly Session["name"][] };
}

/** For `lockstep(KeyValueStore, { … })`, and as the `model` of a protocol. */
export const KeyValueStore: Model<{ Replica: Replica<never, never>; Session: Session<never, never> }> = {
  file: "models/key-value-store.spec",
};
