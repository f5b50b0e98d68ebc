// Commands and replies in the notation of redis-cli.

const ESCAPES = {n: '\n', r: '\r', t: '\t', b: '\b', a: '\x07'};
const ESCAPED = {'\n': '\\n', '\r': '\\r', '\t': '\\t', '"': '\\"', '\\': '\\\\'};
/** Of a longer reply, only the beginning is shown. */
const MOST_LINES = 500;
const MOST_CHARACTERS = 50000;

/**
 * Splits a line into arguments. Double quotes allow escapes such as \n and \xff, and single quotes take their text as it is.
 *
 * @returns a text for each, or {base64} if it has bytes that were given in hexadecimal; null if a quote is not closed
 */
export function parseCommand(line) {
  const word = /\s*(?:"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|([^\s"']\S*))(?=\s|$)/sy;
  const text = line.trim();
  const words = [];
  while (word.lastIndex < text.length) {
    const match = word.exec(text);
    if (!match) {
      return null;
    }
    words.push(match[1] !== undefined ? unescaped(match[1]) : match[2]?.replaceAll("\\'", "'") ?? match[3]);
  }
  return words;
}

function unescaped(text) {
  const parts = (text.match(/\\x[0-9a-f]{2}|\\.|[^\\]+/gisu) ?? []).map(part => /^\\x..$/i.test(part) ? parseInt(part.slice(2), 16)
      : part.startsWith('\\') ? ESCAPES[part.slice(1)] ?? part.slice(1) : part);
  if (parts.every(part => typeof part === 'string')) {
    return parts.join('');
  }
  const all = parts.flatMap(part => typeof part === 'number' ? [part] : [...new TextEncoder().encode(part)]);
  return {base64: btoa(all.map(byte => String.fromCharCode(byte)).join(''))};
}

/** Reads an answer of /v1/redis. Integers become BigInts where the browser allows it, because they can have more digits than a number holds. */
export function parseAnswer(json) {
  return JSON.parse(json, (name, value, context) => typeof value === 'number' && /^-?\d+$/.test(context?.source ?? '') ? BigInt(context.source) : value);
}

/** @param result with its texts in Base64, but for an OK that stands alone */
export function formatReply(result) {
  const whole = typeof result === 'string' && result !== 'OK' ? textOf(result) : null;
  // INFO and CLIENT LIST answer with lines for people.
  const lines = result === 'OK' ? ['OK'] : whole?.endsWith('\n') && !/[\0-\x08\x0b\x0c\x0e-\x1f]/.test(whole) ? whole.trimEnd().split(/\r?\n/) : linesOf(result);
  const text = lines.slice(0, MOST_LINES).join('\n');
  return text.length > MOST_CHARACTERS || lines.length > MOST_LINES ? `${text.slice(0, MOST_CHARACTERS)}\n(the rest of the reply is not shown)` : text;
}

function linesOf(reply) {
  if (reply === null) {
    return ['(nil)'];
  }
  if (typeof reply === 'string') {
    return [quoted(reply)];
  }
  if (!Array.isArray(reply)) {
    return [reply.error ? `(error) ${reply.error}` : `(integer) ${reply}`];
  }
  const width = String(reply.length).length;
  return reply.length === 0 ? ['(empty array)'] : reply.slice(0, MOST_LINES + 1)
      .flatMap((element, index) => linesOf(element).map((line, row) => `${row === 0 ? `${index + 1}) `.padStart(width + 2) : ' '.repeat(width + 2)}${line}`));
}

/** Null if the bytes are not UTF-8. */
function textOf(base64) {
  try {
    return new TextDecoder('utf-8', {fatal: true, ignoreBOM: true}).decode(Uint8Array.from(atob(base64), character => character.charCodeAt(0)));
  } catch {
    return null;
  }
}

function quoted(base64) {
  const text = textOf(base64);
  const escape = character => ESCAPED[character] ?? `\\x${character.charCodeAt(0).toString(16).padStart(2, '0')}`;
  return `"${text === null ? atob(base64).replace(/[^ -~]|["\\]/g, escape) : text.replace(/[\0-\x1f\x7f"\\]/g, escape)}"`;
}
