// The calls of docs/HTTP.md. All paths are relative, so that the console also works behind a proxy that puts something before them.

const KEPT = 'grapevine.token';

/** The token is kept for this tab only, and is never part of an address. */
let token = '';
try {
  token = sessionStorage.getItem(KEPT) ?? '';
} catch {
  // Kept until the page is closed.
}

export function hasToken() {
  return token !== '';
}

export function setToken(text) {
  token = text;
  try {
    if (text) {
      sessionStorage.setItem(KEPT, text);
    } else {
      sessionStorage.removeItem(KEPT);
    }
  } catch {
    // As above.
  }
}

/** The node did not do what it was asked for, and says why. */
export class Refusal extends Error {
  /** @param status 0 if there was no answer */
  constructor(status, detail, retryAfter = 0) {
    super(detail);
    this.status = status;
    this.retryAfter = retryAfter;
  }
}

export function authorization() {
  return token ? {Authorization: `Bearer ${token}`} : {};
}

/**
 * Sends a request. Fails with a {@link Refusal} unless the answer is a success.
 *
 * @param options headers, body and signal as for fetch; and in "accept" other statuses that are fine
 */
export async function request(method, path, {headers, body, signal, accept = []} = {}) {
  let answer;
  try {
    answer = await fetch(path, {method, body, signal, cache: 'no-store', headers: {...authorization(), ...headers}});
  } catch (failure) {
    if (signal?.aborted) {
      throw failure;
    }
    throw new Refusal(0, 'The node does not answer.');
  }
  if (answer.ok || accept.includes(answer.status)) {
    return answer;
  }
  throw await refusal(answer);
}

/** A load balancer that picks one of three nodes at random misses the right one so often in one of 3,000 cases. */
const MOST_ATTEMPTS = 20;

/** Sends an action for one node. Behind a load balancer, it may reach other nodes first, which refuse it. */
export async function postToNode(path, name) {
  for (let attempt = 1; ; attempt++) {
    const accept = attempt < MOST_ATTEMPTS ? [409] : [];
    if ((await request('POST', `${path}?${new URLSearchParams({name})}`, {accept})).ok) {
      return;
    }
  }
}

export async function refusal(answer) {
  const problem = await answer.json().catch(() => ({}));
  const detail = problem.detail ?? (problem.error && withoutCode(problem.error)) ?? problem.title ?? `The node answered ${answer.status}.`;
  return new Refusal(answer.status, sentence(detail), Number(answer.headers.get('Retry-After') ?? 0));
}

/** Errors of Redis commands begin with a code for programs. */
export function withoutCode(error) {
  return sentence(error.replace(/^[A-Z]+ /, ''));
}

/** Messages of nodes begin with a small letter and have no full stop, as in logs. A name such as node-3 keeps its letters. */
export function sentence(text) {
  const whole = text.replace(/^[a-z](?=[a-z']*[ ,:])/, letter => letter.toUpperCase());
  return /[.!?]$/.test(whole) ? whole : `${whole}.`;
}

export async function getJson(path, options) {
  return (await request('GET', path, options)).json();
}

/** The path of a key. */
export function pathOf(route, key) {
  if (key === '.' || key === '..') {
    throw new Refusal(400, 'Browsers take this key for a directory and cannot ask for it. The command line can.');
  }
  return route + encodeURIComponent(key);
}
