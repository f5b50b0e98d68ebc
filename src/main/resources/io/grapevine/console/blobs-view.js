import {authorization, getJson, pathOf, Refusal, request, sentence} from './api.js';
import {announce, confirmed, h, namedRow, notice, setText, show} from './dom.js';
import {bytes, counted, duration, printable} from './format.js';

const PAGE = 100;
const COLUMNS = ['Key', 'Size', 'Type', 'Ends', ''];

/** Whether the node is known to keep no blobs. A caller who may list nothing is not told. */
export async function areOff(access) {
  const [prefix] = access.listed();
  return prefix !== undefined && getJson(`v1/blobs?${new URLSearchParams({prefix, limit: 1})}`)
      .then(() => false, refused => refused.status === 404);
}

/** Large values, which are spread over the nodes in parts. */
export function open(root, {access}) {
  const rows = h('tbody');
  const state = h('p', {class: 'quiet', role: 'status'});
  const more = h('button', {class: 'button', type: 'button', onclick: () => load(true)}, 'More');
  let found = [];
  /** For each prefix, behind which key the next page begins. */
  let next = new Map();

  async function load(isMore = false) {
    try {
      const wanted = isMore ? [...next] : access.asked().map(prefix => [prefix, '']);
      const pages = await Promise.all(wanted.map(([prefix, after]) => getJson(`v1/blobs?${new URLSearchParams({prefix, after, limit: PAGE})}`)));
      found = [...isMore ? found : [], ...pages.flatMap(page => page.blobs)];
      next = new Map(wanted.map(([prefix], index) => [prefix, pages[index].next]).filter(([, after]) => after !== null));
    } catch (refused) {
      root.replaceChildren(heading(), notice(refused.status === 404 ? 'This cluster keeps no blobs' : 'The blobs cannot be listed',
          refused.status === 404 ? 'Blobs are values of up to 1 GiB in files that are spread over the nodes. Set blobs.directory in the config of each node.' : refused.message));
      return;
    }
    if (!rows.isConnected) {
      root.replaceChildren(heading(), access.mayWriteSome() ? uploadForm(() => load()) : '', state,
          h('div', {class: 'scroll'}, h('table', {class: 'blobs-list listed'},
              h('thead', null, h('tr', null, COLUMNS.map(name => h('th', {scope: 'col', class: name === 'Size' && 'number'}, name)))), rows)), more);
    }
    show(rows, found, blob => blob.key + blob.etag, blob => row(blob, access, () => load()));
    setText(state, found.length === 0 ? 'There are no blobs yet.' : '');
    rows.closest('table').hidden = found.length === 0;
    more.hidden = next.size === 0;
  }

  root.replaceChildren(heading());
  load();
  return {};
}

function heading() {
  return h('div', {class: 'headline'}, h('h1', null, 'Blobs'),
      h('p', {class: 'lede'}, 'Values of up to 1 GiB, erasure-coded across the disks of the nodes, so that they survive the loss of some nodes.'));
}

function uploadForm(onDone) {
  const key = h('input', {id: 'blob-key', autocomplete: 'off', spellcheck: 'false', placeholder: 'models/7'});
  const file = h('input', {id: 'blob-file', type: 'file', required: true});
  const button = h('button', {class: 'button primary'}, 'Upload');
  const progress = h('progress', {max: '1', value: '0', 'aria-label': 'Upload', hidden: true});
  const state = h('p', {class: 'small', role: 'status'});
  const form = h('form', {class: 'card upload'},
      h('div', {class: 'field'}, h('label', {for: 'blob-file'}, 'File'), file),
      h('div', {class: 'field'}, h('label', {for: 'blob-key'}, 'Key'), key), button, progress, state);
  file.addEventListener('change', () => {
    key.value ||= file.files[0]?.name ?? '';
  });
  form.addEventListener('submit', async event => {
    event.preventDefault();
    button.disabled = true;
    try {
      const name = key.value || file.files[0].name;
      if (!await mayStore(name)) {
        return;
      }
      progress.hidden = false;
      await upload(name, file.files[0], (sent, all) => {
        progress.value = all === 0 ? 1 : sent / all;
        setText(state, sent === all ? 'The nodes write it to their disks …' : `${bytes(sent)} of ${bytes(all)}`);
      });
      state.className = 'small good';
      setText(state, 'Stored.');
      form.reset();
      onDone();
    } catch (refused) {
      state.className = 'small problem';
      setText(state, refused.message);
    } finally {
      button.disabled = false;
      progress.hidden = true;
    }
  });
  return form;
}

/** Asks before another blob is replaced. Who may not read it cannot know of it. */
async function mayStore(key) {
  const found = await request('HEAD', pathOf('v1/blobs/', key), {accept: [401, 403, 404]});
  return !found.ok || confirmed(`Replace ${printable(key)}?`, 'There is a blob with this key already.', 'Replace it');
}

/** Only this old interface tells how much has been sent. */
function upload(key, file, onProgress) {
  return new Promise((resolve, reject) => {
    const sending = new XMLHttpRequest();
    sending.open('PUT', pathOf('v1/blobs/', key));
    sending.setRequestHeader('Content-Type', file.type || 'application/octet-stream');
    Object.entries(authorization()).forEach(header => sending.setRequestHeader(...header));
    sending.upload.onprogress = event => onProgress(event.loaded, event.total);
    sending.onerror = () => reject(new Refusal(0, 'The connection was lost.'));
    sending.onload = () => {
      if (sending.status < 300) {
        resolve();
        return;
      }
      let detail = `The node answered ${sending.status}`;
      try {
        detail = JSON.parse(sending.responseText).detail ?? detail;
      } catch {
        // Something on the way has answered.
      }
      reject(new Refusal(sending.status, sentence(detail)));
    };
    sending.send(file);
  });
}

function row(blob, access, onChange) {
  const parts = h('div', {class: 'parts', role: 'status'});
  const check = h('button', {class: 'plain', type: 'button'}, 'Check');
  check.addEventListener('click', async () => {
    check.disabled = true;
    try {
      showParts(parts, await getJson(`${pathOf('v1/blobs/', blob.key)}/availability`));
    } catch (refused) {
      setText(parts, refused.message);
    }
    check.disabled = false;
  });
  const actions = [
    access.may('read', blob.key) && check,
    access.may('read', blob.key) && h('button', {class: 'plain', type: 'button', onclick: event => download(blob, event.target)}, 'Download'),
    access.may('write', blob.key) && h('button', {class: 'plain lost', type: 'button', onclick: () => remove(blob, onChange)}, 'Remove'),
  ];
  return namedRow(['', ...COLUMNS.slice(1)], h('td', null, h('span', {class: 'mono key'}, printable(blob.key)), parts), h('td', {class: 'number'}, bytes(blob.size)),
      h('td', {class: 'small quiet'}, blob.contentType), h('td', {class: 'small'}, blob.ttl === null ? 'never' : `in ${duration(blob.ttl)}`),
      h('td', {class: 'actions'}, actions));
}

/** Each part is a square with its node below. */
function showParts(element, {available, needed, verified, parts}) {
  element.replaceChildren(
      h('p', {class: `small ${available ? 'good' : 'lost'}`},
          available ? `It can be read: ${counted(verified, 'part')} proved, ${needed} needed.` : `It cannot be read now: ${verified} of ${needed} needed parts proved.`),
      h('ul', null, parts.map(part => {
        const isThere = part.problem === null && part.verified > 0;
        return h('li', {class: isThere ? 'good' : 'lost', title: part.problem ?? `${part.verified} of ${part.asked} pieces proved`},
            h('i'), part.holder ?? 'nobody', h('span', {class: 'unseen'}, isThere ? ' has its part' : ` does not: ${part.problem}`));
      })));
}

async function download(blob, button) {
  button.disabled = true;
  try {
    const answer = await request('GET', pathOf('v1/blobs/', blob.key));
    const url = URL.createObjectURL(await answer.blob());
    h('a', {href: url, download: blob.key.split('/').at(-1)}).click();
    setTimeout(() => URL.revokeObjectURL(url), 60000);
  } catch (refused) {
    announce(refused.message);
  }
  button.disabled = false;
}

async function remove(blob, onChange) {
  if (await confirmed(`Remove ${printable(blob.key)}?`, 'All nodes delete their parts of it.', 'Remove it')) {
    await request('DELETE', pathOf('v1/blobs/', blob.key), {headers: {'If-Match': blob.etag}}).catch(refused => announce(refused.message));
    onChange();
  }
}
