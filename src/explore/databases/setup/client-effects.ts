/** What a database client may do, and the addresses that follow from the settings that it is given. */
import { urlsIn } from "./policy.ts";

export type ClientEffect =
  | { readonly address: string }
  | { readonly shellText: string }
  /** Something whose effect is not evident, such as "the option --cluster". */
  | { readonly unknown: string };

/** An `address` is complete, like the path of a socket. */
export type Setting = readonly [kind: "host" | "port" | "address", value: string];

export const urlSettings = (text: string): readonly Setting[] =>
  urlsIn(text).flatMap(({ address }): readonly Setting[] => [
    ["host", address.slice(0, address.lastIndexOf(":"))],
    ["port", address.slice(address.lastIndexOf(":") + 1)],
  ]);

/** The settings in a URL, or in a connection string of libpq such as `host=db port = '5432'`. */
export const connectionSettings = (text: string): readonly Setting[] => [
  ...urlSettings(text),
  ...Array.from(
    text.matchAll(/\b(?:(host)(?:addr)?|(port)|service)\s*=\s*(?:'([^']*)'|([^\s&]*))/g),
    ([whole, host, port, quoted, plain]): Setting =>
      host || port ? [host ? "host" : "port", quoted ?? plain!] : ["address", whole],
  ),
];

/** Every host with every port, so that it does not matter which of two settings a client prefers. */
export function addressesOf(settings: readonly Setting[], defaultHost = "", defaultPort = ""): readonly ClientEffect[] {
  const valuesOf = (wanted: Setting[0], ...defaults: string[]): readonly string[] => {
    const values = settings.flatMap(([kind, value]) => (kind === wanted ? [value] : []));
    return values.length > 0 ? values : defaults;
  };
  const ports = valuesOf("port", defaultPort);
  const pairs = valuesOf("host", defaultHost).flatMap((host) => ports.map((port) => `${host}:${port}`));
  return [...valuesOf("address"), ...pairs].map((address) => ({ address }));
}
