// The names of the model LeaseLock (models/lease-lock.spec), for code. Written by `check types`: do not edit.
import type { Model, OneOrMany } from "lockstep";

export interface Service {
  readonly name: "service";
  readonly state: {
    readonly holder?: { readonly client: Client["name"]; readonly request: number } | null;
    readonly token: number;
  };
  readonly disk: Pick<Service["state"], "holder" | "token">;
  readonly inputs:
    | { readonly type: "Acquire"; readonly from: Client["name"]; readonly request: number }
    | { readonly type: "Renew"; readonly from: Client["name"]; readonly request: number; readonly token: number }
    | { readonly type: "Release"; readonly from: Client["name"]; readonly token: number }
    | { readonly type: "expire" | "lease"; readonly from: string };
  readonly sends: {
    readonly type: "Grant";
    readonly to: OneOrMany<Client["name"]>;
    readonly request: number;
    readonly token: number;
  };
  readonly actions: "on Acquire" | "on Renew" | "on Release" | "expire";
  readonly nodes: {
    readonly Service: readonly [Service["name"]];
    readonly Client: readonly Client["name"][];
    readonly Storage: readonly [Storage["name"]];
  };
}

export interface Client {
  readonly name: `c${number}`;
  readonly state: {
    readonly asked: number;
    readonly isAsking: boolean;
    readonly token: number;
    readonly spare: "First" | "Second";
  };
  readonly disk: Pick<Client["state"], "asked">;
  readonly inputs:
    | { readonly type: "Grant"; readonly from: Service["name"]; readonly request: number; readonly token: number }
    | { readonly type: "ask" | "access" | "lapse" | "release" | "first" | "second"; readonly from: string };
  readonly sends:
    | { readonly type: "Acquire"; readonly to: OneOrMany<Service["name"]>; readonly request: number }
    | {
        readonly type: "Renew";
        readonly to: OneOrMany<Service["name"]>;
        readonly request: number;
        readonly token: number;
      }
    | { readonly type: "Release"; readonly to: OneOrMany<Service["name"]>; readonly token: number }
    | { readonly type: "Access"; readonly to: OneOrMany<Storage["name"]>; readonly token: number };
  readonly actions: "ask" | "on Grant" | "access" | "lapse" | "release";
  readonly nodes: {
    readonly Service: readonly [Service["name"]];
    readonly Client: readonly Client["name"][];
    readonly Storage: readonly [Storage["name"]];
  };
}

export interface Storage {
  readonly name: "storage";
  readonly state: {
    readonly highest: number;
  };
  readonly disk: Pick<Storage["state"], "highest">;
  readonly inputs: { readonly type: "Access"; readonly from: Client["name"]; readonly token: number };
  readonly sends: never;
  readonly actions: "on Access";
  readonly nodes: {
    readonly Service: readonly [Service["name"]];
    readonly Client: readonly Client["name"][];
    readonly Storage: readonly [Storage["name"]];
  };
}

/** For `lockstep(LeaseLock, { … })`, and as the `model` of a protocol. */
export const LeaseLock: Model<{ Service: Service; Client: Client; Storage: Storage }> = {
  file: "models/lease-lock.spec",
};
