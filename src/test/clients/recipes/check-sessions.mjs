import assert from 'node:assert/strict';
import { atEachNode, requests, sessionKey, until } from './support.mjs';

const nodes = await atEachNode('grapevine.mjs');
const sessions = await atEachNode('sessions.mjs');
const user = { name: 'Zoë' };

const id = await sessions[0].logIn(user);
const ttlAt = async node =>
  Number((await nodes[node].call('HEAD', `/v1/entries/${sessionKey(id)}`, [200, 404])).headers.get('Grapevine-TTL'));
const firstTtl = await ttlAt(0);
assert.ok(firstTtl > 900 && firstTtl <= 1800, `the TTL is ${firstTtl}`);

// Let 20 minutes pass.
await nodes[0].call('POST', `/v1/touch/${sessionKey(id)}?ttl=10m`, [204]);
await until(async () => {
  const ttls = await Promise.all([1, 2].map(ttlAt));
  return ttls.every(ttl => ttl > 0 && ttl <= 600);
});

const before = requests.length;
assert.deepEqual(await sessions[1].resume(id), user);
// A busy machine can make the recipe repeat its one request.
assert.equal(new Set(requests.slice(before).map(({ method, url }) => method + url)).size, 1);
assert.ok(requests.every(({ url }) => !url.includes(id)), 'no key reveals the cookie');
await until(async () => (await ttlAt(2)) > 900);

await sessions[2].logOut(id);
for (const { resume } of sessions) await until(async () => (await resume(id)) === null);
for (const cookie of ['..', '../flags/a?b']) assert.equal(await sessions[0].resume(cookie), null);
