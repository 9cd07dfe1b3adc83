// Locks: who holds them, who waits.

import {operation, remove} from './caller.js';
import {element} from './dom.js';
import {at, enumerate, link, number, plural, since} from './format.js';
import {showList} from './list.js';
import {facts, showThing} from './thing.js';

const SOME = 3;
const MOST = 100;

export function show(main, route, api) {
  return route.name ? one(main, route, api) : all(main, route, api);
}

function all(main, route, api) {
  return showList(main, route, api, {
    title: 'Locks',
    about: 'Every lock that a process holds or waits for.',
    field: 'locks',
    topic: 'synod.locks',
    orders: {held: 'longest held first', waiting: 'longest queue first'},
    name: (lock) => lock.lock,
    nothing: 'Nobody holds a lock, and nobody waits for one.',
    columns: [
      {title: 'Lock', cell: (lock) => link('lock', lock.lock)},
      {title: 'Held by', cell: (lock) => holders(lock)},
      {title: 'For', cell: (lock) => (lock.holders.length ? since(lock.holders[0].grantedAt) : '')},
      {title: 'Waiting', number: true, cell: (lock) => waiting(lock.waiting.length)},
    ],
  });
}

function holders({holders, mode}) {
  if (holders.length === 0) {
    return element('span', {class: 'warning'}, 'nobody yet');
  }
  const some = holders.slice(0, SOME).map((hold) => link('session', hold.session));
  const more = holders.length > SOME ? [`${number(holders.length - SOME)} more`] : [];
  return [...enumerate([...some, ...more]),
    mode === 'exclusive' ? null : element('span', {class: 'muted'}, ` ${mode}`)];
}

function waiting(count) {
  return element('span', {class: count ? 'warning' : 'muted'}, number(count));
}

function one(main, route, api) {
  const path = `/v1${api.path('locks', route.name)}`;
  return showThing(main, route, api, {
    kind: 'lock',
    path,
    topic: 'synod.locks',
    key: route.name,
    state: (lock) => [
      element('h2', {}, lock.holders.length ? 'Held' : 'Free'),
      lock.holders.length === 0 ? element('p', {}, 'Nobody holds this lock.') : null,
      lock.holders.map((hold) => facts([
        ['Held by', link('session', hold.session)],
        ['For', since(hold.grantedAt)],
        [hold.released ? 'Released, but kept until' : 'At most until', hold.keptUntil ? at(hold.keptUntil) : null],
        ['Mode', hold.mode === 'exclusive' ? null : hold.mode],
        ['Hold', element('code', {}, hold.hold)],
        ['Fencing token', element('code', {}, String(hold.fencingToken))],
      ])),
      queue(lock.waiting),
    ],
    operations: (lock) => [lock.holders.length ? operation('Break the lock',
      `This takes the lock from ${lock.holders.map((hold) => hold.session).join(', ')} at once. The next in the `
        + 'queue gets it. A holder that still works may not notice: only the fencing token protects what it writes to.',
      async (reason, signal) => {
        const now = await api.get(`${path}?consistency=linearizable`, {signal});
        if (tokens(now) !== tokens(lock) || !await breakIfHeld(path, reason, lock.holders.at(-1))) {
          throw new Error('The lock was not broken, because its holders have changed. Cancel, and look at it again.');
        }
      }) : null],
  });
}

/** Returns false if the hold has ended. A cluster whose upgrade is not finished cannot check this. */
async function breakIfHeld(path, reason, {fencingToken}) {
  try {
    await remove(path, reason, {fencingToken});
  } catch (error) {
    if (error.type === 'stale-fencing-token') {
      return false;
    }
    if (error.type !== 'not-upgraded') {
      throw error;
    }
    await remove(path, reason);
  }
  return true;
}

function tokens(lock) {
  return lock.holders.map((hold) => hold.fencingToken).sort().join();
}

function queue(waiting) {
  return waiting.length === 0 ? null : [
    element('h2', {}, `${plural(waiting.length, 'process', 'processes')} waiting, next first`),
    element('ol', {class: 'queue'}, waiting.slice(0, MOST).map((place) => element('li', {'data-key': place.hold},
      link('session', place.session), place.mode === 'exclusive' ? null : ` ${place.mode}`))),
    waiting.length > MOST ? element('p', {class: 'muted'}, `and ${number(waiting.length - MOST)} more`) : null,
  ];
}
