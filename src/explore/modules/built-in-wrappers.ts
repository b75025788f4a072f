/**
 * The wrappers that one instance puts around functions of Node, as graceful-fs does with `process.cwd`. Each copy of a module
 * would wrap the wrapper of the copy before, and that chain would keep all instances in memory. So the first wrapper stays,
 * since its module may wrap only once, and a repetition of it exists only in the steps of its instance.
 */
import { EventEmitter } from "node:events";
import fs from "node:fs";
import http from "node:http";
import https from "node:https";
import { Module } from "node:module";
import { cached } from "../../base/support/index.ts";
import { sourceOf } from "../../instrumentation/javascript/index.ts";
import { userRealm } from "../runtime/index.ts";

interface Place {
  readonly owner: object;
  readonly key: string;
  /** The text of each wrapper that has stayed, with the number of its instance. */
  readonly kept: Map<string, number>;
}

const placesByRealm = new WeakMap<object, readonly Place[]>();

/** The functions that packages commonly wrap. */
function placesIn(realm: typeof globalThis): readonly Place[] {
  const { process, console } = realm;
  const prototypes = [EventEmitter, Module, http.Server, http.ServerResponse].map(({ prototype }) => prototype);
  const functions = [process, console, fs, http, https, Module, ...prototypes].flatMap((owner) =>
    Object.entries(Object.getOwnPropertyDescriptors(owner)).flatMap(([key, { value }]) =>
      // The stream classes of `fs` are accessors, and the functions that a platform lacks are undefined.
      typeof value === "function" || owner === fs ? { owner, key } : [],
    ),
  );
  const others = [
    { owner: realm.Error, key: "prepareStackTrace" },
    ...[process.stdout, process.stderr].map((owner) => ({ owner, key: "write" })),
  ];
  return [...functions, ...others].map((place) => ({ ...place, kept: new Map() }));
}

type Descriptor = PropertyDescriptor | undefined;

const describe = ({ owner, key }: Place): Descriptor => Reflect.getOwnPropertyDescriptor(owner, key);
const functionOf = (descriptor: Descriptor): unknown => descriptor?.value ?? descriptor?.get;

let instanceCount = 0;

export class BuiltInWrappers {
  readonly #instance = ++instanceCount;
  readonly #places = cached(placesByRealm, userRealm(), () => placesIn(userRealm()));
  /** Between steps, the instance's wrappers. During a step, the functions that they hide. */
  readonly #swapped = new Map<Place, Descriptor>();
  #before: readonly Descriptor[] = [];

  enter(): void {
    this.#swap();
    this.#before = this.#places.map(describe);
  }

  leave(): void {
    for (const [at, before] of this.#before.entries()) {
      const place = this.#places[at]!;
      const now = functionOf(describe(place));
      if (now === functionOf(before) || typeof now !== "function" || this.#swapped.has(place)) continue;
      if (cached(place.kept, sourceOf(now), () => this.#instance) !== this.#instance) this.#swapped.set(place, before);
    }
    this.#swap();
  }

  #swap(): void {
    for (const [place, descriptor] of this.#swapped) {
      this.#swapped.set(place, describe(place));
      if (descriptor) Reflect.defineProperty(place.owner, place.key, descriptor);
      else Reflect.deleteProperty(place.owner, place.key);
    }
  }
}
