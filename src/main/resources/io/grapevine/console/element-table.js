import {Refusal} from './api.js';
import {h, setText} from './dom.js';
import {lineEndOf} from './editor.js';
import {count, counted} from './format.js';

/**
 * The elements of a value, of which each can be changed by itself.
 *
 * @param elements what readElements returned
 * @param name the key, as the argument of a command
 * @param run runs a command, and shows the elements anew; fails with a Refusal. Null if nothing may be changed
 * @param turnPage gets where the next page begins, or null for the previous one
 */
export function elementTable({kind, rows, count: all, offset, nextPage}, name, run, turnPage) {
  const canChange = run !== null && kind.edited !== undefined;
  const send = async (command, next) => {
    if (await run(command, next) === 0) {
      throw new Refusal(412, 'This element has changed since it was shown. Cancel to see its new value.');
    }
  };
  const body = h('tbody', null, rows.map(row => rowOf(row, kind, name, canChange ? send : null)));
  const pageButton = (label, isOff, page) =>
    h('button', {class: 'button', type: 'button', 'aria-label': `${label} page`, 'aria-disabled': String(isOff), onclick: () => isOff || turnPage(page)}, label);
  return h('div', {class: 'stack'},
      (offset > 0 || nextPage !== null) && h('div', {class: 'row pages'},
          h('p', {class: 'quiet small'}, `${count(offset + 1)} to ${count(offset + rows.length)} of ${counted(all, 'element')}`),
          pageButton('Previous', offset === 0, null), pageButton('Next', nextPage === null, nextPage)),
      h('div', {class: 'scroll'},
          h('table', {class: kind.names.length > 1 ? 'elements named' : 'elements', tabindex: '-1'},
              h('thead', null, h('tr', null, kind.names.map(title => h('th', {scope: 'col'}, title)), canChange && h('th', null, h('span', {class: 'unseen'}, 'Change')))),
              body)),
      canChange && adding(kind, name, send));
}

/** An element that is no text could not be named in a command, because its bytes are not known here. */
function rowOf(row, kind, name, send) {
  const cells = row.map(text => h('td', {class: 'mono'}, text));
  if (!send) {
    return h('tr', null, cells);
  }
  const element = h('tr', null, cells);
  const isText = !row.some(text => text.includes('\ufffd'));
  const title = kind.names[0] === '' ? `element ${row[0]}` : row[0];
  const button = isText && h('button', {class: 'plain', type: 'button', 'aria-label': `Change ${title}`, onclick: () => {
    const shown = [...element.children];
    const form = changing(row, kind, name, send, () => {
      element.replaceChildren(...shown);
      button.focus();
    });
    element.replaceChildren(h('td', {colspan: row.length + 1}, form));
    form.querySelector('textarea').focus();
  }}, 'Change');
  element.append(h('td', {class: 'actions'}, button || h('span', {class: 'quiet small'}, 'binary')));
  return element;
}

function changing(row, kind, name, send, onCancel) {
  const old = row[kind.edited];
  const lineEnd = lineEndOf(old);
  const text = h('textarea', {class: 'element', 'aria-label': kind.names[kind.edited], spellcheck: 'false', value: old, rows: Math.min(8, old.split('\n').length)});
  const problem = h('p', {class: 'problem', role: 'alert'});
  const form = h('form', {class: 'stack changing'},
      kind.edited > 0 && kind.names[0] !== '' && h('span', {class: 'mono'}, row[0]), text, problem,
      h('div', {class: 'row'},
          lineEnd !== null && h('button', {class: 'button primary'}, 'Save'),
          h('button', {class: 'button danger', type: 'button', onclick: () => attempt(form, problem, () => send(kind.remove(name, row), '.elements'))}, 'Remove'),
          h('button', {class: 'button', type: 'button', onclick: onCancel}, 'Cancel')));
  text.readOnly = lineEnd === null;
  form.addEventListener('submit', event => {
    event.preventDefault();
    const changed = text.value.replaceAll('\n', lineEnd);
    if (changed === old) {
      onCancel();
    } else {
      attempt(form, problem, () => send(kind.change(name, row, changed), '.elements'));
    }
  });
  form.addEventListener('keydown', event => {
    if (event.key === 'Escape') {
      onCancel();
    }
  });
  return form;
}

/** The form for one more element. The focus comes back to it, because there may be several. */
function adding(kind, name, send) {
  const inputs = kind.names.map(title => title && h('input', {'aria-label': `New ${title.toLowerCase()}`, placeholder: title, class: 'mono', spellcheck: 'false', autocomplete: 'off'}));
  const problem = h('p', {class: 'problem', role: 'alert'});
  const form = h('form', {class: 'stack adding'}, h('div', {class: 'row'}, inputs.filter(Boolean), h('button', {class: 'button'}, 'Add')), problem);
  form.addEventListener('submit', event => {
    event.preventDefault();
    attempt(form, problem, async () => {
      try {
        await send(kind.add(name, inputs.map(input => input ? input.value : '')), '.adding input');
      } catch (refused) {
        throw refused.status === 412 ? new Refusal(412, 'This element exists already. Change it in the table.') : refused;
      }
    });
  });
  return form;
}

async function attempt(form, problem, step) {
  const buttons = form.querySelectorAll('button');
  buttons.forEach(button => button.disabled = true);
  setText(problem, '');
  try {
    await step();
  } catch (refused) {
    setText(problem, refused.message);
  }
  buttons.forEach(button => button.disabled = false);
}
