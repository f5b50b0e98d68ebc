import {h} from './dom.js';
import {ago, counted} from './format.js';
import {pointerPart, tokensOf} from './json-edit.js';

/** A longer document is a plain text. */
const MOST_TOKENS = 20000;
/** In a longer one than this, only the first two levels are open. */
const MOST_OPEN_TOKENS = 1000;
/** What is nested deeper cannot be folded: browsers give up long before JSON does. */
const MOST_DEPTH = 40;

/**
 * Shows JSON as a tree whose objects and arrays can be folded. It takes the tokens as they are, because numbers would lose digits if they were read.
 *
 * @param parts which node wrote what, as GET /v1/explain/{key} says for a document; each is shown where it differs from what is around it
 */
export function jsonTree(text, parts = []) {
  const tokens = tokensOf(text);
  if (tokens.length > MOST_TOKENS) {
    return h('pre', null, text);
  }
  const written = new Map(parts.map(part => [part.path, part]));
  const root = h('pre', {class: 'json'});
  const open = [{element: root, path: '', isArray: false, count: 0}];
  let name = null;
  for (let at = 0; at < tokens.length; at++) {
    const token = tokens[at];
    const around = open.at(-1);
    if (token === '}' || token === ']') {
      open.pop();
      const comma = tokens[at + 1] === ',' ? ',' : '';
      around.element.append(h('div', {class: 'end'}, token + comma));
      around.folded?.append(` ${counted(around.count, around.isArray ? 'element' : 'field')} ${token}${comma}`);
    } else if (tokens[at + 1] === ':') {
      name = token;
      at++;
    } else if (token !== ',') {
      const path = open.length === 1 ? '' : `${around.path}/${around.isArray ? around.count : pointerPart(JSON.parse(name))}`;
      const label = name === null ? [] : [h('span', {class: 'name'}, name), ': '];
      const by = written.has(path) ? h('span', {class: 'by'}, writerOf(written.get(path))) : null;
      around.count++;
      name = null;
      const isArray = token === '[';
      if (!isArray && token !== '{') {
        around.element.append(h('div', null, label, h('span', {class: token.startsWith('"') ? 'string' : 'literal'}, token), tokens[at + 1] === ',' && ',', by));
      } else if (tokens[at + 1] === '}' || tokens[at + 1] === ']') {
        at++;
        around.element.append(h('div', null, label, token + tokens[at], tokens[at + 1] === ',' && ',', by));
      } else if (open.length > MOST_DEPTH) {
        around.element.append(h('div', null, label, token, by));
        open.push({element: around.element, path, isArray, count: 0});
      } else {
        const folded = h('span', {class: 'folded'});
        const element = h('details', {open: tokens.length <= MOST_OPEN_TOKENS || open.length < 3, 'data-path': path}, h('summary', null, label, token, folded, by));
        around.element.append(element);
        open.push({element, folded, path, isArray, count: 0});
      }
    }
  }
  return root;
}

function writerOf({writer, written}) {
  return `${writer ?? 'a node that is gone'}, ${ago(Date.parse(written))}`;
}

/** Folds a new tree as people have folded the old one, and leaves the focus where it was. */
export function replaceTree(parent, fresh) {
  const before = new Map([...parent.querySelectorAll('.json details')].map(element => [element.dataset.path, element.open]));
  const focused = parent.contains(document.activeElement) ? document.activeElement.parentElement.dataset.path : undefined;
  parent.replaceChildren(fresh);
  for (const element of parent.querySelectorAll('.json details')) {
    element.open = before.get(element.dataset.path) ?? element.open;
    if (element.dataset.path === focused) {
      element.firstChild.focus({preventScroll: true});
    }
  }
}
