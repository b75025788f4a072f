/**
 * Validates the subset of SARIF 2.1.0 that Lockstep writes against the standard's schema (OASIS, 2020): required
 * properties, value ranges, no unknown properties, and rule indexes that match the rule ids. It also checks GitHub's
 * requirements: a region for each result, and descriptions and help for each rule.
 */
type Shape = { readonly [property: string]: (value: unknown, at: string) => readonly string[] };

const wrong = (at: string, what: string): readonly string[] => [`${at}: ${what}`];
const text = (value: unknown, at: string) =>
  typeof value === "string" && value !== "" ? [] : wrong(at, `not a non-empty string: ${JSON.stringify(value)}`);
const integer = (min: number) => (value: unknown, at: string) =>
  Number.isInteger(value) && (value as number) >= min ? [] : wrong(at, `not an integer of at least ${min}: ${value}`);
const booleanValue = (value: unknown, at: string) => (typeof value === "boolean" ? [] : wrong(at, "not a boolean"));
const oneOf =
  (...values: readonly string[]) =>
  (value: unknown, at: string) =>
    values.includes(value as string) ? [] : wrong(at, `not one of ${values}: ${value}`);
/** RFC 3986: a URI reference, with or without a scheme, and with no unescaped special characters. */
const uri = (value: unknown, at: string) =>
  typeof value === "string" &&
  /^(file:\/\/\/|https:\/\/|[\w.%~-][^:]*$)/.test(value) &&
  !/[\s"<>\\^`{|}]|[^\x20-\x7e]/.test(value)
    ? []
    : wrong(at, `not a URI reference: ${value}`);
const list =
  (each: (value: unknown, at: string) => readonly string[], min = 0) =>
  (value: unknown, at: string) =>
    Array.isArray(value) && value.length >= min
      ? value.flatMap((item, index) => each(item, `${at}[${index}]`))
      : wrong(at, `not a list of at least ${min} items`);
const texts = (value: unknown, at: string) =>
  Object.entries(value as object).flatMap(([name, item]) => text(item, `${at}.${name}`));

function object(required: Shape, optional: Shape = {}) {
  return (value: unknown, at: string): readonly string[] => {
    if (typeof value !== "object" || value === null || Array.isArray(value)) return wrong(at, "not an object");
    const known: Shape = { ...required, ...optional };
    return [
      ...Object.keys(required).flatMap((name) => (name in value ? [] : wrong(at, `lacks ${name}`))),
      ...Object.entries(value).flatMap(
        ([name, item]) => known[name]?.(item, `${at}.${name}`) ?? wrong(at, `has the unknown property ${name}`),
      ),
    ];
  };
}

/** §3.11.5: literal braces are doubled. */
const message = object({
  text: (value, at) =>
    /[{}]/.test(String(value).replace(/\{\{|\}\}/g, "")) ? wrong(at, "contains an unescaped brace") : text(value, at),
});
const region = object(
  { startLine: integer(1) },
  { startColumn: integer(1), endLine: integer(1), endColumn: integer(1) },
);
const level = oneOf("none", "note", "warning", "error");
const location = object(
  { physicalLocation: object({ artifactLocation: object({ uri }), region }) },
  { logicalLocations: list(object({ fullyQualifiedName: text })) },
);
const run = object(
  {
    tool: object({
      driver: object({
        name: text,
        version: text,
        rules: list(
          object({
            id: text,
            shortDescription: message,
            fullDescription: message,
            help: message,
            defaultConfiguration: object({ level }),
          }),
        ),
      }),
    }),
    automationDetails: object({ id: text }),
    columnKind: oneOf("utf16CodeUnits", "unicodeCodePoints"),
    invocations: list(
      object({
        executionSuccessful: booleanValue,
        exitCode: integer(0),
        toolExecutionNotifications: list(
          object({ level, message, associatedRule: object({ id: text, index: integer(0) }) }),
        ),
      }),
    ),
    results: list(
      object({
        ruleId: text,
        ruleIndex: integer(0),
        level,
        message,
        locations: list(location, 1),
        partialFingerprints: texts,
      }),
    ),
  },
  { properties: object({ notChecked: list(text, 1) }) },
);
const log = object({ $schema: text, version: oneOf("2.1.0"), runs: list(run, 1) });

export interface SarifDocument {
  readonly runs: readonly {
    readonly tool: { readonly driver: { readonly rules: readonly { readonly id: string }[] } };
    readonly automationDetails: { readonly id: string };
    readonly invocations: readonly {
      readonly exitCode: number;
      readonly executionSuccessful: boolean;
      readonly toolExecutionNotifications: readonly { readonly message: { readonly text: string } }[];
    }[];
    readonly results: readonly {
      readonly ruleId: string;
      readonly ruleIndex: number;
      readonly level: string;
      readonly message: { readonly text: string };
      readonly locations: readonly {
        readonly physicalLocation: {
          readonly artifactLocation: { readonly uri: string };
          readonly region?: { readonly startLine: number; readonly startColumn: number; readonly endLine: number };
        };
      }[];
    }[];
  }[];
}

/** Parses a SARIF document, and returns it with all its validation errors. */
export function readSarif(source: string): {
  readonly document: SarifDocument;
  readonly schemaErrors: readonly string[];
} {
  const document = JSON.parse(source) as SarifDocument;
  const schemaErrors = [...log(document, "log")];
  for (const { tool, results } of document.runs)
    for (const { ruleId, ruleIndex } of results)
      if (tool.driver.rules[ruleIndex]?.id !== ruleId) schemaErrors.push(`${ruleId} is not rule ${ruleIndex}`);
  return { document, schemaErrors };
}
