import { isDeepStrictEqual } from 'node:util';
import { atEachNode, until } from './support.mjs';

const [{ call }] = await atEachNode('grapevine.mjs');
const [, mirror] = await atEachNode('flags.mjs');
const put = (name, body) => call('PUT', `/v1/entries/flags/${name}`, [201, 204], { body });
const mirrors = flags => until(() => isDeepStrictEqual(Object.fromEntries(mirror.flags), flags));

await call('DELETE', '/v1/entries?prefix=flags/', [200]);
await put('checkout', 'old');
mirror.followFlags();
await mirrors({ 'flags/checkout': 'old' });

const banner = 'Grüße\n\u2028'.repeat(4000);
await put('checkout', 'new');
await put('banner', banner);
await call('POST', '/v1/touch/flags/checkout?ttl=1h', [204]);
await put('sale', 'on');
await mirrors({ 'flags/checkout': 'new', 'flags/banner': banner, 'flags/sale': 'on' });

await call('DELETE', '/v1/entries/flags/banner', [204, 404]);
await call('POST', '/v1/touch/flags/sale?ttl=1ms', [204, 404], { repeatable: true });
await mirrors({ 'flags/checkout': 'new' });
process.exit();
