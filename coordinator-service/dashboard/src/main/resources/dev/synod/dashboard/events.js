// The cluster's own events in words, and the history of one thing.

import {element, replace} from './dom.js';
import {at, exactDuration, lasted, link, since} from './format.js';

const READ_AT_ONCE = 1000;
const SHOWN = 50;
const NEW_MILLIS = 4_000;

const lock = (data) => link('lock', data.lock);
const session = (data) => link('session', data.session ?? data.id);
// The election of a partition's key has a digest in its name, unless the key is a name too.
const election = (data) => link('election', data.election, data.value?.startsWith('key: ')
  ? data.election.replace(/(:partitions:).*/, (_, mark) => mark + data.value.slice('key: '.length)) : data.election);
const job = (data) => link('job', data.job);
const run = (data) => [job(data), ' for ', at(data.firing)];

/** The tone and the words of each type of event. */
const SENTENCES = {
  'session.opened': ['muted', (data) => [session(data), ' began']],
  'session.closed': ['muted', (data) => [session(data), ' ended']],
  'session.expired': ['bad', (data) => [session(data), ' expired: it no longer answered']],
  'lock.granted': ['good', (data) => [session(data), ' got the lock ', lock(data)]],
  'lock.released': ['muted', (data) => [session(data), ' released the lock ', lock(data)]],
  'lock.expired': ['bad', (data) => [session(data), ' lost the lock ', lock(data), ', because it expired']],
  'lock.broken': ['bad', (data) => ['The lock ', lock(data), ' was taken from ', session(data)]],
  'lock.awaited': ['warning', (data) => [session(data), ' waits for the lock ', lock(data)]],
  'lock.abandoned': ['muted', (data) => [session(data), ' no longer waits for the lock ', lock(data)]],
  'delay.lifted': ['muted', (data) => ['The lock ', lock(data), ' is no longer withheld']],
  'candidate.entered': ['muted', (data) => [session(data), ' is a candidate for ', election(data)]],
  'candidate.withdrawn': ['muted', (data) => [session(data), ' is no longer a candidate for ', election(data)]],
  'leader.elected': ['good', (data) => [session(data), ' leads ', election(data)]],
  'leader.revoked': ['warning', (data) => [session(data), ' no longer leads ', election(data)]],
  'run.claimed': ['good', (data) => [session(data), ' runs ', run(data)]],
  'run.finished': ['muted', (data) => [session(data), ' finished ', run(data), `: ${data.state}`,
    ` after ${exactDuration(lasted(data))}`]],
  'run.abandoned': ['bad', (data) => [session(data), ' left ', run(data), ' without a result']],
  'run.requested': ['warning', (data) => (data.retry > 0
    ? [`Retry ${data.retry} of `, run(data), ' is due at ', at(data.notBefore)]
    : ['A run of ', run(data), ' was requested'])],
  'run.cancelled': ['warning', (data) => ['The waiting run of ', run(data), ' was dropped']],
  'job.paused': ['warning', (data) => ['The job ', job(data), ' was paused']],
  'job.resumed': ['good', (data) => ['The job ', job(data), ' was resumed']],
  'member.added': ['muted', (data) => [`Node ${data.id} is a member: ${data.role}`]],
  'member.removed': ['warning', (data) => [`Node ${data.id} is no longer a member`]],
  'president.changed': ['warning', (data) => [`Node ${data.president} is now president`]],
  'change.asked': ['muted', (data) => [`"${data.change}${data.id ? ` node ${data.id}` : ''}" was asked for`]],
};

/** The words for what a process usually does itself, if somebody else did it. "by" and the name follow. */
const FORCED = {
  'session.closed': (data) => [session(data), ' was ended'],
  'lock.released': SENTENCES['lock.broken'][1],
  'lock.abandoned': (data) => [session(data), ' was taken out of the queue for the lock ', lock(data)],
  'delay.lifted': (data) => ['The delay of the lock ', lock(data), ' was lifted'],
  'candidate.withdrawn': (data) => [session(data), ' was removed from the election ', election(data)],
  'leader.elected': (data) => [session(data), ' leads ', election(data), ' after a change'],
  'leader.revoked': (data) => ['The lead of ', election(data), ' was taken from ', session(data)],
  'run.abandoned': (data) => ['The run of ', run(data), ' was taken from ', session(data)],
};

/** An event in words, with who forced it and why. */
export function sentence(event) {
  const [, words] = SENTENCES[event.type] ?? [null, () => [event.type, ' ', event.key ?? '']];
  const data = event.data ?? {};
  const forced = data.by ? element('span', {class: 'muted'}, ` by ${data.by}${data.reason ? `: ${data.reason}` : ''}`)
    : null;
  return [...(forced && FORCED[event.type] || words)(data), forced];
}

function tone(event) {
  const failed = event.type === 'run.finished' && event.data?.state === 'failed';
  const isForced = event.data?.by && event.type !== 'leader.elected' && FORCED[event.type];
  return failed || isForced ? 'bad' : SENTENCES[event.type]?.[0] ?? 'muted';
}

function age(event) {
  return Date.now() - Date.parse(event.publishedAt);
}

/** Events from before the cluster has recorded a time are of 1970. */
export function when(event) {
  return Date.parse(event.publishedAt) === 0 ? 'at the start' : [since(event.publishedAt), ' ago'];
}

/** A list of events of the cluster, in the given order. */
export function eventList(events) {
  return element('ol', {class: 'events'}, events.map((event) =>
    element('li', {'data-key': event.id, class: age(event) < NEW_MILLIS ? 'new' : null},
      element('span', {class: `dot ${tone(event)}`}),
      element('span', {}, sentence(event)),
      element('span', {class: 'muted when'}, when(event)))));
}

/**
 * Shows the newest events about one thing in `place`.
 *
 * @param {string} topic such as `synod.locks`
 * @param {string} key the thing's name
 * @returns {function()} looks for newer events
 */
export function history(place, api, topic, key) {
  const found = [];
  let next = null;
  let isForbidden = false;
  let hasOlder = false;
  const read = async () => {
    try {
      let page;
      do {
        const query = new URLSearchParams({key, limit: READ_AT_ONCE, consistency: 'local'});
        if (next !== null) {
          query.set('after', next);
        }
        page = await api.get(`/v1/topics/${topic}/events?${query}`);
        const newest = found[0]?.sequence ?? 0; // after a 410, a balancer may ask a node that has deleted less
        found.unshift(...page.events.filter((event) => event.sequence > newest).toReversed());
        hasOlder ||= found.length > SHOWN;
        found.length = Math.min(found.length, SHOWN);
        next = page.next;
      } while (page.events.length === READ_AT_ONCE);
      replace(place, found.length ? eventList(found) : element('p', {class: 'muted'}, 'Nothing is stored.'),
        hasOlder && element('p', {class: 'muted more'}, `These are the newest ${SHOWN}. The diagram has older ones.`));
    } catch (failure) {
      isForbidden = failure.status === 403;
      if (failure.status === 410 && next !== null) { // the cluster has deleted all that was read
        next = null;
        await read();
        return;
      }
      replace(place, element('p', {class: 'muted'}, failure.message));
    }
  };
  let reading = read();
  let isQueued = false;
  return () => {
    if (!isQueued && !isForbidden) {
      isQueued = true;
      reading = reading.then(() => { // two reads at once would add the same events twice
        isQueued = false;
        return read();
      });
    }
  };
}
