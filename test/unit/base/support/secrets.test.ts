/** Which values of the environment count as secrets, and the forms in which the mask finds them. */
import { expect, it } from "vitest";
import { SecretMask, secretsIn } from "../../../../src/base/support/index.ts";

const maskOf = (variables: Record<string, string>) => new SecretMask(secretsIn(variables, "/srv/billing-v2"));

const key = 'made/up "key" & 4242+x';
const { text, data } = maskOf({ KEY: key, DB_URL: "postgres://app:made%2Fup-77@db.example/app", R: "redis://:pw@h" });

it.each([
  [`Bearer ${key}!`, "Bearer $KEY!"],
  [JSON.stringify(JSON.stringify({ key })), JSON.stringify('{"key":"$KEY"}')],
  [`?${new URLSearchParams({ key })}&n=1`, "?key=$KEY&n=1"],
  [`/${encodeURIComponent(key)}/`, "/$KEY/"],
  ["made/up &quot;key&quot; &amp; 4242+x", "$KEY"],
  ['got made/up "ke\n    y" & 4242+x', "got $KEY"],
  ['got made/up "ke…', "got $KEY…"],
  ['…ey" & 4242+x ended', "…$KEY ended"],
  [`<${Buffer.from(key).toString("hex")}>`, "<$KEY>"],
  ["to postgres://app:made%2Fup-77@db.example/app", "to $DB_URL"],
  ["password made/up-77 is wrong", "password $DB_URL.password is wrong"],
  ["redis://default:pw@h/1", "redis://default:$R.password@h/1"],
])("masks %s", (given, masked) => expect(text(given)).toBe(masked));

it.each(["", "a:", "ab:", "user:"])("masks a secret in base 64 after %j", (prefix) => {
  expect(text(btoa(`${prefix}${key}:`))).toMatch(/^[\w+/]{0,7}\$KEY[\w+/=]{0,5}$/);
});

it.each(["postgres://…", "made up", "a pw"])("leaves %j alone", (given) => expect(text(given)).toBe(given));

it.each([
  ["DEBUG", "1"],
  ["USE_TOKEN", "true"],
  ["NODE_ENV", "production"],
  ["TOKEN_TTL", "86400000"],
  ["SORT_KEY", "customer"],
  ["PARTITION_KEY", "orderId"],
  ["SORT_KEY", "created_at"],
  ["CACHE_KEY", "user-cache"],
  ["CACHE_KEY", "cache-v2"],
  ["POSTGRES_PASSWORD", "postgres"],
  ["MODEL", "two-phase-commit"],
  ["SPEC", "models/raft2.spec"],
  ["KEY_FILE", "/etc/keys/app1.pem"],
  ["COMMAND", "node /opt/lockstep/dist/cli.js compare"],
  ["JOB_NAME", "billing-v2"],
  ["API_URL", "http://localhost:3000"],
  ["npm_lifecycle_script", "lockstep explore races.mjs"],
])("does not take %s=%s for a secret", (name, value) => expect(maskOf({ [name]: value }).text(value)).toBe(value));

it.each([
  ["STRIPE", "made-up-4242"],
  ["HEADER", "Bearer made-up-4242"],
  ["DB_PASSWORD", "sunshine"],
  ["PASSPHRASE", "пароль-ключ"],
  ["GITHUB_TOKEN", "madeUpTokenValue"],
  ["ENCRYPTION_KEY", "made-up-pass-phrase"],
  ["PAYMENT_KEY", "sk_fake_qzXkwPrtBnmLvcDs"],
  ["HOOK", "https://hooks.example/made/up"],
  ["AWS_SECRET_ACCESS_KEY", "/made/up+key"],
])("takes %s=%s for a secret", (name, value) => expect(maskOf({ [name]: value }).text(value)).toBe(`$${name}`));

it("masks a token that the code has taken out of a longer value", () => {
  const mask = maskOf({ ACCOUNT: '{"id":"shop","key":"made-up-4242-4242-4242"}' });
  expect(mask.text("key made-up-4242-4242-4242")).toBe("key $ACCOUNT.part");
});

it("masks both ends of a cut value, although the letters next to the ellipsis fit the other end", () => {
  expect(maskOf({ KEY: "made4up1x-middle-x9tail77" }).text("made4up1x…9tail77")).toBe("$KEY…$KEY");
  expect(maskOf({ KEY: "made4up1-middle-1x9tail77" }).text("made4up1…1x9tail77")).toBe("$KEY…$KEY");
});

it("is certain only of a secret's name and of a password in a URL", () => {
  const mask = maskOf({ BRANCH: "build-4711", PAYMENT_KEY: "made-up-42", DB: "redis://:made-up-77@h" });
  expect(mask.certain.text("build-4711 made-up-42 made-up-77")).toBe("build-4711 $PAYMENT_KEY $DB.password");
});

it("spares what occurs in a path or in the model, unless it is named as a token", () => {
  const variables = { BRANCH: "add-42-item", CACHE_KEY: "cache-42", TOKEN: "shop4242" };
  const mask = new SecretMask(secretsIn(variables, "cache-42.mjs", "model shop4242 action add_42_item"));
  expect(mask.text("cache-42 add_42_item shop4242")).toBe("cache-42 add_42_item $TOKEN");
});

it("keeps JSON valid", () => expect(maskOf({ KEY: "apple123" }).text('{"apple": 123}')).toBe('{"apple": 123}'));

it("masks data without changing it, and an error in place", () => {
  const error = Object.assign(new Error(key), { headers: new Map([["key", key]]) });
  const given = { list: [key, 1], [key]: error, plain: { a: 1 } };
  const masked = data(given);
  expect(masked).toEqual({ list: ["$KEY", 1], $KEY: error, plain: { a: 1 } });
  expect([given.list[0], masked.plain]).toEqual([key, given.plain]);
  expect([error.message, error.headers.get("key")]).toEqual(["$KEY", "$KEY"]);
  expect(error.stack).not.toContain("4242");
});

it.each(["violated", "violated!", "warnings", "staleReplay"])(
  "keeps keys and verdicts with the password %s",
  (word) => {
    const mask = maskOf({ DB_PASSWORD: word });
    const outcome = { verdict: "violated", cause: "staleReplay", warnings: [], acceptedwarnings: [] };
    expect(mask.data(outcome)).toBe(outcome);
    expect(mask.certain.text(JSON.stringify(outcome))).toBe(JSON.stringify(outcome));
    expect(mask.data([`logs in with ${word}`])).toEqual(["logs in with $DB_PASSWORD"]);
  },
);

it("masks the end of a long list, and a cycle", () => {
  const last = { key, next: undefined as unknown };
  let list: { key?: string; next: unknown } = last;
  for (let n = 0; n < 20_000; n++) list = { next: list };
  last.next = list;
  const masked = data(list);
  let node = masked;
  while (!node.key) node = node.next as typeof list;
  expect([node.key, node.next === masked, last.key]).toEqual(["$KEY", true, key]);
});

it("masks a message that is only a password of plain words", () => {
  expect(maskOf({ TOKEN: "made-up" }).data(new Error("made-up")).message).toBe("$TOKEN");
});
