// Jobs: each firing runs once in the whole cluster.

import {operation} from './caller.js';
import {element} from './dom.js';
import {address, at, link, number, plural, since} from './format.js';
import {bars} from './job-bars.js';
import {aborts, outcome, runNow, runTable, took} from './job-runs.js';
import {showList} from './list.js';
import {refresh} from './live.js';
import {facts, showThing} from './thing.js';

const FIRINGS = 20;

export function show(main, route, api) {
  return route.name ? one(main, route, api) : all(main, route, api);
}

function all(main, route, api) {
  return showList(main, route, api, {
    title: 'Jobs',
    about: 'Scheduled jobs that run once in the whole cluster, each with its newest run.',
    field: 'jobs',
    topic: 'synod.runs',
    orders: {run: 'newest run first'},
    name: (job) => job.job,
    nothing: 'No instance has had a job yet.',
    columns: [
      {title: 'Job', cell: (job) => link('job', job.job)},
      {title: 'Began', cell: ({newest}) => newest && at(newest.claimedAt)},
      {title: 'Took', number: true, cell: ({newest}) => newest && took(newest, false)},
      {title: 'Outcome', cell: ({newest}) => newest && outcome(newest)},
      {title: 'By', cell: ({newest}) => newest && link('session', newest.session, newest.runner)},
      {title: 'Next firing', cell: (job) => job.nextFiring && at(job.nextFiring)},
      {title: 'Note', cell: (job) => notes(job).map((note, i) => [i > 0 && '; ', note])},
    ],
  });
}

function notes(job) {
  return [
    job.paused && element('span', {class: 'warning'}, `paused: ${job.paused.reason}`),
    job.overdueSince && element('span', {class: 'bad'}, 'overdue for ', since(job.overdueSince)),
    job.missed > 0 && element('span', {class: 'warning'}, `${number(job.missed)} missed in the last day`),
    job.waiting > 0 && `${plural(job.waiting, 'run')} waiting`,
  ].filter(Boolean);
}

function one(main, route, api) {
  const path = `/v1${api.path('jobs', route.name)}`;
  const pause = `${path}/pause`;
  let pages = route.query.getAll('before'); // for each page before the one that is shown, its `next`
  const move = (text, isPossible, to) => element('button', {type: 'button', disabled: !isPossible, onclick: () => {
    pages = to;
    const query = new URLSearchParams(to.map((next) => ['before', next]));
    history.replaceState(null, '', `${address('job', route.name)}${query.size ? `?${query}` : ''}`);
    refresh();
  }}, text);
  return showThing(main, route, api, {
    kind: 'job',
    path,
    topic: 'synod.runs',
    key: route.name,
    read: async () => {
      const newer = pages;
      const query = new URLSearchParams({limit: FIRINGS, consistency: 'local'});
      newer.forEach((next) => query.set('before', next));
      try {
        const [job, page] = await Promise.all([
          api.get(`${path}?consistency=local`), api.get(`${path}/firings?${query}`)]);
        const isAtWork = [job.newest, ...page.firings].some((run) => run?.state === 'claimed');
        return {...job, ...page, newer, path, isAtWork};
      } catch (failure) {
        if (failure.status !== 404) {
          throw failure;
        }
        // A poller has no runs, but its instance reports a call that hangs.
        const {reasons} = await api.get(`${path}/explanation?consistency=local`);
        return {isUnknown: true, firings: [], newer: [], path, isAtWork: reasons.some(({code}) => code === 'hung')};
      }
    },
    state: (job) => (job.isUnknown
      ? element('h2', {}, job.isAtWork ? 'A call hangs' : 'The cluster does not know this job') : state(job)),
    below: ({firings, next, newer, ...job}) => (firings.length > 0 || newer.length > 0)
      && element('section', {'aria-labelledby': 'runs'},
        element('h2', {id: 'runs'}, 'Runs'),
        firings.length > 0 && [bars(firings), runTable(firings, job)],
        Boolean(next || newer.length > 0) && element('div', {class: 'foot'}, element('p', {}),
          element('div', {class: 'buttons', tabindex: -1},
            move('Newer', newer.length > 0, newer.slice(0, -1)), move('Older', Boolean(next), [...newer, next])))),
    // The API pauses any name. A mistyped one would seem paused, while the real job goes on.
    operations: (job) => [!job.isUnknown && runNow(job), job.isAtWork && aborts(job), !job.isUnknown && (job.paused
      ? operation('Resume the job', 'Its next firing runs again.', () => api.send('DELETE', pause), '', 'pause')
      : operation('Pause the job', 'No new run begins until somebody resumes it. A run that has begun goes on.',
        (reason) => api.send('PUT', pause, {reason}), '', 'pause'))],
  });
}

function state(job) {
  const {paused} = job;
  return [
    element('h2', {class: job.overdueSince && !paused ? 'bad' : null},
      paused ? 'Paused' : job.overdueSince ? 'Overdue' : job.schedule ? 'Scheduled' : 'No schedule is known'),
    facts([
      ['Reason', paused?.reason],
      ['Paused by', paused?.by],
      ['Paused for', paused && since(paused.pausedAt)],
      ['Overdue since', job.overdueSince && at(job.overdueSince)],
      ['Schedule', job.schedule && element('code', {}, job.schedule)],
      ['Next firing', job.nextFiring && at(job.nextFiring)],
      ['Instances', job.schedule || job.instances > 0
        ? element('span', {class: job.instances === 0 ? 'bad' : null}, number(job.instances)) : null],
      ['Last success', job.lastSuccessAt ? [since(job.lastSuccessAt), ' ago'] : 'none is stored'],
      ['Missed in a day', job.missed > 0 ? element('span', {class: 'warning'}, number(job.missed)) : null],
    ]),
  ];
}
