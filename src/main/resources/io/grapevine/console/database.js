import {getJson, pathOf, Refusal, request, withoutCode} from './api.js';
import {pointerPart} from './json-edit.js';
import {MOST_BYTES, readValue, textOf} from './value.js';

/** What Redis clients call the values that merge, and what all other calls do. */
const TYPES = {hash: 'hash', set: 'set', zset: 'sorted-set', list: 'list', stream: 'stream', 'ReJSON-RL': 'document', 'MBbloom--': 'bloom'};
const UNITS = {ms: 1, s: 1000, m: 60000, h: 3600000, d: 86400000};
const REPLACE = "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end redis.call('SET', KEYS[1], unpack(ARGV, 2)) return 1";
const REMOVE = "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call('DEL', KEYS[1])";

/** A database of Redis clients. All that is done in it are their commands: docs/HTTP.md, "Redis commands". */
export class Database {
  constructor(number) {
    this.number = number;
  }

  static of(number) {
    return number === 0 ? new FirstDatabase(0) : new Database(number);
  }

  /**
   * The part of the page's address behind # for something in here.
   *
   * @param kind "key", "in" for a folder, or "new"
   */
  address(kind, name) {
    return ['#keys', this.number > 0 && `db${this.number}`, kind, name !== undefined && encodeURIComponent(name)].filter(Boolean).join('/');
  }

  /** Runs a command, and returns its result. */
  async run(...command) {
    return (await this.#post('', command)).result;
  }

  /** Runs commands one after the other, and returns all results. Fails if one of them did. */
  runAll(commands, headers) {
    return this.#runEach('/pipeline', commands, headers);
  }

  async #runEach(path, commands, headers) {
    return (await this.#post(path, commands, headers)).map(({result, error}) => {
      if (error !== undefined) {
        throw new Refusal(400, withoutCode(error));
      }
      return result;
    });
  }

  async #post(path, body, headers) {
    const answer = await request('POST', `v1/redis/${this.number}${path}`, {body: JSON.stringify(body), headers: {'Content-Type': 'application/json', ...headers}});
    return answer.json();
  }

  // ---- one key

  /** Reads a value, or the beginning of a long one. Of one with elements, only the type is read. */
  async read(key) {
    const name = argument(key);
    const [type, ttl] = await this.runAll([['TYPE', name], ['PTTL', name]]);
    if (type === 'none') {
      throw new Refusal(404, '');
    }
    const about = {type: TYPES[type] ?? null, ttl: ttl < 0 ? null : ttl / 1000};
    const contentType = 'application/octet-stream';
    if (about.type === 'document' || about.type === 'bloom') {
      const text = about.type === 'document' ? await this.run('JSON.GET', name) : textOfPairs(await this.run('BF.INFO', name));
      const content = new TextEncoder().encode(text);
      return {about, contentType: 'application/json', size: content.length, content, isCut: false, text};
    }
    if (about.type) {
      return {about, contentType, size: null, content: new Uint8Array(), isCut: true, text: null};
    }
    const [size, encoded] = await this.runAll([['STRLEN', name], ['GETRANGE', name, 0, MOST_BYTES - 1]], {'Upstash-Encoding': 'base64'});
    const content = Uint8Array.from(atob(encoded), character => character.charCodeAt(0));
    const isCut = content.length < size;
    return {about, contentType, size, content, isCut, text: textOf(content, isCut)};
  }

  /** What every node knows of a key. HTTP tells it for the first database only. */
  async explain() {
    return null;
  }

  /**
   * Writes a value.
   *
   * @param body a text or a file
   * @param ttl such as 10m; empty for the default
   * @param old what it replaces, as it was read; missing if there must be nothing yet
   */
  async put(key, body, contentType, ttl, old) {
    const value = typeof body === 'string' ? body : {base64: await encoded(body)};
    const ends = ttl ? ['PX', millis(ttl)] : [];
    const isDone = old ? await this.run('EVAL', REPLACE, 1, argument(key), old.text, value, ...ends) : await this.run('SET', argument(key), value, 'NX', ...ends);
    if (!isDone) {
      throw new Refusal(412, '');
    }
  }

  /**
   * Changes parts of a document, in one transaction.
   *
   * @param changes what changesBetween has returned
   * @param old the document as it was read
   */
  async changeDocument(key, changes, old) {
    const name = argument(key);
    if (await this.run('JSON.GET', name) !== old.text) {
      throw new Refusal(412, '');
    }
    await this.#runEach('/multi-exec', changes.map(({op, path, json}) => {
      const jsonPath = `$${path.map(part => `[${JSON.stringify(part)}]`).join('')}`;
      return op === 'remove' ? ['JSON.DEL', name, jsonPath] : ['JSON.SET', name, jsonPath, json];
    }));
  }

  async touch(key, ttl) {
    await (ttl ? this.run('PEXPIRE', argument(key), millis(ttl)) : this.run('PERSIST', argument(key)));
  }

  /** @param old what was read. Only a string that was read whole can be compared */
  async remove(key, old) {
    const isDone = old.type || old.text === null || old.isCut ? await this.run('DEL', argument(key)) : await this.run('EVAL', REMOVE, 1, argument(key), old.text);
    if (!isDone) {
      throw new Refusal(412, '');
    }
  }
}

/** The database that HTTP shows as entries, which have content types and versions. */
class FirstDatabase extends Database {
  async read(key) {
    return readValue(pathOf('v1/entries/', key));
  }

  async explain(key) {
    return getJson(pathOf('v1/explain/', key));
  }

  /** Nobody's change is overwritten unseen: what was read is replaced, and a new entry replaces none. */
  async put(key, body, contentType, ttl, old) {
    const condition = old ? {'If-Match': old.etag} : {'If-None-Match': '*'};
    await request('PUT', pathOf('v1/entries/', key) + queryOf(ttl), {body, headers: {'Content-Type': contentType, ...condition}});
  }

  async changeDocument(key, changes, old) {
    const operations = changes.map(({op, path, json}) =>
      `{"op":"${op}","path":${JSON.stringify(path.map(part => `/${pointerPart(part)}`).join(''))}${json === undefined ? '' : `,"value":${json}`}}`);
    await request('PATCH', pathOf('v1/entries/', key), {body: `[${operations.join(',')}]`, headers: {'Content-Type': 'application/json-patch+json', 'If-Match': old.etag}});
  }

  async touch(key, ttl) {
    await request('POST', pathOf('v1/touch/', key) + queryOf(ttl));
  }

  async remove(key, {etag}) {
    await request('DELETE', pathOf('v1/entries/', key), {headers: {'If-Match': etag}});
  }
}

function queryOf(ttl) {
  return ttl ? `?ttl=${encodeURIComponent(ttl)}` : '';
}

/** A key as the argument of a command. One that is no text has its bytes in percent-encoding, behind a mark. */
export function argument(key) {
  return key.startsWith('\0val:') ? {base64: btoa(key.slice(5).replace(/%(..)/g, (all, digits) => String.fromCharCode(parseInt(digits, 16))))} : key;
}

/** A flat list of names and values, as JSON. */
function textOfPairs(list) {
  return JSON.stringify(Object.fromEntries(list.flatMap((name, i) => i % 2 ? [] : [[name, list[i + 1]]])));
}

function encoded(file) {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(reader.result.slice(reader.result.indexOf(',') + 1));
    reader.onerror = () => reject(new Refusal(0, 'The file cannot be read.'));
    reader.readAsDataURL(file);
  });
}

function millis(ttl) {
  const [, number, unit] = /^(\d+)(ms|s|m|h|d)?$/.exec(ttl) ?? [];
  if (!number) {
    throw new Refusal(400, 'Write a time such as 30s, 10m, 2h or 7d.');
  }
  return Number(number) * UNITS[unit ?? 's'];
}
