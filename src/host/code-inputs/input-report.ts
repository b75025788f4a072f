/**
 * A worker reports what the code has read with each result, and the client compares that with its own machine. A salt
 * would not keep a short value from being guessed, so the digests are HMACs under a key that the two agree on by ECDH.
 */
import { createECDH, createHmac } from "node:crypto";
import { existsSync } from "node:fs";
import { basename, dirname, isAbsolute, relative, resolve, sep } from "node:path";
import * as z from "zod/v4";
import { shortPath } from "../../instrumentation/interception/index.ts";
import { passwordVariables } from "../../queue/address.ts";
import { digestOf, type FileInput, fileInputKinds, keyOfInput, type RecordedFile } from "./file-inputs.ts";
import type { InputRecorder } from "./input-recorder.ts";

export const inputReportSchema = z.object({
  publicKey: z.string(),
  /** The real path of the folder with the worker's defining file. */
  folder: z.string(),
  /** Present if the code has asked for it. */
  workingFolder: z.string().optional(),
  variables: z.array(z.object({ name: z.string(), digest: z.string() })),
  /** The names of all variables, if the code has listed them. */
  names: z.array(z.string()).optional(),
  files: z.array(
    z.object({
      kind: z.enum(fileInputKinds),
      path: z.string(),
      request: z.string().optional(),
      digest: z.string(),
      isLazy: z.boolean(),
    }),
  ),
  assumed: z.array(z.string()),
});
export type InputReport = z.infer<typeof inputReportSchema>;

type Seal = (name: string, value: string | undefined) => string;

const contains = (folder: string, path: string): boolean => relative(folder, path).split(sep)[0] !== "..";

/** One side of the comparison. */
export class InputExchange {
  readonly #keys = createECDH("prime256v1");
  readonly publicKey: string = this.#keys.generateKeys("base64");
  readonly #recorder: InputRecorder;
  readonly #folder: string;
  readonly #variablesAtLoad: readonly string[];
  readonly #digests = new Map<string, string>();

  /** `entry` is the real path of the file that defines the protocol. */
  constructor(recorder: InputRecorder, entry: string) {
    this.#recorder = recorder;
    this.#folder = dirname(entry);
    this.#variablesAtLoad = [...recorder.variables];
  }

  /** The worker's report. It covers only what the code has read here, so a client cannot ask about other variables. */
  reportTo(clientKey: string): InputReport {
    const { variables, environment, files, assumed, listsVariables, usesWorkingFolder } = this.#recorder;
    const seal = this.#sealWith(clientKey);
    return {
      publicKey: this.publicKey,
      folder: this.#folder,
      workingFolder: usesWorkingFolder ? process.cwd() : undefined,
      variables: [...variables].map((name) => ({ name, digest: seal(name, environment.get(name)) })),
      names: listsVariables ? [...environment.keys()] : undefined,
      files: [...files.values()].map((file) => ({ ...file, digest: seal(basename(file.path), file.digest) })),
      assumed: [...assumed],
    };
  }

  /** Names the inputs in which a worker differs from this machine. */
  differencesFrom(report: InputReport): readonly string[] {
    const seal = this.#sealWith(report.publicKey);
    const variables = this.#differentVariables(report, seal).map((name) => `the environment variable \`${name}\``);
    const files = this.#differentFiles(report, seal).map(({ path, request }) =>
      request === undefined ? `\`${shortPath(path)}\`` : `the module \`${request}\``,
    );
    return [...new Set([...variables, ...files])];
  }

  /** The path here that corresponds to a path in the worker's checkout. */
  localPath(path: string, report: InputReport): string {
    return resolve(this.#folder, relative(report.folder, path));
  }

  #sealWith(otherKey: string): Seal {
    const secret = this.#keys.computeSecret(otherKey, "base64");
    return (...parts) => createHmac("sha256", secret).update(JSON.stringify(parts)).digest("base64");
  }

  #differentVariables({ variables, names }: InputReport, seal: Seal): readonly string[] {
    const { environment } = this.#recorder;
    const changed = variables.filter(({ name, digest }) => digest !== seal(name, environment.get(name)));
    const unread = this.#variablesAtLoad.filter(
      (name) => environment.has(name) && !variables.some((one) => one.name === name),
    );
    const unlisted = names
      ? [...names, ...environment.keys()].filter((name) => names.includes(name) !== environment.has(name))
      : [];
    // A worker hides the password from the code.
    const oneSided = [...unread, ...unlisted].filter((name) => !passwordVariables.some((one) => one === name));
    return [...changed.map(({ name }) => name), ...oneSided];
  }

  #differentFiles(report: InputReport, seal: Seal): readonly FileInput[] {
    const own = this.#recorder.files;
    const sealed = (file: RecordedFile) => seal(basename(file.path), file.digest);
    const loadedHere = new Set([...own.values()].map(sealed));
    const loadedThere = new Set(report.files.map(({ digest }) => digest));
    const compared = new Set<string>();
    const different = report.files.flatMap((file) => {
      const places = this.#placesOf(file.path, report).map((path) => ({ ...file, path }));
      // Both sides have loaded the protocol, so the places where they looked are known, and need not correspond.
      const visited = file.isLazy ? [] : places.filter((place) => own.has(keyOfInput(place)));
      for (const place of visited) compared.add(keyOfInput(place));
      const isElsewhere = !file.isLazy && visited.length === 0;
      if (isElsewhere && loadedHere.has(file.digest)) return [];
      if (isElsewhere && file.kind === "module") return places;
      return (visited.length > 0 ? visited : places).filter(
        (place) => seal(basename(file.path), this.#digestOf(place)) !== file.digest,
      );
    });
    return [
      ...different,
      ...[...own.values()].filter((file) => !compared.has(keyOfInput(file)) && !loadedThere.has(sealed(file))),
    ];
  }

  /** Where the code would look here for a path on the worker. If that is ambiguous, every place must match. */
  #placesOf(path: string, report: InputReport): readonly string[] {
    if (!isAbsolute(path)) return [path];
    const { folder, workingFolder } = report;
    const moved = this.localPath(path, report);
    let ancestor = folder;
    while (!contains(ancestor, path)) ancestor = dirname(ancestor);
    // Outside both checkouts, it may be a fixed path such as /etc/app.json.
    const mayBeFixed = ancestor !== folder && contains(ancestor, this.#folder);
    const places = mayBeFixed ? [path, ...(existsSync(moved) ? [moved] : [])] : [moved];
    const mayBeRelative = workingFolder !== undefined && (!mayBeFixed || contains(workingFolder, path));
    return mayBeRelative ? [...places, resolve(relative(workingFolder, path))] : places;
  }

  #digestOf(input: FileInput): string {
    const key = keyOfInput(input);
    const digest = this.#recorder.files.get(key)?.digest ?? this.#digests.get(key) ?? digestOf(input);
    this.#digests.set(key, digest);
    return digest;
  }
}
