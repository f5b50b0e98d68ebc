import {getJson} from './api.js';
import {Database} from './database.js';
import {h, setText, show} from './dom.js';
import {bytes, count, counted, duration, printable} from './format.js';
import {KeyPattern} from './key-pattern.js';

const PAGE = 100;
const RELOAD_MILLIS = 1000;
/** How many times as long as it takes to load a page it stays as it is. */
const REST = 9;
const SLOW_MILLIS = 600;
/** Redis users write user:42, others user/42. */
const DELIMITERS = [':', '/'];

/** A page of keys. Only this page is in the document, however many keys there are. */
export class KeyBrowser {
  #access;
  #database;
  #path = h('nav', {class: 'path', 'aria-label': 'Folder'});
  #search = h('input', {type: 'search', placeholder: 'Search, or session:*', 'aria-label': 'Keys that contain', autocomplete: 'off', spellcheck: 'false'});
  #list = h('ul', {class: 'tree'});
  #state = h('p', {class: 'quiet small', role: 'status'});
  #pages = h('div', {class: 'row'});
  /** Behind which key each page begins, up to this one. */
  #starts = [''];
  #loading = null;
  #timer = 0;
  #pause = RELOAD_MILLIS;
  #chosen = '';
  folder = null;
  #choice = h('select', {'aria-label': 'Database', hidden: true, onchange: event => location.hash = Database.of(Number(event.target.value)).address()});

  constructor(access, database) {
    this.#access = access;
    this.#database = database;
    let typing = 0;
    this.#search.addEventListener('input', () => {
      clearTimeout(typing);
      typing = setTimeout(() => this.#restart(), 250);
    });
    this.#search.addEventListener('keydown', event => {
      if (event.key === 'Enter' && this.#search.value && !access.may('list', this.folder)) {
        location.hash = database.address('key', this.#search.value);
      }
    });
    this.element = h('section', {class: 'browser', 'aria-label': 'Keys'},
        h('div', {class: 'row'}, h('h1', null, 'Keys'), access.mayWriteSome() && h('a', {class: 'button', href: database.address('new')}, 'New entry')),
        this.#choice, this.#search, this.#path, this.#list, this.#state, this.#pages);
    this.#offerDatabases();
  }

  /** Lets people choose a database, if another one than the first has keys. */
  async #offerDatabases() {
    const text = await this.#database.run('INFO', 'keyspace').catch(() => '');
    const keys = new Map([[0, 0], [this.#database.number, 0], ...[...text.matchAll(/^db(\d+):keys=(\d+)/gm)].map(found => [Number(found[1]), Number(found[2])])]);
    this.#choice.replaceChildren(...[...keys].sort(([one], [other]) => one - other)
        .map(([number, size]) => h('option', {value: number, selected: number === this.#database.number}, `Database ${number}: ${counted(size, 'key')}`)));
    this.#choice.hidden = keys.size === 1;
  }

  enter(folder) {
    if (folder !== this.folder) {
      this.folder = folder;
      this.#search.value = '';
      this.#restart();
    }
    this.#choose('');
  }

  /** Shows where a key is, unless the list shows something already. */
  reveal(key) {
    if (this.folder === null) {
      this.folder = '';
      this.#restart();
    }
    this.#choose(key);
  }

  #choose(key) {
    this.#chosen = key;
    for (const row of this.#list.children) {
      const link = row.firstChild;
      if (row.dataset.item === `=${key}`) {
        link.setAttribute('aria-current', 'true');
      } else {
        link.removeAttribute('aria-current');
      }
    }
  }

  /** A search may look at all keys. So it is repeated only for those that it would find. */
  onChanges({changes, count: number}) {
    const wanted = this.#search.value.trim();
    const pattern = this.#pattern();
    const isFound = pattern ? key => pattern.matches(key) : key => key.startsWith(this.folder) && key.toLowerCase().includes(wanted.toLowerCase());
    if (!wanted && number > changes.length || changes.some(({key}) => isFound(key))) {
      this.reload();
    }
  }

  /** Shows the page as it is now, at most once a second. */
  reload() {
    this.#timer ||= setTimeout(() => {
      this.#timer = 0;
      if (this.#loading) {
        this.reload();
      } else if (this.element.isConnected) {
        this.#load();
      }
    }, this.#pause);
  }

  close() {
    clearTimeout(this.#timer);
    this.#loading?.abort();
  }

  #restart() {
    this.#starts = [''];
    this.#load();
  }

  async #load() {
    this.#loading?.abort();
    const loading = new AbortController();
    this.#loading = loading;
    const begun = performance.now();
    // The first page of many keys takes a moment, because the node puts them in order.
    const slow = setTimeout(() => setText(this.#state, 'Searching …'), SLOW_MILLIS);
    try {
      await this.#showPage(loading.signal);
    } catch (refused) {
      if (!loading.signal.aborted) {
        this.#list.replaceChildren();
        setText(this.#state, refused.message);
      }
    }
    clearTimeout(slow);
    if (this.#loading === loading) {
      this.#loading = null;
      this.#pause = Math.max(RELOAD_MILLIS, REST * (performance.now() - begun));
    }
  }

  async #showPage(signal) {
    const folders = this.#access.may('list', this.folder) ? null : this.#access.listed().filter(prefix => prefix.startsWith(this.folder));
    if (folders) {
      this.#showRows({entries: [], prefixes: folders, next: null});
      return;
    }
    const wanted = this.#search.value.trim();
    const pattern = this.#pattern();
    const query = new URLSearchParams({prefix: pattern?.prefix ?? this.folder, limit: PAGE, database: this.#database.number, after: this.#starts.at(-1)});
    if (wanted) {
      query.set('contains', pattern?.contained ?? wanted);
    } else {
      delimitersIn(this.folder).forEach(delimiter => query.append('delimiter', delimiter));
    }
    const look = async () => {
      const page = await getJson(`v1/entries?${query}`, {signal});
      return pattern ? {...page, entries: page.entries.filter(entry => pattern.matches(entry.key))} : page;
    };
    let page = await look();
    while (wanted && page.entries.length === 0 && page.next !== null) {
      setText(this.#state, `Nothing up to ${printable(page.next)}. Still searching …`);
      query.set('after', page.next);
      page = await look();
    }
    this.#showRows(page);
  }

  /** What was typed, as a whole key or a pattern for whole keys: in a folder, people may leave out its name. */
  #typed() {
    const wanted = this.#search.value.trim();
    return wanted.startsWith(this.folder) ? wanted : this.folder + wanted;
  }

  /** Null if a part of the key was typed. */
  #pattern() {
    return this.#search.value.includes('*') ? new KeyPattern(this.#typed()) : null;
  }

  #showRows({entries, prefixes = [], next}) {
    const rows = [...prefixes.map(prefix => ({prefix})), ...entries];
    show(this.#list, rows, row => row.prefix === undefined ? `=${row.key}` : `>${row.prefix}`,
        row => row.prefix === undefined ? keyRow(row, this.#database) : folderRow(row.prefix, this.folder, this.#database),
        (element, row) => row.prefix === undefined && updateKey(element, row, this.folder));
    this.#choose(this.#chosen);
    this.#state.replaceChildren(...rows.length > 0 ? [] : this.#emptiness());
    this.#pages.replaceChildren(...[
      this.#starts.length > 1 && h('button', {class: 'button', type: 'button', onclick: () => this.#turn(() => this.#starts.pop())}, 'Previous'),
      next !== null && h('button', {class: 'button', type: 'button', onclick: () => this.#turn(() => this.#starts.push(next))}, 'Next'),
    ].filter(Boolean));
    this.#showPath();
  }

  /** Why there are no rows. The nodes remember for a while how a key ended, if it was typed as a whole. */
  #emptiness() {
    const key = this.#typed();
    return !this.#access.may('list', this.folder) ? ['You may not list keys. To see one, type all of its name and press Enter.']
        : this.#starts.length > 1 ? ['There are no more.']
        : this.#pattern() ? ['No key matches this pattern.']
        : !this.#search.value.trim() ? [this.folder ? 'Nothing is here any more.' : 'There are no keys yet.']
        : this.#database.number > 0 || !this.#access.may('read', key) ? ['No key contains this.']
        : ['No key contains this. ', h('a', {href: this.#database.address('key', key)}, `Was ${printable(key)} here before?`)];
  }

  async #turn(change) {
    change();
    await this.#load();
    this.element.scrollIntoView({block: 'start'});
    this.#list.querySelector('a')?.focus({preventScroll: true});
  }

  #showPath() {
    const parts = [h('a', {href: this.#database.address()}, 'All keys')];
    const delimiter = this.folder.at(-1);
    let begin = 0;
    for (let end = 0; (end = this.folder.indexOf(delimiter, begin) + 1) > 0; begin = end) {
      const prefix = this.folder.slice(0, end);
      const name = prefix.slice(begin);
      parts.push(h('a', {class: 'mono', href: this.#database.address('in', prefix)}, printable(name)));
    }
    this.#path.replaceChildren(...parts);
    this.#path.hidden = this.folder === '';
  }
}

/** A key is folded at the kind of delimiter that comes first in it: cache:https://… has no folder for each slash. */
function delimitersIn(folder) {
  return DELIMITERS.includes(folder.at(-1)) ? [folder.at(-1)] : DELIMITERS;
}

/** What a key is called in its folder. One that is no text does not begin as the folder does. */
function nameIn(folder, key) {
  return printable(key.startsWith(folder) ? key.slice(folder.length) || key : key);
}

function folderRow(prefix, folder, database) {
  return h('li', {class: 'folder'}, h('a', {href: database.address('in', prefix)}, h('span', {class: 'mono key'}, nameIn(folder, prefix))));
}

function keyRow(row, database) {
  return h('li', null, h('a', {href: database.address('key', row.key)},
      h('span', {class: 'mono key'}), h('span', {class: 'size'}), h('span', {class: 'kind'}), h('span', {class: 'ttl'})));
}

function updateKey(element, row, folder) {
  const [key, size, kind, ttl] = element.firstChild.children;
  setText(key, nameIn(folder, row.key));
  setText(size, row.size === undefined ? '' : bytes(row.size));
  setText(kind, row.type ?? row.contentType.split(';')[0]);
  setText(ttl, row.ttl === null ? '' : duration(row.ttl));
}
