/** Ways to scan. Each returns the names that start with `item:`, and takes a command and a key, such as `sscan` and `set`. */
import { client } from "./ioredis.js";

const options = ["MATCH", "item:*"];
const namesIn = (page) => page.filter((word) => word.startsWith("item:"));

async function loop(pageAt) {
  const names = [];
  let cursor = "0";
  do {
    const [next, page] = await pageAt(cursor);
    names.push(...namesIn(page));
    cursor = next;
  } while (cursor !== "0");
  return names;
}

const script = `local cursor, words = 0, {}
  repeat
    local page = KEYS[1] and redis.call(ARGV[1], KEYS[1], cursor, 'MATCH', 'item:*') or redis.call(ARGV[1], cursor, 'MATCH', 'item:*')
    for _, word in ipairs(page[2]) do words[#words + 1] = word end
    cursor = tonumber(page[1])
  until cursor == 0
  return words`;

export const complete = {
  loop: (command, ...key) => loop((cursor) => client[command](...key, cursor, ...options)),
  transactions: (command, ...key) =>
    loop(async (cursor) => (await client.multi([[command, ...key, cursor, ...options]]).exec())[0][1]),
  script: async (command, ...key) => namesIn(await client.eval(script, key.length, ...key, command)),
  stream: async (command, ...key) =>
    namesIn((await client[`${command}Stream`](...key, { match: "item:*" }).toArray()).flat()),
};

export const firstPage = async (command, ...key) => namesIn((await client[command](...key, 0, ...options))[1]);

/** Deletes each page before it asks for the next. */
export const drain = (remove, command, ...key) =>
  loop(async (cursor) => {
    const reply = await client[command](...key, cursor, ...options);
    if (reply[1].length > 0) await client[remove](...key, namesIn(reply[1]));
    return reply;
  });

/** Adds the number of items to a total, with a race. */
export async function tally(...scan) {
  const { length } = await complete.loop(...scan);
  await client.set("total", Number(await client.get("total")) + length);
}
