import {getJson} from './api.js';

const LOOK_MILLIS = 1000;
/** The answer grows with the number of nodes. */
const LOOK_MILLIS_OF_MANY = 5000;
const MANY = 100;
/** Under load there is always something on its way. A node is behind if it lacks a write for longer. */
const PATIENCE_SECONDS = 1;

/** Of two processes of one node, the one that lives is shown. */
const ORDER = ['alive', 'suspect', 'dead', 'left'];

/**
 * Looks again and again who is in the cluster. It tells "look" after each time, with what is new in `detail.news`.
 *
 * A node has name, state, ready, behind, http, labels and isSelf, and `voter` if it is one of strong keys. One that does not answer also has `missed`, how many changes
 * there were since, and `lostMillis`, which is null if it was so from the start.
 */
export class Members extends EventTarget {
  nodes = [];
  self = null;
  /** What this node does with each source of its config. */
  sources = [];
  /** The leader and the voters of strong keys; null if there are no such keys. */
  strong = null;
  /** Merged keys that two nodes have used with commands that need one order. */
  contention = [];
  /** Why there is nothing to see; null if there is. */
  problem = null;
  #writers = new Map();
  #known = new Map();
  #timer = 0;

  lookWhileVisible() {
    document.addEventListener('visibilitychange', () => {
      clearTimeout(this.#timer);
      if (!document.hidden) {
        this.#look();
      }
    });
    return this.#look();
  }

  /** The name of the node that made a write, by the tag of its entry; null if nobody knows it. */
  writerOf(etag) {
    return this.#writers.get(/[0-9a-f]{32}/.exec(etag ?? '')?.[0]) ?? null;
  }

  onChanges(number) {
    this.nodes.filter(node => node.missed !== undefined).forEach(node => node.missed += number);
  }

  async #look() {
    let news = [];
    try {
      news = this.#take(await getJson('v1/cluster'));
      this.problem = null;
    } catch (refused) {
      this.problem = refused;
    }
    this.dispatchEvent(new CustomEvent('look', {detail: {news}}));
    if (this.problem?.status !== 401 && this.problem?.status !== 403 && !document.hidden) {
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => this.#look(), this.nodes.length > MANY ? LOOK_MILLIS_OF_MANY : LOOK_MILLIS);
    }
  }

  #take(view) {
    const byName = new Map();
    for (const member of view.members) {
      this.#writers.set(member.origin, member.name);
      const isSelf = member.origin === view.self.origin;
      const other = byName.get(member.name);
      if (!other || isSelf || !other.isSelf && ORDER.indexOf(member.state) < ORDER.indexOf(other.state)) {
        byName.set(member.name, {...member, isSelf, behind: member.behind?.seconds >= PATIENCE_SECONDS ? member.behind.dots : 0});
      }
    }
    if (!view.self.connected) {
      byName.get(view.self.name).isCutOff = true;
    }
    const queues = new Map(view.queues.map(queue => [queue.origin, queue]));
    const news = [];
    for (const node of byName.values()) {
      const before = this.#known.get(node.name);
      node.voter = view.strong?.voterStates.find(voter => voter.name === node.name);
      node.onTheWay = queues.get(node.origin)?.changes ?? 0;
      if (node.state === 'dead' || node.state === 'suspect') {
        node.lostMillis = before?.lostMillis ?? (this.self ? Date.now() : null);
        node.missed = before?.missed ?? 0;
      }
      if (this.self && !node.isCutOff && !before?.isCutOff) {
        news.push(...newsOf(node, before));
      }
    }
    this.nodes = [...byName.values()].sort((one, other) => one.name.localeCompare(other.name, 'en', {numeric: true}));
    this.#known = byName;
    this.self = view.self;
    this.sources = view.sources ?? [];
    this.strong = view.strong ?? null;
    this.contention = view.contention ?? [];
    return news;
  }
}

function newsOf(node, before) {
  if (!before) {
    return node.state === 'alive' ? [{node: node.name, kind: 'good', text: 'has joined'}] : [];
  }
  if (node.state === 'alive') {
    const isBack = before.state !== 'alive';
    return isBack && node.ready ? [{node: node.name, kind: 'good', text: 'is back, and has everything'}]
        : isBack ? [{node: node.name, kind: 'late', text: 'is back, and catches up'}]
        : node.ready && !before.ready ? [{node: node.name, kind: 'good', text: 'has everything'}] : [];
  }
  const words = {suspect: ['late', 'does not answer'], dead: ['lost', 'is considered dead'], left: ['quiet', 'has left']}[node.state];
  return node.state === before.state ? [] : [{node: node.name, kind: words[0], text: words[1]}];
}
