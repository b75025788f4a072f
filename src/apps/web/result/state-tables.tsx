/** Tables of a state's variables, with the changes highlighted. */
import type { RunData, StateData } from "../../../output/view/run/index.ts";
import { ownedBy, tablesByKind, valueIn } from "./tabulate.ts";

interface Props {
  readonly lanes: RunData["lanes"];
  readonly state: StateData;
  readonly before?: StateData;
  /** See `tablesByKind`. */
  readonly sample?: StateData;
}

export function StateTables({ lanes, state, before, sample }: Props) {
  function cell(member: string, variable: string) {
    const now = valueIn(state, member, variable) ?? "";
    const old = before ? (valueIn(before, member, variable) ?? "") : now;
    const text = old === now || !old ? now : `${old} → ${now || "–"}`;
    return <td class={text.length > 14 ? "long" : undefined}>{old === now ? text : <mark>{text}</mark>}</td>;
  }
  const withFlags = (member: string) => [
    member || "value",
    ownedBy(state, member).map(({ name, value }) => value === undefined && <span class="by-fault"> {name}</span>),
  ];
  return (
    <div class="values">
      {tablesByKind(lanes, state, sample).map(({ kind, members, variables, isTransposed }) => (
        <table>
          <thead>
            <tr>
              {[kind, ...(isTransposed ? members.map(withFlags) : variables)].map((name) => (
                <th scope="col">{name}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {(isTransposed ? variables : members).map((row) => (
              <tr key={row}>
                <th scope="row">{isTransposed ? row : withFlags(row)}</th>
                {isTransposed
                  ? members.map((member) => cell(member, row))
                  : variables.map((variable) => cell(row, variable))}
              </tr>
            ))}
          </tbody>
        </table>
      ))}
    </div>
  );
}
