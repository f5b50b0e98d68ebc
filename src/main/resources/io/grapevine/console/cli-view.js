import {request} from './api.js';
import {confirmed, h, setText} from './dom.js';
import {Monitor} from './monitor.js';
import {formatReply, parseAnswer, parseCommand} from './redis-text.js';

const MOST_EXCHANGES = 100;
const FLUSHES = ['flushall', 'flushdb'];
/** The statuses with which the node answers a command that has failed. */
const ERRORS = [400, 401, 403, 503];

/** These last while the page is open, also when another view is shown. They are never stored, because commands can contain secrets. */
const output = h('ol', {class: 'exchanges', role: 'log', 'aria-label': 'Commands and replies', tabindex: '0'});
const typed = [];
let database = 0;

/** A command line for Redis commands, and the commands of other clients as they arrive. */
export function open(root, {access}) {
  const input = h('input', {id: 'command', class: 'mono', 'aria-label': 'Redis command', placeholder: 'SET greeting hello', autocomplete: 'off', autocapitalize: 'off',
    spellcheck: 'false'});
  const prompt = h('label', {for: 'command', class: 'mono'}, promptOf());
  const form = h('form', {class: 'prompt'}, prompt, input, h('button', {class: 'button primary'}, 'Run'));
  const monitor = access.may('admin') ? new Monitor() : null;
  let position = typed.length;

  form.addEventListener('submit', async event => {
    event.preventDefault();
    const line = input.value.trim();
    if (line) {
      typed.splice(0, typed.push(line) - MOST_EXCHANGES);
      position = typed.length;
      input.value = '';
      await run(line);
      setText(prompt, promptOf());
    }
  });
  input.addEventListener('keydown', event => {
    const step = {ArrowUp: -1, ArrowDown: 1}[event.key];
    if (step) {
      event.preventDefault();
      position = Math.max(0, Math.min(typed.length, position + step));
      input.value = typed[position] ?? '';
    }
  });

  root.replaceChildren(
      h('div', {class: 'headline'}, h('h1', null, 'Command line'),
          h('p', {class: 'lede'}, 'Runs Redis commands on this node, with your rights. The arrow keys recall earlier commands, and CLEAR empties the window.')),
      h('div', {class: 'shell'}, output, form), monitor?.element ?? '');
  output.scrollTop = output.scrollHeight;
  return {close: () => monitor?.close()};
}

function promptOf() {
  return database === 0 ? '>' : `[${database}]>`;
}

async function run(line) {
  if (line.toLowerCase() === 'clear') {
    output.replaceChildren();
    return;
  }
  const reply = h('pre', {class: 'quiet'}, '…');
  output.append(h('li', null, h('p', null, h('span', {class: 'quiet'}, `${promptOf()} `), line), reply));
  if (output.childElementCount > MOST_EXCHANGES) {
    output.firstChild.remove();
  }
  output.scrollTop = output.scrollHeight;
  const {result, error} = await answerTo(parseCommand(line)).catch(refused => ({error: refused.message}));
  reply.className = error === undefined ? '' : 'lost';
  setText(reply, error === undefined ? formatReply(result) : `(error) ${error}`);
  output.scrollTop = output.scrollHeight;
}

async function answerTo(command) {
  if (command === null) {
    return {error: 'A quote is not closed, or is not followed by a space.'};
  }
  const name = String(command[0]).toLowerCase();
  if (name === 'select') {
    return select(command);
  }
  if (FLUSHES.includes(name) && !await confirmed(`Run ${name.toUpperCase()}?`, `It removes every key of ${name === 'flushall' ? 'all databases' : `database ${database}`} from all nodes.`,
      'Remove all keys')) {
    return {error: 'Cancelled. Nothing was removed.'};
  }
  return send(database, command);
}

/** Each request names its database, so this page remembers the choice. A PING shows whether the database exists. */
async function select(command) {
  if (command.length !== 2 || !/^\d{1,5}$/.test(command[1])) {
    return {error: 'SELECT takes the number of a database.'};
  }
  const answer = await send(Number(command[1]), ['PING']);
  if (answer.error !== undefined) {
    return answer;
  }
  database = Number(command[1]);
  return {result: 'OK'};
}

async function send(number, command) {
  const answer = await request('POST', `v1/redis/${number}`,
      {body: JSON.stringify(command), headers: {'Content-Type': 'application/json', 'Upstash-Encoding': 'base64'}, accept: ERRORS});
  const {result, error, detail} = parseAnswer(await answer.text());
  return answer.ok ? {result} : {error: error ?? detail};
}
