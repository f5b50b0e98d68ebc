import {h, namedRow, setText, show} from './dom.js';
import {bytes, count, names} from './format.js';

const COLUMNS = ['Name', 'State', 'Counts for a majority', 'If it is gone for good'];
const MOST_ROWS = 15;

/** Who counts for a majority, and who is absent. It includes names that the list of nodes no longer has. */
export class Roster {
  #summary = h('p', {class: 'quiet'});
  #rows = h('tbody');
  #rest = h('p', {class: 'quiet small'});
  #table = h('div', {class: 'scroll'}, h('table', {class: 'listed'},
      h('thead', null, h('tr', null, COLUMNS.map(name => h('th', {scope: 'col'}, name)))), this.#rows));
  element = h('section', {class: 'members', 'aria-labelledby': 'roster'},
      h('div', {class: 'row'}, h('h2', {id: 'roster'}, 'Roster')), this.#summary, this.#table, this.#rest);

  /** @param roster that field of /v1/cluster; null if it is not known */
  update(roster) {
    this.element.hidden = !roster || roster.names.length < 2;
    if (this.element.hidden) {
      return;
    }
    const counting = roster.names.filter(row => row.counts).map(row => row.name);
    const away = roster.names.filter(row => !row.reachable).sort((one, other) => !one.command - !other.command);
    const cost = ` This node keeps ${bytes(roster.retainedBytes)} of expired values for absent members.`;
    setText(this.#summary,
        `Counted for a majority: ${names(counting, MOST_ROWS)}.${away.some(row => row.absent) ? cost : ''}`);
    this.#table.hidden = away.length === 0;
    show(this.#rows, away.slice(0, MOST_ROWS), row => row.name, createRow, updateRow);
    setText(this.#rest, away.length > MOST_ROWS ? `and ${count(away.length - MOST_ROWS)} more` : '');
  }
}

function createRow() {
  return namedRow(['', '', ...COLUMNS.slice(2)], h('th', {scope: 'row'}), h('td'), h('td'), h('td'));
}

function updateRow(element, row) {
  const [name, state, counts, command] = element.children;
  const cause = row.presence === 'disconnected' ? 'disconnected' : row.run === 'stopped' ? 'stopped' : 'unreachable';
  setText(name, row.name);
  setText(state, row.absent ? `absent (${cause})` : cause);
  setText(counts, row.counts ? 'yes' : 'no');
  command.className = row.command ? 'mono small' : 'quiet';
  setText(command, row.command ?? 'no command is needed');
}
