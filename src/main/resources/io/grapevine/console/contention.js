import {h, namedRow, setText, show} from './dom.js';
import {ago} from './format.js';

const COLUMNS = ['Prefix', 'Risk', 'Nodes', 'Last seen'];

/** Merged keys that clients use as if there were one server. It is hidden if there are none. */
export class Contention {
  #rows = h('tbody');
  element = h('section', {class: 'members', 'aria-labelledby': 'contention'}, h('div', {class: 'row'}, h('h2', {id: 'contention'}, 'Keys that may need to be strong')),
      h('p', {class: 'quiet'}, 'Clients have used these merged keys on several nodes at once, with commands that are only safe on a single server.'
          + ' To make them safe, add the prefixes to strong.keys.'),
      h('div', {class: 'scroll'}, h('table', {class: 'listed'},
          h('thead', null, h('tr', null, COLUMNS.map(name => h('th', {scope: 'col'}, name)))), this.#rows)));

  /** @param found that field of /v1/cluster */
  update(found) {
    this.element.hidden = found.length === 0;
    show(this.#rows, found, one => `${one.kind === 'counter'} ${one.prefix}`, () => namedRow(['', '', ...COLUMNS.slice(2)], h('th', {scope: 'row', class: 'mono'}), h('td'), h('td'), h('td')), updateRow);
  }
}

function updateRow(row, found) {
  const [prefix, risk, nodes, seen] = row.children;
  setText(prefix, `${found.prefix}*`);
  prefix.title = found.key ?? '';
  risk.className = found.kind === 'counter' ? '' : 'late';
  setText(risk, found.risk);
  setText(nodes, found.nodes.join(', '));
  setText(seen, ago(Date.now() - 1000 * found.secondsAgo));
}
