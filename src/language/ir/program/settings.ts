/** Resolves the settings from a configuration and the command line: parameter values, fault budgets and capacities. */
import { closest, didYouMean, type Span } from "../../../base/source/index.ts";
import type { Declaration, Expression, Setting } from "../../syntax/tree.ts";
import { networksIn } from "./networks.ts";
import type { Reporter } from "./reporter.ts";

/** The faults, and the settings that apply to each. */
export const settingsOfFaults = {
  crash: ["of", "atOnce", "total", "who", "restart", "dropsReplies"],
  restart: ["of", "total", "who", "dropsReplies"],
  loss: ["of", "total"],
  duplication: ["of", "total"],
  disconnect: ["of", "total"],
  partition: ["of", "atOnce", "total", "partial"],
  pause: ["of", "atOnce", "total", "who"],
  drift: ["of", "atOnce", "total", "who"],
  byzantine: ["of", "atOnce", "total", "who", "forges"],
  attacker: ["of", "secrets", "hashes", "knows", "memory", "active", "total"],
} as const;
export type FaultKind = keyof typeof settingsOfFaults;
export type FaultSetting = (typeof settingsOfFaults)[FaultKind][number];

export const faultKinds = Object.keys(settingsOfFaults) as readonly FaultKind[];

export const hasSetting = (kind: FaultKind, name: FaultSetting): boolean =>
  settingsOfFaults[kind].some((one) => one === name);

export interface FaultSettings {
  readonly span: Span;
  /** In the order in which they were last set. */
  readonly values: Map<FaultSetting, Expression>;
  /** The values in the `fault` declaration, before any check or flag. */
  readonly declared: ReadonlyMap<FaultSetting, Expression>;
}

export interface Settings {
  /** In the order in which they were last set. */
  readonly parameters: Map<string, Expression>;
  /** The settings of each fault that is declared or set, in the order of `faultKinds`. */
  readonly faults: ReadonlyMap<FaultKind, FaultSettings>;
  /** The capacities that replace the declared ones, by the id of the network. */
  readonly capacities?: ReadonlyMap<number, Expression>;
}

export const isFaultKind = (name: string): name is FaultKind => (faultKinds as readonly string[]).includes(name);

/** Whether the fault makes a process lose its volatile state. */
export const isCrash = (kind: FaultKind): kind is "crash" | "restart" => kind === "crash" || kind === "restart";

/** `N`, `crash.total`. */
export const settingName = ({ target }: Setting): string =>
  target.kind === "path" ? target.names.map(({ text }) => text).join(".") : "";

/** The parameters and faults that a model declares or imports, which settings may override. */
export interface Adjustable {
  readonly parameterNames: ReadonlySet<string>;
  /** The setting for the capacity of each network. */
  readonly capacityNames: readonly string[];
  readonly faults: ReadonlyMap<FaultKind, FaultSettings>;
}

export function adjustable(
  reporter: Reporter,
  declarations: readonly Declaration[],
  parameterNames: ReadonlySet<string>,
): Adjustable {
  const faults = new Map<FaultKind, FaultSettings>();
  for (const node of declarations) {
    if (node.kind !== "fault") continue;
    const kind = node.fault.text;
    if (!isFaultKind(kind)) {
      const near = closest(kind, faultKinds);
      reporter.report("unknown-fault", node.fault.span, `unknown fault \`${kind}\``, {
        expected: faultKinds.join(", "),
        ...didYouMean(near, node.fault.span),
      });
      continue;
    }
    if (faults.has(kind)) reporter.report("duplicate-name", node.span, `\`fault ${kind}\` is declared twice`);
    const values = new Map<FaultSetting, Expression>();
    faults.set(kind, { span: node.span, values, declared: values });
    for (const setting of node.settings ?? []) setFault(reporter, values, kind, setting);
  }
  return {
    parameterNames,
    capacityNames: networksIn(declarations).map(({ capacitySetting }) => capacitySetting),
    faults,
  };
}

/** Applies `settings` over the declared defaults. Later settings take precedence, and unknown names are reported. */
export function applySettings(
  reporter: Reporter,
  { parameterNames, capacityNames, faults: declared }: Adjustable,
  settings: readonly Setting[],
): Settings {
  const parameters = new Map<string, Expression>();
  const capacities = new Map<number, Expression>();
  const faults = new Map([...declared].map(([kind, fault]) => [kind, { ...fault, values: new Map(fault.values) }]));
  for (const setting of settings) {
    const path = setting.target.kind === "path" ? setting.target.names.map((name) => name.text) : [];
    const [first, second] = path;
    const name = path.join(".");
    if (first !== undefined && path.length === 2 && isFaultKind(first)) {
      const known: FaultSettings = faults.get(first) ?? { span: setting.span, values: new Map(), declared: new Map() };
      faults.set(first, known);
      setFault(reporter, known.values, first, setting, second);
    } else if (parameterNames.has(name)) {
      parameters.delete(name);
      parameters.set(name, setting.value);
    } else if (capacityNames.includes(name)) {
      capacities.set(capacityNames.indexOf(name), setting.value);
    } else if (/^network\d*$/.test(path.at(-2) ?? "")) {
      reporter.report("unknown-parameter", setting.span, `unknown setting \`${name}\``, {
        expected: capacityNames.join(", ") || "a parameter or a fault setting (the model has no network)",
      });
    } else {
      // In a two-part name such as `crsh.total`, the first part must be a fault, a theory or a component.
      const known = [...parameterNames];
      const isForFault = path.length === 2 && !known.some((one) => one.startsWith(`${first}.`));
      const kind = isForFault ? closest(first ?? "", faultKinds) : undefined;
      const near = isForFault ? kind && `${kind}.${second}` : closest(name, [...parameterNames, ...faultKinds]);
      reporter.report(
        "unknown-parameter",
        setting.span,
        `unknown ${isForFault ? "fault" : "parameter"} \`${isForFault ? first : name}\``,
        {
          expected: isForFault
            ? faultKinds.join(", ")
            : parameterNames.size > 0
              ? known.join(", ")
              : "a fault setting such as crash.total (the model has no parameters)",
          ...didYouMean(near, setting.span, name),
        },
      );
    }
  }
  return {
    parameters,
    capacities,
    faults: new Map(
      faultKinds.flatMap((kind) => (faults.has(kind) ? [[kind, faults.get(kind)] as const] : [])),
    ) as ReadonlyMap<FaultKind, FaultSettings>,
  };
}

function setFault(
  reporter: Reporter,
  values: Map<FaultSetting, Expression>,
  kind: FaultKind,
  setting: Setting,
  given?: string,
): void {
  const name =
    given ??
    (setting.target.kind === "path" && setting.target.names.length === 1 ? (setting.target.names[0]?.text ?? "") : "");
  const allowed: readonly FaultSetting[] = settingsOfFaults[kind];
  const known = allowed.find((one) => one === name);
  if (known) {
    values.delete(known);
    values.set(known, setting.value);
    return;
  }
  const near = closest(name, allowed);
  reporter.report("unknown-parameter", setting.span, `\`fault ${kind}\` has no setting \`${name}\``, {
    expected: allowed.join(", "),
    ...didYouMean(near, setting.span, name),
  });
}
