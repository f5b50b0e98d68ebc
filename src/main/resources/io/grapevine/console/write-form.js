import {hasToken, pathOf, refusal, request} from './api.js';
import {announce, h, setText} from './dom.js';
import {counted, duration} from './format.js';
import {addressOf, isLiving} from './node-state.js';

/** What is written to see it travel ends by itself. */
const TTL = '10m';

/** Writes an entry, and tells how long it took until all nodes had it. */
export class WriteForm {
  #members;
  #key = h('input', {id: 'write-key', value: 'greeting', required: true, spellcheck: 'false', autocomplete: 'off'});
  #value = h('input', {id: 'write-value', value: 'hello', autocomplete: 'off'});
  #button = h('button', {class: 'button primary'}, 'Write it');
  #result = h('p', {class: 'result small quiet', role: 'status'}, 'The entry expires after ten minutes.');
  #command = h('code');
  #terminal = h('button', {class: 'terminal', type: 'button', title: 'Copy', onclick: () => this.#copy()}, this.#command);

  constructor(members) {
    this.#members = members;
    this.#key.addEventListener('input', () => this.update());
    this.element = h('form', {class: 'card stack write', onsubmit: event => this.#submit(event)},
        h('h2', null, 'Write something, and watch it replicate'),
        h('div', {class: 'pair'},
            h('div', {class: 'field'}, h('label', {for: 'write-key'}, 'Key'), this.#key),
            h('div', {class: 'field'}, h('label', {for: 'write-value'}, 'Value'), this.#value)),
        h('div', {class: 'row'}, this.#button, this.#result),
        this.#terminal);
  }

  async #submit(event) {
    event.preventDefault();
    this.#button.disabled = true;
    try {
      this.#tell('good', await write(this.#key.value, this.#value.value, this.#members.nodes.filter(isLiving).length));
    } catch (refused) {
      this.#tell('problem', refused.message);
    }
    this.#button.disabled = false;
  }

  #tell(kind, text) {
    this.#result.className = `result small ${kind}`;
    setText(this.#result, text);
  }

  /** Shows the same write at another node in a terminal: it arrives here as well. */
  update() {
    const other = this.#members.nodes.find(node => addressOf(node));
    this.#terminal.hidden = !other || hasToken();
    if (other) {
      setText(this.#command, `curl -X PUT -d hi '${location.protocol}//${other.http}/v1/entries/${encodeURIComponent(this.#key.value).replaceAll("'", '%27')}?ttl=${TTL}'`);
    }
  }

  #copy() {
    navigator.clipboard?.writeText(this.#command.textContent).then(() => announce('Copied'), () => {});
  }
}

async function write(key, text, living) {
  const path = `${pathOf('v1/entries/', key)}?ttl=${TTL}`;
  const timing = nextTiming(path);
  const begun = performance.now();
  const answer = await request('PUT', path,
      {body: text, headers: {'Content-Type': 'text/plain; charset=utf-8', 'Grapevine-Acks': 'living', 'Grapevine-Wait': '10s'}, accept: [504]});
  if (answer.status === 504 && !answer.headers.has('Grapevine-Acks')) {
    // It is unknown whether a strong key was written at all.
    throw await refusal(answer);
  }
  const seconds = (performance.now() - begun) / 1000;
  // Some browsers tell no timings, to protect their users.
  const time = duration(await Promise.race([timing, new Promise(resolve => setTimeout(resolve, 500, seconds))]));
  const holders = Number(answer.headers.get('Grapevine-Acks') ?? 1);
  return answer.status === 504 ? `On ${holders} of ${counted(living, 'node')} so far. The others get it later.`
      : holders === 1 ? `Written, in ${time}.`
      : `On ${holders === 2 ? 'both' : `all ${holders}`} nodes after ${time}.`;
}

/** How many seconds the next answer from a path takes, as the network has it: the browser is busy with other things before and after. */
function nextTiming(path) {
  const url = new URL(path, document.baseURI).href;
  return new Promise(resolve => {
    const observer = new PerformanceObserver(found => {
      const timing = found.getEntriesByName(url).at(-1);
      if (timing) {
        observer.disconnect();
        resolve((timing.responseStart - timing.requestStart) / 1000);
      }
    });
    observer.observe({type: 'resource'});
  });
}
