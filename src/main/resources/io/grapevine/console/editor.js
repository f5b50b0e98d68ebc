import {h, setText} from './dom.js';
import {changesBetween, indented} from './json-edit.js';

const TYPES = {'text/plain; charset=utf-8': 'Text', 'application/json': 'JSON', '': 'A file'};

/** The line end of a text: a form has only one kind of them. Null if the text has several. */
export function lineEndOf(text) {
  const ends = new Set(text.match(/\r\n|\r|\n/g) ?? ['\n']);
  return ends.size === 1 ? [...ends][0] : null;
}

/**
 * A form that writes an entry.
 *
 * @param key the key; for a new entry how it may begin
 * @param entry the entry that is changed; missing for a new one
 * @param secondsLeft null if it does not end
 * @param database where it is
 * @param onDone gets the key when it was written, or null
 */
export function editor({key, entry, secondsLeft = null, database, onDone}) {
  const isDocument = entry?.type === 'document';
  const name = h('input', {id: 'edit-key', value: key, required: true, spellcheck: 'false', autocomplete: 'off', class: 'mono'});
  const type = h('select', {id: 'edit-type'}, Object.entries(TYPES).map(([value, label]) => h('option', {value}, label)));
  const text = h('textarea', {id: 'edit-text', spellcheck: 'false', value: isDocument ? indented(entry.text) : entry?.text ?? ''});
  const file = h('input', {id: 'edit-file', type: 'file'});
  const ttl = h('input', {id: 'edit-ttl', placeholder: 'the default', value: secondsLeft === null ? '' : `${Math.ceil(secondsLeft)}s`, autocomplete: 'off'});
  const problem = h('p', {class: 'problem', role: 'alert'});
  const ofText = h('div', {class: 'field'}, h('label', {for: 'edit-text'}, 'Value'), text);
  const ofFile = h('div', {class: 'field', hidden: true}, h('label', {for: 'edit-file'}, 'File'), file);
  type.addEventListener('change', () => {
    ofText.hidden = type.value === '';
    ofFile.hidden = type.value !== '';
  });
  const save = h('button', {class: 'button primary'}, 'Save');
  const form = h('form', {class: 'stack editor'},
      h('h2', {class: entry ? 'mono title' : 'title'}, entry ? key : 'New entry'),
      !entry && h('div', {class: 'field'}, h('label', {for: 'edit-key'}, 'Key'), name),
      !entry && h('div', {class: 'field'}, h('label', {for: 'edit-type'}, 'Type'), type),
      ofText, ofFile,
      isDocument ? h('p', {class: 'quiet small'}, 'Only the fields that you change are written. The TTL stays as it is.')
          : h('div', {class: 'field'}, h('label', {for: 'edit-ttl'}, 'TTL (such as 10m, 2h or 7d)'), ttl),
      problem,
      h('div', {class: 'row'}, save, h('button', {class: 'button', type: 'button', onclick: () => onDone(null)}, 'Cancel')));
  form.addEventListener('submit', async event => {
    event.preventDefault();
    const chosen = entry ? entry.contentType : type.value;
    const body = chosen === '' ? file.files[0] : text.value.replaceAll('\n', lineEndOf(entry?.text ?? ''));
    const refused = body === undefined ? 'Choose a file.' : isDocument || chosen.startsWith('application/json') ? jsonProblem(text.value) : null;
    if (refused) {
      setText(problem, refused);
      return;
    }
    save.disabled = true;
    try {
      if (!isDocument) {
        await database.put(entry ? key : name.value, body, chosen || file.files[0].type || 'application/octet-stream', ttl.value.trim(), entry);
      } else {
        const changes = changesBetween(entry.text, text.value);
        await (changes.length > 0 && database.changeDocument(key, changes, entry));
      }
      onDone(entry ? key : name.value);
    } catch (failure) {
      setText(problem, failure.status !== 412 ? failure.message
          : entry ? 'The value has changed since you opened it. Copy your text, cancel, and edit the new value.' : 'This key exists already. Open it to change it.');
      save.disabled = false;
    }
  });
  return form;
}

function jsonProblem(text) {
  try {
    JSON.parse(text.replace(/^\ufeff/, ''));
    return null;
  } catch (wrong) {
    return `This is not valid JSON: ${wrong.message}.`;
  }
}
