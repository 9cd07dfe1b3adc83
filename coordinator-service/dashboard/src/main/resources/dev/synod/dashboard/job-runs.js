// The firings of a job as a table, with a row for each attempt, and the buttons that start or abort a run.

import {send} from './api.js';
import {operation} from './caller.js';
import {element} from './dom.js';
import {at, exactDuration, lasted, link, number, since} from './format.js';
import {table} from './list.js';
import {moment} from './time.js';

/**
 * @typedef {object} Run
 * @property {string} state
 * @property {string} runner
 * @property {string} session
 * @property {number} attempt
 * @property {string} claimedAt
 * @property {?string} finishedAt
 * @property {?string} detail
 */

/** @typedef {{retry: number, notBefore: string, by?: ?string, reason?: ?string}} RunRequest */

/**
 * @typedef {object} Firing as GET /v1/jobs/{job}/firings shows it
 * @property {string} firing
 * @property {string} state
 * @property {?Run} [run]
 * @property {Run[]} earlier
 * @property {?string} [cause]
 * @property {?RunRequest} [waiting]
 * @property {?RunRequest} [begunFor]
 * @property {boolean} endedEarlier
 */

/** @typedef {{path: string, instances: number, paused?: ?object}} Job `path` is that of the API */

/** @typedef {{firing: Firing, run?: ?Run, isNewest: boolean}} Row */

/** @type {Record<string, string>} */
const TONES = {
  claimed: 'president', succeeded: 'good', skipped: 'muted', failed: 'bad', abandoned: 'bad', missed: 'warning'};

/** @type {Record<string, string>} */
const WORDS = {claimed: 'runs now', abandoned: 'no result'};

/** @type {Record<string, string>} */
const CAUSES = {
  no_instance: 'no instance was running or in touch',
  no_majority: 'the cluster could decide nothing',
  no_database: 'the database did not answer',
  paused: 'the job was paused',
  still_running: 'an earlier run was still going on',
  not_claimed: 'no instance asked for it',
  turned_off: 'its schedule was turned off',
  schedule_changed: 'a deployment changed its schedule',
};

/** @param {{state: string}} run */
export function outcome({state}) {
  return element('span', {class: TONES[state]}, WORDS[state] ?? state);
}

/**
 * Whether a run's end is only the time at which the cluster has learned of it.
 *
 * @param {Run} run
 * @param {Firing} firing
 */
export function endedEarlier(run, firing) {
  return run.state === 'abandoned' || (run === firing.run && firing.endedEarlier);
}

/**
 * @param {Run} run
 * @param {boolean} isUnsure whether it may have ended earlier
 */
export function took(run, isUnsure) {
  if (!run.finishedAt) {
    return [since(run.claimedAt), ' so far'];
  }
  return `${isUnsure || run.state === 'abandoned' ? 'at most ' : ''}${exactDuration(lasted(run))}`;
}

/**
 * @param {Firing[]} firings newest first
 * @param {Job} job
 */
export function runTable(firings, job) {
  const rows = firings.flatMap((firing) => [
    {firing, run: firing.run, isNewest: true},
    ...firing.earlier.toReversed().map((run) => ({firing, run, isNewest: false}))]);
  /** @type {{title: string, number?: boolean, cell: (row: Row) => unknown}[]} */
  const columns = [
    {title: 'Firing', cell: ({firing, isNewest}) =>
      element(isNewest ? 'strong' : 'span', {class: isNewest ? null : 'muted'}, at(firing.firing))},
    {title: 'Attempt', number: true, cell: ({run}) => (run ? number(run.attempt) : null)},
    {title: 'Began', cell: ({run}) => run && at(run.claimedAt)},
    {title: 'Took', number: true, cell: ({run, firing}) => run && took(run, endedEarlier(run, firing))},
    {title: 'By', cell: ({run}) => run && link('session', run.session, run.runner)},
    {title: 'Outcome', cell: (row) => [outcome(row.run ?? row.firing), remarks(row), buttons(row, job)]},
  ];
  const name = (/** @type {Row} */ row) => `${row.firing.firing} ${row.isNewest ? '' : row.run?.attempt}`;
  return element('div', {class: 'table cards runs'}, table({name, columns}, rows));
}

/** @param {Row} row */
function remarks({firing: {cause, waiting, begunFor}, run, isNewest}) {
  return [
    isNewest && cause && `: ${CAUSES[cause] ?? cause}`,
    run?.detail && element('div', {class: 'data detail'}, run.detail),
    isNewest && begunFor && element('div', {class: 'muted'}, origin(begunFor)),
    isNewest && waiting && element('div', {class: 'warning'}, origin(waiting),
      waiting.retry > 0 ? [' is due at ', at(waiting.notBefore)] : ' (not begun yet)'),
  ].filter(Boolean);
}

/** @param {RunRequest} request */
function origin({retry, by, reason}) {
  return retry > 0 ? `retry ${retry}` : `requested by ${by}${reason ? `: ${reason}` : ''}`;
}

/**
 * @param {Row} row
 * @param {Job} job
 */
function buttons({firing, isNewest}, job) {
  const time = moment(firing.firing);
  const canStart = !job.paused && firing.state !== 'claimed' && !(firing.waiting && firing.waiting.retry === 0);
  const force = firing.state === 'succeeded';
  return isNewest && element('div', {class: 'actions', 'data-key': 'actions', tabindex: -1},
    canStart && operation(firing.run ? 'Run again' : 'Make it up',
      `One instance runs the job with the firing time ${time}.${whoRuns(job)}`,
      start(job, {firing: firing.firing, force}),
      force ? 'This firing has succeeded. Do its work a second time.' : ''),
    firing.waiting && operation(firing.waiting.retry > 0 ? 'Drop the retry' : 'Drop the request',
      `The run that waits for the firing of ${time} does not begin.`,
      () => send('DELETE', `${job.path}/run-requests/${firing.firing}`, undefined)));
}

/** @param {Job} job */
export function runNow(job) {
  return job.paused ? null : operation('Run now',
    `One instance runs the job, with the present time as its firing time.${whoRuns(job)}`, start(job, {}));
}

/** @param {Job} job */
export function aborts({path}) {
  return [
    operation('Abort', 'The instances interrupt the calls of this job. A run fails when its thread has ended.',
      () => send('POST', `${path}/abort`, {})),
    operation('Abort by force', 'The instances interrupt the calls of this job. Its runs fail at once, for good.',
      () => send('POST', `${path}/abort`, {force: true}),
      'The next run may begin while a thread of this one still works.'),
  ];
}

/** @param {Job} job */
function whoRuns({instances}) {
  return instances > 0 ? '' : ' No instance has this job now, so the run waits for one.';
}

/**
 * @param {Job} job
 * @param {{firing?: string, force?: boolean}} which
 * @returns {(reason: string, signal: AbortSignal, key: string) => Promise<unknown>}
 */
function start(job, which) {
  return (reason, signal, key) =>
    send('POST', `${job.path}/run-requests`, {...which, reason}, {'Idempotency-Key': key});
}
