import {argument} from './database.js';

const PAGE_ROWS = 25;
/** A page begins at the number of its first element, and for hashes, sets and streams at a cursor. */
export const FIRST_PAGE = {offset: 0, cursor: null};

/** Conditions of scripts: the element is still what was read. */
const SAME_FIELD = "redis.call('HGET', KEYS[1], ARGV[1]) == ARGV[2]";
const SAME_SCORE = "redis.call('ZSCORE', KEYS[1], ARGV[1]) and tonumber(redis.call('ZSCORE', KEYS[1], ARGV[1])) == tonumber(ARGV[2])";
const SAME_ELEMENT = "redis.call('LINDEX', KEYS[1], ARGV[1]) == ARGV[2]";

/**
 * The values of Redis clients that have elements. Each element is a row of texts.
 *
 * names: of the columns; parse: makes rows from the text that HTTP shows; count, read: the commands for values that are too long for that.
 * read returns the rows of a page, and the cursor behind them if there are cursors.
 * Where single elements can be changed: edited is the column whose text can be another one, and add, change and remove are the commands. These return 0 if they
 * did nothing, because somebody was quicker.
 */
export const KINDS = {
  hash: {
    names: ['Field', 'Value'],
    parse: text => Object.entries(JSON.parse(text)),
    count: 'HLEN',
    read: (database, name, page) => scan(database, 'HSCAN', name, 2, page),
    edited: 1,
    add: (name, [field, value]) => ['HSETNX', name, field, value],
    change: (name, [field, old], text) => script(SAME_FIELD, "redis.call('HSET', KEYS[1], ARGV[1], ARGV[3])", name, field, old, text),
    remove: (name, [field, old]) => script(SAME_FIELD, "redis.call('HDEL', KEYS[1], ARGV[1])", name, field, old),
  },
  set: {
    names: ['Member'],
    parse: text => JSON.parse(text).map(member => [member]),
    count: 'SCARD',
    read: (database, name, page) => scan(database, 'SSCAN', name, 1, page),
    edited: 0,
    add: (name, [member]) => ['SADD', name, member],
    change: (name, [old], text) => script("redis.call('SREM', KEYS[1], ARGV[1]) == 1", "redis.call('SADD', KEYS[1], ARGV[2])", name, old, text),
    remove: (name, [member]) => ['SREM', name, member],
  },
  'sorted-set': {
    names: ['Member', 'Score'],
    parse: text => JSON.parse(text).map(({member, score}) => [member, String(score)]),
    count: 'ZCARD',
    read: async (database, name, {offset}) => ({rows: rows(await database.run('ZRANGE', name, offset, offset + PAGE_ROWS - 1, 'WITHSCORES'), 2)}),
    edited: 1,
    add: (name, [member, score]) => ['ZADD', name, 'NX', score, member],
    change: (name, [member, old], text) => script(SAME_SCORE, "redis.call('ZADD', KEYS[1], ARGV[3], ARGV[1])", name, member, old, text),
    remove: (name, [member, old]) => script(SAME_SCORE, "redis.call('ZREM', KEYS[1], ARGV[1])", name, member, old),
  },
  list: {
    names: ['', 'Element'],
    parse: text => numbered(JSON.parse(text)),
    count: 'LLEN',
    read: async (database, name, {offset}) => ({rows: numbered(await database.run('LRANGE', name, offset, offset + PAGE_ROWS - 1), offset)}),
    edited: 1,
    add: (name, [, element]) => ['RPUSH', name, element],
    change: (name, [index, old], text) => script(SAME_ELEMENT, "redis.call('LSET', KEYS[1], ARGV[1], ARGV[3])", name, index, old, text),
    // A list removes elements by what they are, so this one becomes something that no other is.
    remove: (name, [index, old]) => script(SAME_ELEMENT,
        "redis.call('LSET', KEYS[1], ARGV[1], ARGV[3]) redis.call('LREM', KEYS[1], 1, ARGV[3])", name, index, old, `removed ${Math.random()} ${Date.now()}`),
  },
  stream: {
    names: ['ID', 'Fields'],
    parse: text => JSON.parse(text).map(({id, fields}) => [id, lines(Object.entries(fields))]),
    count: 'XLEN',
    read: async (database, name, {cursor}) => {
      const entries = await database.run('XRANGE', name, cursor === null ? '-' : `(${cursor}`, '+', 'COUNT', PAGE_ROWS);
      return {rows: entries.map(([id, fields]) => [id, lines(rows(fields, 2))]), cursor: entries.at(-1)?.[0]};
    },
  },
};

/** Reads a page of the elements of a value. nextPage is null for the last one. */
export async function readElements(database, key, value, page) {
  const kind = KINDS[value.about.type];
  const {offset} = page;
  const all = !value.isCut && value.text !== null ? kind.parse(value.text) : null;
  const count = all?.length ?? await database.run(kind.count, argument(key));
  const {rows, cursor = null} = all ? {rows: all.slice(offset, offset + PAGE_ROWS)} : await kind.read(database, argument(key), page);
  return {kind, count, rows, offset, nextPage: offset + rows.length < count && cursor !== '0' ? {offset: offset + rows.length, cursor} : null};
}

/** Does something on the node if a condition holds, with nobody in between. */
function script(condition, step, name, ...texts) {
  return ['EVAL', `if ${condition} then ${step} return 1 end return 0`, 1, name, ...texts];
}

async function scan(database, command, name, width, start) {
  const found = [];
  let cursor = start.cursor ?? '0';
  do {
    const [next, page] = await database.run(command, name, cursor, 'COUNT', PAGE_ROWS);
    found.push(...rows(page, width));
    cursor = next;
  } while (cursor !== '0' && found.length < PAGE_ROWS);
  return {rows: found.sort(([one], [other]) => one < other ? -1 : 1), cursor};
}

/** Cuts a list into rows. */
function rows(list, width) {
  return Array.from({length: list.length / width}, (none, index) => list.slice(width * index, width * (index + 1)).map(String));
}

function numbered(list, offset = 0) {
  return list.map((element, index) => [String(offset + index), element]);
}

function lines(fields) {
  return fields.map(field => field.join(' = ')).join('\n');
}
