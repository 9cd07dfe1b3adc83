// The first page: how the cluster is, what needs attention, and what changed last.

import {isOfApplication} from './api.js';
import {operation} from './caller.js';
import {writesChart} from './chart.js';
import {element, replace} from './dom.js';
import {eventList} from './events.js';
import {bytes, duration, number, plural} from './format.js';
import {follow, recent} from './live.js';
import {reasonText} from './thing.js';
import {waitTable} from './waits.js';

const CHANGES = 25;
const WAITS = 5;
const PROBLEMS_EVERY_MILLIS = 5_000;
const SILENT_MILLIS = 3_000;

export function show(main, route, api) {
  const headline = element('h1', {}, 'Overview');
  const problems = element('section', {'aria-labelledby': 'problems', hidden: true});
  const waits = element('section', {'aria-labelledby': 'waits', hidden: true});
  const nodes = element('section', {'aria-labelledby': 'nodes'});
  const changes = element('div', {});
  const chart = writesChart();
  let checkedAt = 0;

  replace(main, headline, problems,
    element('div', {class: 'columns'}, nodes, chart.section),
    waits,
    element('section', {}, element('h2', {}, 'What changed last'), changes));

  api.get('/v1/cluster').catch((failure) => replace(nodes, element('p', {class: 'bad'}, failure.message)));
  const unfollow = follow((message) => {
    replace(headline, summary(message.cluster));
    replace(nodes, message.cluster.database ? sharedLog(message.cluster) : members(message.cluster, api));
    replace(changes, recent.length ? eventList(recent.slice(0, CHANGES))
      : element('p', {class: 'muted'}, 'Nothing yet.'));
    chart.update();
    if (Date.now() - checkedAt > PROBLEMS_EVERY_MILLIS) {
      checkedAt = Date.now();
      check(problems, api);
      showWaits(waits, api);
    }
  }, () => {
    checkedAt = 0;
  }, () => {
    replace(headline, 'Overview');
    problems.hidden ||= problems.className === 'calm'; // nobody knows whether there are still none
  });
  return () => {
    unfollow();
    chart.end();
  };
}

function summary(cluster) {
  const {president, members, database} = cluster;
  if (database) {
    return [element('span', {class: `dot ${database.obstacle ? 'bad' : 'good'}`}),
      database.obstacle ? 'The log in the database is not served' : 'The database keeps the log'];
  }
  if (president === null) {
    return [element('span', {class: 'dot bad'}), 'No president: nothing can change now'];
  }
  const lost = members.filter((member) => isLost(member, cluster));
  const good = lost.length === 0;
  const joining = members.find((member) => member.role !== 'voter');
  const working = !isVoter(cluster) ? 'This node works'
    : joining ? `Node ${joining.id} does not vote yet` : `All ${members.length} nodes work`;
  const state = members.length === 1 ? `Node ${members[0].id} works alone` : good ? working
    : `${plural(lost.length, 'node')} of ${members.length} ${lost.length === 1 ? 'does' : 'do'} not answer`;
  return [element('span', {class: `dot ${good ? 'good' : 'bad'}`}), state,
    members.length === 1 ? '' : `, and node ${president} presides`];
}

/** Whether the node that shows this page is a voter. */
function isVoter(cluster) {
  return cluster.members.some((member) => member.id === cluster.self && member.role === 'voter');
}

/** Only the president hears from every node. */
function isLost(member, cluster) {
  return member.state === 'unreachable'
    || (cluster.president === cluster.self && member.id !== cluster.self && member.lastHeardMillis > SILENT_MILLIS);
}

function sharedLog({database, memory}) {
  return [
    element('h2', {id: 'nodes'}, 'Database'),
    element('p', {}, database.url),
    element('p', {class: 'muted'},
      `${bytes(memory.used)} of ${bytes(memory.limit)} in use · ${number(database.row)} rows written`),
  ];
}

function members(cluster, api) {
  return [
    element('h2', {id: 'nodes'}, `Cluster ${cluster.clusterId}`),
    element('div', {class: 'table'}, element('table', {},
      element('thead', {}, element('tr', {}, ['Node', 'State', 'Behind', 'Release'].map((title) =>
        element('th', {scope: 'col', class: title.toLowerCase()}, title)))),
      element('tbody', {}, cluster.members.map((member) => element('tr', {'data-key': member.id},
        element('th', {scope: 'row'}, String(member.id), member.id === cluster.self
          ? element('span', {class: 'muted'}, ' this one') : null,
        element('div', {class: 'muted small'}, member.address)),
        element('td', {}, state(member, cluster), !canPreside(member, cluster) ? null
          : [' ', operation('Make it president', `Node ${member.id} presides instead of node ${cluster.president}.`,
            (reason) => api.send('POST', '/v1/cluster/transfer', {to: member.id, reason}))]),
        element('td', {}, behind(member, cluster)),
        element('td', {class: 'release'}, member.release ?? '')))))),
    element('p', {class: 'muted'},
      `${bytes(cluster.memory.used)} of ${bytes(cluster.memory.limit)} in use`,
      cluster.observers ? ` · ${plural(cluster.observers, 'sidecar')}` : null,
      isVoter(cluster) ? null : ' · only a voter sees whether the other voters work',
      ` · at position ${cluster.chosenThrough}`),
  ];
}

/** Only a president can hand its office over, and only to a voter that answers and has caught up. */
function canPreside(member, cluster) {
  return !isOfApplication && cluster.president !== null && member.id !== cluster.president && member.role === 'voter'
    && member.state === 'following' && !isLost(member, cluster);
}

function state(member, cluster) {
  if (member.id === cluster.president) {
    return element('strong', {class: 'president'}, 'president');
  }
  if (isLost(member, cluster)) {
    const silent = member.lastHeardMillis ? ` for ${duration(member.lastHeardMillis)}` : '';
    return element('span', {class: 'bad'}, `does not answer${silent}`);
  }
  const words = {'catching-up': 'catches up', following: 'follows'};
  return element('span', {}, words[member.state] ?? member.state, member.role === 'voter' ? '' : ', does not vote');
}

/** In decrees. Each node knows it of itself, and the president of all. */
function behind(member, cluster) {
  const applied = member.id === cluster.self ? cluster.appliedThrough : member.chosenThrough;
  if (isLost(member, cluster) || applied === 0 || (cluster.president !== cluster.self && member.id !== cluster.self)) {
    return '';
  }
  const count = Math.max(0, cluster.chosenThrough - applied);
  return element('span', {class: count > 1000 ? 'warning' : 'muted'}, count === 0 ? 'no' : plural(count, 'decree'));
}

async function showWaits(place, api) {
  const longest = await api.get(`/v1/waits?limit=${WAITS}`).catch(() => ({total: 0}));
  place.hidden = longest.total === 0;
  replace(place, !place.hidden && [element('h2', {id: 'waits'}, 'Longest waits'), waitTable(longest)]);
}

async function check(place, api) {
  try {
    const {problems} = await api.get('/v1/problems');
    replace(place,
      element('h2', {id: 'problems'}, problems.length ? plural(problems.length, 'problem') : 'No problems'),
      element('ul', {class: 'problems'}, problems.map((problem) =>
        element('li', {class: problem.severity}, reasonText(problem)))));
    place.className = problems.length ? 'alarm' : 'calm';
    place.hidden = false;
  } catch {
    place.hidden = true;
  }
}
