/** Code beside its model, from the definition to what came of it: whoever asks has only to read the model and to tell the result. */
import { withoutBounds, withoutGhosts } from "../conform/index.ts";
import { createMachine } from "../interpreter/index.ts";
import type { Model } from "../ir/index.ts";
import { accountOfParting, type PartingAccount } from "./account.ts";
import { Forgeries } from "./code/forgeries.ts";
import { nodesOf } from "./code/membership.ts";
import { CodeNode } from "./code/node.ts";
import { Values } from "./code/values.ts";
import type { Protocol } from "./definition/protocol.ts";
import { ModelSide } from "./model-side.ts";
import { wayOf } from "./replay.ts";
import { type PartingScene, sceneOfParting } from "./scene.ts";
import { type Compared, type Exploration, explorePairs } from "./search.ts";

export interface CodeAndModel extends Pick<Exploration, "goesOn"> {
  readonly protocol: Omit<Protocol, "model">;
  readonly model: Model;
  /** One way to take, and no other. */
  readonly replay?: readonly string[] | undefined;
  /** The same with more room in everything that only bounds its exploration. */
  readonly larger: () => Model;
}

export interface ComparisonOutcome extends Compared {
  /** Whether `within` has kept the search from something. */
  readonly isNarrowed: boolean;
  /** Where the two part. */
  readonly account?: PartingAccount;
  readonly scene?: PartingScene;
  /** What has happened until then, to be replayed; nothing, when it shows only in many calls. */
  readonly way?: readonly string[] | undefined;
}

const standardPairs = 100_000;

export async function compareWithModel({
  protocol,
  model,
  larger,
  replay,
  goesOn,
}: CodeAndModel): Promise<ComparisonOutcome> {
  const { processes, within, pairs = standardPairs } = protocol;
  const values = new Values(protocol.values, protocol.messages);
  const members = nodesOf(model, processes);
  const nodes = members.map((one) => new CodeNode(processes[one.code]!, one, model, values));
  const side = new ModelSide(createMachine(withoutGhosts(model)), nodes);
  let unbounded: ModelSide | undefined;
  let isNarrowed = false;
  const explored = await explorePairs({
    nodes,
    model: side,
    unbounded: () => {
      unbounded ??= new ModelSide(createMachine(withoutGhosts(withoutBounds(larger()))), nodes, true);
      return unbounded;
    },
    values,
    forgeries: protocol.forgery && new Forgeries(protocol.forgery, nodes),
    within:
      within &&
      ((...given) => {
        const answer = within(...given);
        isNarrowed ||= answer !== true;
        return answer;
      }),
    protocol,
    mostPairs: pairs,
    replay,
    goesOn,
  });
  const compared = { ...explored, isNarrowed };
  const { parting } = compared;
  if (!parting) return compared;
  const account = accountOfParting(parting, nodes, side);
  const [codes, differing] = [members.map(({ code }) => code), account.differences.map(({ what }) => what)];
  const scene = sceneOfParting(parting, nodes, codes, differing, side);
  return { ...compared, account, scene, way: wayOf(parting, side.machine) };
}
