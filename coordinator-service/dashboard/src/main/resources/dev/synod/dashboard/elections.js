// Elections: who leads, who would follow.

import {operation} from './caller.js';
import {element} from './dom.js';
import {link, number} from './format.js';
import {showList} from './list.js';
import {facts, showThing} from './thing.js';

export function show(main, route, api) {
  return route.name ? one(main, route, api) : all(main, route, api);
}

function all(main, route, api) {
  return showList(main, route, api, {
    title: 'Elections',
    about: 'In each election, one process leads. If it fails, the next candidate takes over. The keys of '
      + 'partitions have their own page.',
    field: 'elections',
    query: {keys: false},
    topic: 'synod.elections',
    orders: {changed: 'newest leader first'},
    name: (election) => election.election,
    nothing: 'There are no candidates.',
    columns: [
      {title: 'Election', cell: (election) => link('election', election.election)},
      {title: 'Leader', cell: (election) => leader(election)},
      {title: 'Value', cell: (election) => election.leader?.value ?? ''},
      {title: 'Others', number: true, cell: (election) => others(election)},
    ],
  });
}

function leader({leader}) {
  return leader ? link('session', leader.session, leader.candidate) : element('span', {class: 'bad'}, 'nobody');
}

function others({candidates, leader}) {
  const count = candidates.length - (leader ? 1 : 0);
  return element('span', {class: count === 0 ? 'warning' : null, title: count === 0 ? 'Nobody could take over' : null},
    number(count));
}

function one(main, route, api) {
  const path = `/v1${api.path('elections', route.name)}`;
  return showThing(main, route, api, {
    kind: 'election',
    path,
    topic: 'synod.elections',
    key: route.name,
    state: (election) => [
      element('h2', {}, election.leader ? 'Leader' : 'Nobody leads'),
      election.leader ? facts([
        ['Process', link('session', election.leader.session)],
        ['Candidate', election.leader.candidate],
        ['Value', election.leader.value || null],
        ['Term', element('code', {}, String(election.term))],
      ]) : null,
      candidates(election, path, api),
    ],
  });
}

function candidates({candidates, leader}, path, api) {
  const others = candidates.filter((candidate) => candidate.candidate !== leader?.candidate);
  return others.length === 0 ? element('p', {class: 'warning'}, 'Nobody else could take over.') : [
    element('h2', {}, 'Next leaders, in this order'),
    element('ol', {class: 'queue'}, others.map((candidate) => element('li', {'data-key': candidate.candidate},
      link('session', candidate.session, candidate.candidate),
      candidate.priority ? element('span', {class: 'muted'}, ` priority ${candidate.priority}`) : null,
      operation('Make it the leader',
        `${candidate.candidate} leads at once instead of ${leader?.candidate ?? 'nobody'}.`,
        (reason) => api.send('POST', `${path}/transfer`, {to: candidate.candidate, reason}))))),
  ];
}
