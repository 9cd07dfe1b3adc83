// Sessions: the processes that the cluster knows, and what each of them has.

import {operation, remove} from './caller.js';
import {element} from './dom.js';
import {link, number, since} from './format.js';
import {showList} from './list.js';
import {facts, showThing} from './thing.js';
import {waitTable} from './waits.js';

/** So many waits are shown, and for so many elections the leader. */
const MOST = 1000;
const SOME = 10;

export function show(main, route, api) {
  return route.name ? one(main, route, api) : all(main, route, api);
}

function all(main, route, api) {
  return showList(main, route, api, {
    title: 'Sessions',
    about: 'Each session is one process. If it no longer answers, its session ends, and others get what it had.',
    field: 'sessions',
    topic: 'synod.sessions',
    orders: {opened: 'newest first', holds: 'most locks first'},
    name: (session) => session.id,
    nothing: 'No process has a session.',
    columns: [
      {title: 'Session', cell: (session) => link('session', session.id)},
      {title: 'For', cell: (session) => since(session.openedAt)},
      {title: 'Ends after silence of', cell: (session) => session.ttl},
      {title: 'Locks', number: true, cell: (session) => number(session.holds.length)},
      {title: 'Candidate in', number: true, cell: (session) => number(session.candidacies.length)},
    ],
  });
}

function one(main, route, api) {
  const path = `/v1${api.path('sessions', route.name)}`;
  return showThing(main, route, api, {
    kind: 'session',
    path,
    topic: 'synod.sessions',
    key: route.name,
    failures: {
      'session-expired': 'This session has ended, and all that it held is released.',
      'no-such-session': 'There is no such session.',
    },
    read: async () => {
      const session = await api.get(`${path}?consistency=local`);
      const query = new URLSearchParams({session: route.name, limit: MOST});
      const [waiting, ...elections] = await Promise.all([
        `/v1/waits?${query}`,
        ...session.candidacies.slice(0, SOME).map(({election}) =>
          `/v1${api.path('elections', election)}?consistency=local`),
      ].map((more) => api.get(more).catch(() => null))); // a caller may lack the right to these
      return {...session, waiting, elections};
    },
    state: (session) => [
      element('h2', {}, 'Open'),
      facts([
        ['Process', session.process],
        ['For', since(session.openedAt)],
        ['Ends after silence of', session.ttl],
        ...Object.entries(session.metadata),
      ]),
      names('Holds', session.holds.map((hold) => link('lock', hold.lock))),
      names('Candidate in', session.candidacies.map((candidacy, i) =>
        [link('election', candidacy.election), role(candidacy, session.elections[i])])),
    ],
    below: ({waiting}) => waiting?.total > 0 && element('section', {'aria-labelledby': 'waits'},
      element('h2', {id: 'waits'}, 'Waits for'), waitTable(waiting, 'Waiter')),
    operations: () => [operation('End the session',
      'This process loses all its locks and leads at once. If it still works, it notices at its next request.',
      (reason) => remove(path, reason))],
  });
}

function role({candidate}, election) {
  if (!election?.leader) {
    return null;
  }
  const {leader} = election;
  return leader.candidate === candidate ? ': leads'
    : [': stands by, while ', link('session', leader.session), ' leads'];
}

function names(title, links) {
  return links.length === 0 ? null : [
    element('h2', {}, title),
    element('ul', {class: 'queue'}, links.map((link) => element('li', {}, link))),
  ];
}
