import {h, namedRow, setText, show} from './dom.js';

/** A table of figures with a heading. It keeps its rows while the figures change, and has a sentence in place of no rows. */
export class Ranking {
  #columns;
  #rows = h('tbody');
  #table;
  #empty;

  /**
   * @param columns their names. A name that begins with ">" is that of a column of numbers
   * @param isWide whether it has too many columns for a phone, where each row then is a list
   */
  constructor({title, note, columns, empty, isWide = false}) {
    this.#columns = columns.map(name => ({name: name.replace(/^>/, ''), isNumber: name.startsWith('>')}));
    this.#table = h('table', {class: isWide && 'listed', hidden: true},
        h('thead', null, h('tr', null, this.#columns.map(({name, isNumber}) => h('th', {scope: 'col', class: isNumber && 'number'}, name)))), this.#rows);
    this.#empty = h('p', {class: 'quiet small empty', hidden: true}, empty);
    this.element = h('section', {class: isWide ? 'ranking wide' : 'ranking'}, h('h2', null, title), note && h('p', {class: 'quiet small'}, note), this.#table, this.#empty);
  }

  /**
   * @param keyOf a text by which an item is recognised
   * @param cellsOf the cells of an item, each a text or an element
   * @param shareOf from 0 to 1, for a bar below the first cell; missing for no bars
   */
  update(items, keyOf, cellsOf, shareOf) {
    const names = this.#columns.map(({name}, index) => index > 0 ? name : '');
    show(this.#rows, items, keyOf, () => namedRow(names, ...this.#columns.map(({isNumber}) => h('td', {class: isNumber && 'number'}))), (row, item) => {
      cellsOf(item).forEach((content, index) => fill(row.children[index], content));
      if (shareOf) {
        row.firstChild.classList.add('metered');
        row.firstChild.style.setProperty('--share', `${100 * shareOf(item)}%`);
      }
    });
    this.#table.hidden = items.length === 0;
    this.#empty.hidden = items.length > 0;
  }
}

/** An element that has not changed stays, because it may have the focus. */
function fill(cell, content) {
  if (typeof content === 'string') {
    setText(cell, content);
  } else if (!cell.firstChild?.isEqualNode(content)) {
    cell.replaceChildren(content);
  }
}
