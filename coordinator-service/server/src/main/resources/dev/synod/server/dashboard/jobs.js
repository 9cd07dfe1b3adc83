// Jobs: each firing runs once in the whole cluster.

import {operation} from './caller.js';
import {element} from './dom.js';
import {link, number, since} from './format.js';
import {showList} from './list.js';
import {facts, showThing} from './thing.js';
import {moment} from './time.js';

const TONES = {claimed: 'good', succeeded: '', skipped: 'muted', failed: 'bad', abandoned: 'bad'};
const WORDS = {claimed: 'runs now', abandoned: 'its process ended'};

export function show(main, route, api) {
  return route.name ? one(main, route, api) : all(main, route, api);
}

function all(main, route, api) {
  return showList(main, route, api, {
    title: 'Jobs',
    about: 'Scheduled jobs that run once in the whole cluster.',
    field: 'jobs',
    topic: 'synod.runs',
    orders: {run: 'newest run first'},
    name: (job) => job.job,
    nothing: 'No job has run yet.',
    columns: [
      {title: 'Job', cell: (job) => link('job', job.job)},
      {title: 'Newest run', cell: (job) => (job.newest ? [since(job.newest.claimedAt), ' ago'] : '')},
      {title: 'Result', cell: (job) => (job.newest ? outcome(job.newest) : '')},
      {title: 'By', cell: (job) => (job.newest ? link('session', job.newest.session, job.newest.runner) : '')},
      {title: 'Paused', cell: (job) => (job.paused
        ? element('span', {class: 'warning'}, job.paused.reason) : '')},
    ],
  });
}

function outcome(run) {
  return element('span', {class: TONES[run.state]}, WORDS[run.state] ?? run.state);
}

function one(main, route, api) {
  const path = `/v1${api.path('jobs', route.name)}`;
  const pause = `${path}/pause`;
  return showThing(main, route, api, {
    kind: 'job',
    path,
    topic: 'synod.runs',
    key: route.name,
    read: async () => {
      const [{jobs}, {runs}] = await Promise.all([
        api.get(`/v1/jobs?${new URLSearchParams({prefix: route.name, limit: 1, consistency: 'local'})}`),
        api.get(`${path}/runs?limit=20&consistency=local`)]);
      return {paused: jobs.find((job) => job.job === route.name)?.paused, runs};
    },
    state: (job) => [
      job.paused ? [element('h2', {}, 'Paused'), facts([
        ['Reason', job.paused.reason], ['By', job.paused.by], ['For', since(job.paused.pausedAt)]])] : null,
      element('h2', {}, job.runs.length ? 'Newest runs' : 'It has not run'),
      runs(job.runs),
    ],
    operations: (job) => [job.paused
      ? operation('Resume the job', 'Its next firing runs again.', () => api.send('DELETE', pause))
      : operation('Pause the job', 'No new run begins until somebody resumes it. A run that has begun goes on.',
        (reason) => api.send('PUT', pause, {reason}))],
  });
}

function runs(runs) {
  return runs.length === 0 ? null : element('ol', {class: 'queue'}, runs.map((run) =>
    element('li', {'data-key': run.firing}, element('time', {datetime: run.firing}, moment(run.firing)), ' ',
      outcome(run), ' by ', link('session', run.session, run.runner),
      run.attempt > 1 ? ` (attempt ${number(run.attempt)} of ${number(run.maxAttempts)})` : null,
      run.detail ? element('span', {class: 'muted'}, ` ${run.detail}`) : null)));
}
