import {getJson, pathOf, request} from './api.js';
import {announce, confirmed, h, namedRow, notice, setText, show} from './dom.js';
import {count, duration, printable} from './format.js';

const MOST = 200;
const COLUMNS = ['Lock', 'Holder', 'Expires in', 'Token', ''];
const LOOK_MILLIS = 2000;

/** Who holds which lock. */
export function open(root, {access}) {
  const rows = h('tbody');
  const state = h('p', {class: 'quiet', role: 'status'});
  let timer = 0;
  let problem = null;

  async function look() {
    clearTimeout(timer);
    if (!root.isConnected) {
      return;
    }
    let pages;
    try {
      pages = await Promise.all(access.asked().map(prefix => getJson(`v1/locks?${new URLSearchParams({prefix, limit: MOST})}`)));
    } catch (refused) {
      if (problem !== refused.message) {
        problem = refused.message;
        showProblem(refused);
      }
      if (refused.status !== 404) {
        timer = setTimeout(look, LOOK_MILLIS);
      }
      return;
    }
    problem = null;
    if (!rows.isConnected) {
      root.replaceChildren(heading(), state, h('div', {class: 'scroll'}, h('table', {class: 'listed'},
          h('thead', null, h('tr', null, COLUMNS.map(name => h('th', {scope: 'col'}, name)))), rows)));
    }
    // Under these names, the route shows the leader of strong keys. They are no locks that anybody can take or release.
    const locks = pages.flatMap(page => page.locks).filter(lock => !lock.name.startsWith('redis.oneWriter/'));
    show(rows, locks, lock => `${lock.token} ${lock.name}`, lock => row(lock, access, look),
        (element, lock) => setText(element.children[2], duration(lock.ttl)));
    rows.closest('table').hidden = locks.length === 0;
    setText(state, locks.length === 0 ? 'Nobody holds a lock.' : pages.every(page => page.next === null) ? '' : `These are the first ${count(locks.length)}.`);
    timer = setTimeout(look, LOOK_MILLIS);
  }

  function showProblem(refused) {
    root.replaceChildren(heading(), notice('The locks cannot be listed', refused.message));
  }

  root.replaceChildren(heading());
  look();
  return {close: () => clearTimeout(timer)};
}

function heading() {
  return h('div', {class: 'headline'}, h('h1', null, 'Locks'), h('p', {class: 'lede'}, 'A lock has one holder at a time in the whole cluster.'));
}

function row(lock, access, onChange) {
  const release = async () => {
    if (await confirmed(`Release ${printable(lock.name)}?`, `${lock.holder ?? 'Its holder'} loses it, and may not notice at once. Somebody else can get it then.`, 'Release it')) {
      await request('DELETE', `${pathOf('v1/locks/', lock.name)}?token=${lock.token}`).catch(refused => announce(refused.message));
      onChange();
    }
  };
  return namedRow(['', ...COLUMNS.slice(1)], h('td', null, h('span', {class: 'mono key'}, printable(lock.name))), h('td', null, lock.holder ?? h('span', {class: 'quiet'}, 'without a name')),
      h('td', null, duration(lock.ttl)), h('td', {class: 'mono small quiet'}, lock.token),
      h('td', {class: 'actions'}, access.may('write', lock.name) && h('button', {class: 'plain lost', type: 'button', onclick: release}, 'Release')));
}
