import {argument} from './database.js';
import {announce, confirmed, h, notice, setText} from './dom.js';
import {editor, lineEndOf} from './editor.js';
import {elementTable} from './element-table.js';
import {FIRST_PAGE, KINDS, readElements} from './elements.js';
import {explain} from './explanation.js';
import {bytes, counted, duration, printable} from './format.js';
import {replaceTree} from './json-tree.js';
import {showValue} from './value.js';

const RELOAD_MILLIS = 250;
/** How many times as long as it takes to read a value it stays as it is: that of a large hash takes the node a while. */
const REST = 9;
const RETRY_MILLIS = 2000;

/** One entry: its value as what it is, what can be done with it, and why it is what it is. */
export class EntryDetail {
  #element;
  #access;
  #database;
  #key;
  #folder;
  #facts = h('dl', {class: 'facts'});
  #value = h('div', {class: 'value'});
  #why = h('div', {class: 'why'});
  #problem = h('p', {class: 'problem', role: 'alert'});
  #actions = h('div', {class: 'row'});
  #loads = 0;
  #shown = null;
  #isEditing = false;
  /** Whether the last change of an element is still to be shown. */
  #isSent = false;
  #isClosed = false;
  #urls = [];
  #ticking = 0;
  #changed = 0;
  #pause = RELOAD_MILLIS;
  /** What the buttons depend on. */
  #offered = '';
  /** Where the pages of elements begin, up to the one that is shown. */
  #pages = [FIRST_PAGE];

  /** @param folder where the way back leads on a small screen */
  constructor(element, access, database, key, folder) {
    this.#element = element;
    this.#access = access;
    this.#database = database;
    this.#key = key;
    this.#folder = folder;
    this.#layOut();
    this.#load();
    this.#ticking = setInterval(() => this.#showFacts(), 1000);
  }

  #layOut() {
    this.#isEditing = false;
    this.#element.replaceChildren(
        h('a', {class: 'back', href: this.#database.address('in', this.#folder)}, this.#folder || 'All keys'),
        h('h2', {class: 'mono title', tabindex: '-1'}, printable(this.#key)), this.#facts, this.#actions, this.#problem, this.#value, this.#why);
  }

  close() {
    this.#isClosed = true;
    clearInterval(this.#ticking);
    clearTimeout(this.#changed);
    this.#release();
  }

  #release() {
    this.#urls.forEach(url => URL.revokeObjectURL(url));
    this.#urls = [];
  }

  onChanges({has}) {
    if (!this.#isEditing && !this.#changed && has(this.#key)) {
      // It may change many times a second.
      this.reload();
    }
  }

  /** Shows the entry as it is now, after a pause. */
  reload(pause = this.#pause) {
    this.#changed ||= setTimeout(() => {
      this.#changed = 0;
      if (!this.#isEditing) {
        this.#load();
      }
    }, pause);
  }

  /** Whether somebody is typing between the elements. What has just been typed and sent does not count. */
  #isInUse() {
    return !this.#isSent && (this.#value.querySelector('.changing') !== null
        || [...this.#value.querySelectorAll('input')].some(input => input.value !== '' || input === document.activeElement));
  }

  async #load() {
    if (this.#isClosed) {
      return;
    }
    if (this.#isInUse()) {
      this.reload(RETRY_MILLIS);
      return;
    }
    const load = ++this.#loads;
    const begun = performance.now();
    const finding = this.#database.explain(this.#key).catch(refused => refused);
    let read;
    let found;
    try {
      read = await this.#database.read(this.#key);
      found = await finding;
      // Without it, nobody knows whether this is the text of a hash, or when it ends.
      read.about ??= found.local ?? found.entry ?? null;
      read.elements = KINDS[read.about?.type] ? await this.#readElements(read) : null;
    } catch (refused) {
      read = refused;
      found = await finding;
    }
    this.#pause = Math.max(RELOAD_MILLIS, REST * (performance.now() - begun));
    if (load !== this.#loads || this.#isEditing || this.#isClosed) {
      return;
    }
    if (this.#isInUse()) {
      this.reload(RETRY_MILLIS);
      return;
    }
    this.#isSent = false;
    this.#release();
    if (read instanceof Error) {
      this.#shown = null;
      this.#value.replaceChildren(notice(read.status === 404 ? 'This key has no value' : 'The value cannot be shown', read.status === 404 ? '' : read.message));
    } else {
      const about = read.about;
      const before = this.#shown?.elements;
      this.#shown = {...read, isKnown: about !== null, type: about?.type ?? null, parts: about?.parts, ttl: about?.ttl ?? null, readMillis: Date.now()};
      if (read.elements) {
        this.#showElements(before);
      } else {
        replaceTree(this.#value, showValue(this.#shown, url => this.#urls.push(url)));
      }
    }
    this.#showFacts();
    this.#showActions();
    if (found) {
      this.#why.replaceChildren(h('h3', null, 'History'), ...(found instanceof Error ? [h('p', {class: 'quiet'}, found.message)] : explain(found)));
    }
    if (found?.status === 503) {
      this.reload(RETRY_MILLIS);
    }
  }

  /** If the value has shrunk so that the page is empty, the one before it is shown. */
  async #readElements(value) {
    const elements = await readElements(this.#database, this.#key, value, this.#pages.at(-1));
    if (elements.rows.length > 0 || this.#pages.length === 1) {
      return elements;
    }
    this.#pages.pop();
    return this.#readElements(value);
  }

  /** @param page where the next page begins; null for the previous one */
  #turnPage(page) {
    this.#pages = page ? [...this.#pages, page] : this.#pages.slice(0, Math.max(1, this.#pages.length - 1));
    this.#isSent = true;
    this.#load();
  }

  /** The focus stays where it is: somebody may be about to press a button while other elements change. */
  #showElements(before) {
    const {elements} = this.#shown;
    if (before && this.#value.querySelector('.changing') === null && JSON.stringify(elements) === JSON.stringify(before)) {
      return;
    }
    const focused = this.#value.contains(document.activeElement) && document.activeElement.getAttribute('aria-label');
    const run = this.#access.may('write', this.#key) ? (command, next) => this.#changeElement(command, next) : null;
    this.#value.replaceChildren(elementTable(elements, argument(this.#key), run, page => this.#turnPage(page)));
    if (focused) {
      this.#value.querySelector(`[aria-label="${CSS.escape(focused)}"]`)?.focus({preventScroll: true});
    }
  }

  /**
   * Runs a command for one element, and shows what became of it.
   *
   * @param next what gets the focus, as a selector
   */
  async #changeElement(command, next) {
    const result = await this.#database.run(...command);
    if (result !== 0) {
      announce('Changed');
      this.#isSent = true;
      await this.#load();
      this.#value.querySelector(next)?.focus();
    }
    return result;
  }

  #secondsLeft() {
    const {ttl, readMillis} = this.#shown;
    return ttl === null ? null : Math.max(0, ttl - (Date.now() - readMillis) / 1000);
  }

  #showFacts() {
    if (!this.#shown) {
      this.#facts.replaceChildren();
      return;
    }
    const left = this.#secondsLeft();
    const facts = {
      Type: this.#shown.type ?? this.#shown.contentType,
      Size: this.#shown.elements ? counted(this.#shown.elements.count, 'element') : bytes(this.#shown.size),
      Expires: !this.#shown.isKnown ? 'unknown' : left === null ? 'never' : `in ${duration(Math.ceil(left))}`,
    };
    if (this.#facts.childElementCount === 0) {
      this.#facts.append(...Object.keys(facts).map(name => h('div', null, h('dt', null, name), h('dd'))));
    }
    Object.values(facts).forEach((text, index) => setText(this.#facts.children[index].lastChild, text));
  }

  /** Buttons that stay the same are left alone: somebody may be using them while the value changes. */
  #showActions() {
    const canWrite = this.#shown !== null && this.#access.may('write', this.#key);
    const isText = canWrite && this.#shown.isKnown && (!this.#shown.type || this.#shown.type === 'document') && this.#shown.text !== null && !this.#shown.isCut;
    const canEdit = isText && lineEndOf(this.#shown.text) !== null;
    const why = isText && !canEdit ? 'It cannot be edited here, because a browser would change its mixed line endings.' : '';
    const offered = `${canWrite} ${canEdit} ${why}`;
    if (offered !== this.#offered) {
      this.#offered = offered;
      this.#actions.replaceChildren(...[
        canEdit && h('button', {class: 'button', type: 'button', onclick: () => this.#edit()}, 'Edit'),
        canWrite && h('button', {class: 'button', type: 'button', onclick: event => this.#askTtl(event.target)}, 'Change TTL'),
        canWrite && h('button', {class: 'button danger', type: 'button', onclick: () => this.#remove()}, 'Remove'),
        why && h('span', {class: 'quiet small'}, why),
      ].filter(Boolean));
    }
  }

  #edit() {
    this.#isEditing = true;
    const left = this.#secondsLeft();
    const form = editor({key: this.#key, entry: this.#shown, secondsLeft: left, database: this.#database, onDone: () => {
      // Somebody may have gone on to another key while this one was being saved.
      if (!this.#isClosed) {
        this.#layOut();
        this.#load();
        this.#element.querySelector('.title').focus();
      }
    }});
    this.#element.replaceChildren(form);
    form.querySelector('textarea').focus();
  }

  #askTtl(button) {
    const input = h('input', {'aria-label': 'New TTL', placeholder: '10m, 2h or 7d', class: 'ttl'});
    const form = h('form', {class: 'row'}, input, h('button', {class: 'button primary'}, 'Set'));
    form.addEventListener('submit', event => {
      event.preventDefault();
      this.#change(() => this.#database.touch(this.#key, input.value.trim()), 'The TTL has changed');
    });
    form.addEventListener('keydown', event => {
      if (event.key === 'Escape') {
        form.replaceWith(button);
        button.focus();
      }
    });
    button.replaceWith(form);
    input.focus();
  }

  async #remove() {
    // It may have ended while the question was open.
    if (await confirmed(`Remove ${printable(this.#key)}?`, 'It is removed from all nodes.', 'Remove it') && this.#shown) {
      await this.#change(() => this.#database.remove(this.#key, this.#shown), 'Removed');
    }
  }

  async #change(step, done) {
    setText(this.#problem, '');
    try {
      await step();
      announce(done);
      this.#offered = '';
      await this.#load();
    } catch (refused) {
      setText(this.#problem, refused.status === 412 ? 'The value has changed in the meantime. Check it, and try again.' : refused.message);
      if (refused.status === 412) {
        await this.#load();
      }
    }
  }
}
