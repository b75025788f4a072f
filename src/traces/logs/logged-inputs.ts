/** Tells what the inputs in a log of steps request, and which of their names and fields have no effect. */
import { actionNamedBy } from "../../base/log/index.ts";
import { closest } from "../../base/source/index.ts";
import { cached } from "../../base/support/index.ts";
import type { Action, Model } from "../../language/ir/index.ts";
import {
  hasDataParameter,
  initiatorOf,
  missingArgumentOf,
  requestFieldsOf,
  type Sequences,
  type StepInput,
} from "../matching/index.ts";
import type { ParsedEvent } from "./event-parser.ts";
import type { Survey } from "./log/survey.ts";
import { actionNamesOf, type Mapping } from "./model/mapping.ts";
import { compatibleParameters } from "./requested-action.ts";
import type { ValueReader } from "./values.ts";

interface NodeInputs {
  readonly actionNames: readonly string[];
  /** For each type of input, the action that it is named after. */
  readonly named: ReadonlyMap<string, Action | undefined>;
  /** The actions of the header's `requests`, if it has any for the node. */
  readonly listed: readonly string[] | undefined;
  /** The actions that the node's events request. */
  readonly served: readonly string[];
  /** Whether some action may be reserved for clients, so that timers and messages must not take it. */
  readonly hasRequests: boolean;
}

export class LoggedInputs {
  /** The declared sequences, including the mapping's `events` that stand for several actions. */
  readonly sequences: Sequences;
  readonly #survey: Survey;
  readonly #model: Model;
  readonly #mapping: Mapping;
  readonly #nodes = new Map<string, NodeInputs>();

  constructor(survey: Survey, model: Model, mapping: Mapping) {
    this.#survey = survey;
    this.#model = model;
    this.#mapping = mapping;
    const mapped = Object.keys(mapping.events ?? {}).map((type) => [`${type}:`, ...actionNamesOf(mapping, type)]);
    this.sequences = [
      ...(survey.header.sequences ?? []),
      ...(mapping.sequences ?? []),
      ...mapped.filter(({ length }) => length > 2),
    ];
  }

  /** Returns what the log tells about the input of an event, if that restricts its match. */
  inputOf(
    { input, args, received, held, sequence }: ParsedEvent,
    node: string,
    values: ValueReader,
  ): StepInput | undefined {
    const { requests, logged } = this.#survey.header;
    const { named, listed, served, hasRequests } = this.#inputsOf(node);
    const type = received?.message ?? input;
    const asked = input === undefined ? undefined : named.get(input);
    if (type === undefined || (!asked && (!hasRequests || held))) return undefined;
    // An adapter's input, such as the end of a disk call, may continue any earlier request.
    if (type.startsWith("#")) return undefined;
    const argumentsOf = (action: Action) => {
      const fields = requestFieldsOf(args, action);
      const row = compatibleParameters(values, action, fields);
      const invalid = action.parameters.find(({ local }) => fields[local.name] !== undefined && !row.has(local.name));
      return invalid && action.name === asked?.name ? invalid.local.name : row;
    };
    const first = sequence[0]?.length === 1 ? sequence[0][0] : undefined;
    const isRequest = !received && (asked !== undefined || requests?.[node]?.includes(type));
    const request = isRequest ? { action: (asked ?? first)?.name, isGuessed: !asked, argumentsOf } : undefined;
    // Simulation and clusters, whose logs lack `logged.args`, list every request, so their other inputs are timers.
    const isIncomplete = logged.args && served.some((name) => !listed?.includes(name));
    return {
      type,
      request,
      initiatorOf: ({ label: { action } }) => {
        const known = isIncomplete && !listed?.includes(action.name) ? undefined : listed;
        return initiatorOf(action, request, known, () => hasDataParameter(action) && served.includes(action.name));
      },
    };
  }

  /** Describes the misspelt requests of the header, and the arguments that are not compared. */
  *problems(): Generator<string> {
    const { requests, logged } = this.#survey.header;
    for (const [node, { inputs }] of this.#survey.nodes) {
      const { actionNames, named, listed } = this.#inputsOf(node);
      const unlisted = actionNames.filter((name) => !listed?.includes(name));
      for (const type of requests?.[node] ?? []) {
        const near = logged.args && !named.get(type) && !inputs.has(type) && closest(type, unlisted);
        if (near)
          yield `\`${type}\` in the header's \`requests\` is neither an action nor an input; did you mean \`${near}\`?`;
      }
      for (const [type, args] of inputs) {
        const action = named.get(type);
        const missing = action && missingArgumentOf([args], action, [node]);
        if (missing && (logged.args || closest(missing.parameter, missing.fields)))
          yield `the \`args\` of \`${type}\` have \`${missing.fields.join("`, `")}\` but no \`${missing.parameter}\`, so any value matches; log it under that name`;
      }
    }
  }

  #inputsOf(node: string): NodeInputs {
    return cached(this.#nodes, node, () => {
      const self = this.#mapping.nodes?.[node] ?? node;
      const owner = this.#model.processes.find(({ members }) => members.includes(self));
      const actions = this.#model.actions.filter(({ kind, process }) => kind === "action" && process === owner);
      const actionNames = actions.map(({ name }) => name);
      const requests = this.#survey.header.requests?.[node];
      const logged = [...(this.#survey.nodes.get(node)?.inputs.keys() ?? [])];
      const actionOf = (type: string) => {
        const [mapped = type] = actionNamesOf(this.#mapping, type);
        const mayBeRequest = this.#survey.header.logged.args || requests?.includes(type) !== false;
        const name = mayBeRequest ? actionNamedBy(mapped, actionNames) : mapped;
        return actions.find((one) => one.name === name);
      };
      const named = new Map([...(requests ?? []), ...logged].map((type) => [type, actionOf(type)]));
      const namesOf = (types: readonly string[]) => types.flatMap((type) => named.get(type)?.name ?? []);
      const served = namesOf(logged);
      const hasRequests = !!requests || actions.some((one) => hasDataParameter(one) && served.includes(one.name));
      return { actionNames, named, listed: requests && namesOf(requests), served, hasRequests };
    });
  }
}
