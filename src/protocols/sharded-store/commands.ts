/** The commands of `check cluster`: `join`, `leave`, `where` and `shards`. They all ask the controller. */
import { type Ask, type CommandClient, isSame, type Protocol } from "lockstep";
import { groupFor } from "./controller.ts";
import { shardOf } from "./ring.ts";
import { type Answer, type Configuration, type Name, shardsOf } from "./types.ts";

type Asking<Result> = Generator<Ask, Result, Answer | Configuration | undefined>;

/** How long a command waits for the controller and for its moves, in milliseconds. */
const timeout = 30_000;

/** Repeats a request until the controller's answer satisfies `isDone`. After the timeout, returns its last answer. */
function* poll(
  client: CommandClient,
  request: { readonly type: string; readonly node?: string },
  isDone: (configuration: Configuration) => boolean,
): Asking<Configuration> {
  let last: Configuration | undefined;
  for (const deadline = client.now() + timeout; client.now() < deadline; yield { within: 50 }) {
    const answer = yield { to: "controller", request, within: 1000 };
    if (answer?.type !== "configuration") continue;
    last = answer;
    if (isDone(last)) break;
  }
  return last ?? client.fail("the controller does not answer");
}

/** The shards that are not at rest on the group that the ring assigns to them. */
const unsettled = (configuration: Configuration, client: CommandClient): number[] =>
  shardsOf(client).filter((shard) => {
    const { group } = configuration.placements[shard]!;
    return configuration.moves[shard] || !isSame(group, groupFor(shard, configuration, client.parameters));
  });

function describe(shard: number, { placements, moves }: Configuration): string {
  const { epoch, group } = placements[shard]!;
  const move = moves[shard];
  const [primary, ...backups] = group;
  const parts = [
    primary ? `epoch ${epoch}, primary ${primary}` : "not created yet",
    backups.length > 0 && `${backups.length > 1 ? "backups" : "backup"} ${backups.join(" ")}`,
    move && `moving to ${move.group.join(" ")}`,
  ];
  return `shard ${shard}: ${parts.filter(Boolean).join(", ")}`;
}

/** Adds or removes a member, and waits until the shards have moved. */
function* changeMembers(type: "join" | "leave", name: string, client: CommandClient): Asking<string> {
  const nodes = client.nodes.Node!;
  if (!nodes.includes(name))
    client.reject(`${name} is not a storage node`, `the storage nodes are ${nodes.join(", ")}`);
  const node = name as Name;
  const isMember = ({ members }: Configuration) => members.includes(node);
  const isRefused = (configuration: Configuration) => type === "leave" && isSame(configuration.members, [node]);
  const isDone = (configuration: Configuration) =>
    unsettled(configuration, client).length === 0 &&
    (type === "join" ? isMember(configuration) && !configuration.suspected.includes(node) : !isMember(configuration));

  const last = yield* poll(client, { type, node }, (answer) => isRefused(answer) || isDone(answer));
  if (isRefused(last)) client.fail(`${node} cannot leave, because it is the last member`);
  if (!isDone(last))
    client.fail(
      `${node} has not finished its ${type}; shards still to move: ${unsettled(last, client).join(", ") || "none"}; ` +
        `nodes that do not answer: ${last.suspected.join(", ") || "none"}`,
    );
  const held = Object.values(last.placements).filter(({ group }) => group.includes(node)).length;
  return type === "join"
    ? `${node} has joined, and holds ${held} of ${client.parameters.Shards} shards`
    : `${node} has left, and the members are ${last.members.join(", ")}`;
}

/** Waits for the first placement of every shard, which follows the start of a cluster within moments. */
const lookup = (client: CommandClient) =>
  poll(client, { type: "lookup" }, ({ placements }) => Object.values(placements).every(({ epoch }) => epoch > 0));

export const membership: Protocol["membership"] = {
  initial: (nodes, parameters) => ["controller", ...nodes.Node!.slice(0, parameters.Founders)],
  join: (node, client) => changeMembers("join", node, client),
  leave: (node, client) => changeMembers("leave", node, client),
};

export const commands: Protocol["commands"] = {
  where: {
    usage: "where KEY",
    help: "print the shard that contains a key, and its replicas",
    *run([key], client) {
      const shard = shardOf(key, client.parameters.Shards);
      return `${key} is in ${describe(shard, yield* lookup(client))}`;
    },
  },
  shards: {
    usage: "shards",
    help: "print the replicas of every shard",
    *run(_words, client) {
      const configuration = yield* lookup(client);
      return shardsOf(client).map((shard) => describe(shard, configuration));
    },
  },
};
