// Asks once a second how the cluster is and what has changed, for the whole page. It pauses while nobody looks.

import {RETRY_MILLIS, get, isOfApplication} from './api.js';
import {element, replace} from './dom.js';

const KEPT = 180;
const EVERY_MILLIS = 1000;

/** A frozen instance keeps the connection open, and sends nothing. */
const SILENCE_MILLIS = 5000;

const followers = new Map();
let end = null;
let latest = null;
let shownState = 'live';

/** A caller may lack the right to the topics that tell of changes. So everything is read again after this time. */
export const READ_AGAIN_MILLIS = 10_000;

/** The last few minutes, oldest first: when a message came, and the newest decree that was chosen then. */
export const progress = [];

/** The newest changes of the whole cluster, newest first. */
export const recent = [];

/**
 * Calls `onNews(message)` once a second with the answer of GET /v1/cluster/changes, and at once with the newest one.
 *
 * @param {function()} readAgain called after the user's own operation or an outage, and regularly if those changes are
 *     forbidden
 * @param {function()} onUnknown called while the page cannot tell how the cluster is
 * @returns {function()} ends this
 */
export function follow(onNews, readAgain = () => {}, onUnknown = () => {}) {
  followers.set(onNews, {readAgain, onUnknown});
  if (latest) {
    onNews({...latest, changes: []});
  }
  return () => followers.delete(onNews);
}

/** Begins to ask. Every page needs that, at least for the notice that it may be out of date. */
export function start() {
  if (end || document.hidden) {
    return;
  }
  const ended = new AbortController();
  end = () => ended.abort();
  poll(ended.signal);
}

/** Makes the page read what it shows again. */
export function refresh() {
  followers.forEach(({readAgain}) => readAgain());
}

function stop() {
  end?.();
  end = null;
}

async function poll(signal) {
  let after = 0;
  while (!signal.aborted) {
    const answer = await ask(`/v1/cluster/changes${after ? `?afterPosition=${after}` : ''}`, signal);
    const state = answer instanceof Error ? await stateAfter(answer, signal) : null;
    if (signal.aborted) {
      return;
    }
    if (state === null) {
      recent.length = after ? recent.length : 0; // the first answer has the newest changes again
      after = Math.max(after, ...answer.changes.map((event) => event.position));
      receive(answer);
    } else {
      after = 0;
      latest = null;
      showState(state, answer.status === 0 ? '' : answer.message);
      followers.forEach(({onUnknown}) => onUnknown());
    }
    if (state === 'refused') {
      return;
    }
    await new Promise((resolve) => {
      setTimeout(resolve, {forbidden: READ_AGAIN_MILLIS, lost: RETRY_MILLIS}[state] ?? EVERY_MILLIS);
    });
    if (state === 'forbidden' && !signal.aborted) {
      refresh();
    }
  }
}

/** Returns the answer, or the failure. */
function ask(path, signal) {
  return get(path, {signal: AbortSignal.any([signal, AbortSignal.timeout(SILENCE_MILLIS)])}).catch((failed) => failed);
}

/** An application that answers other requests waits for its cluster. */
async function stateAfter(failure, signal) {
  if (failure.status === 403) {
    return 'forbidden';
  }
  if (failure.status === 401 || failure.status === 404) {
    return 'refused';
  }
  return isOfApplication && !(await ask('/caller', signal) instanceof Error) ? 'noCluster' : 'lost';
}

function receive(message) {
  latest = message;
  const {database, president, chosenThrough} = message.cluster;
  const state = database?.obstacle ? 'noDatabase' : !database && president === null ? 'noPresident' : 'live';
  const isNews = state !== shownState;
  showState(state, database?.obstacle ? `The cause: ${database.obstacle}.` : '');
  if (isNews) {
    refresh();
  }
  progress.push({at: Date.now() / 1000, chosen: database?.row ?? chosenThrough});
  progress.splice(0, progress.length - KEPT);
  recent.unshift(...message.changes.toReversed());
  recent.length = Math.min(recent.length, 100);
  followers.forEach((_, onNews) => onNews(message));
}

function showState(state, cause) {
  shownState = state;
  const [text, tone, warning] = {
    live: ['Live', 'good'],
    lost: ['This instance does not answer', 'bad', 'This instance does not answer.'],
    noCluster: ['No cluster', 'bad', `This application gets no answer from Synod. ${cause}`],
    noPresident: ['No president', 'bad', 'This instance hears no president.'],
    noDatabase: ['No database', 'bad', `This instance does not read the log in its database. ${cause}`],
    refused: ['Not live', 'muted', isOfApplication ? cause : 'Live updates were refused.'],
    forbidden: ['Not live', 'muted'],
  }[state];
  const place = document.getElementById('connection');
  place.title = state === 'forbidden' ? 'Live updates need the right cluster:read' : '';
  replace(place, element('span', {class: `dot ${tone}`}), text);
  const notice = document.getElementById('notice');
  notice.hidden = !warning;
  replace(notice, warning ? `${warning} What this page shows may be out of date.` : null);
}

document.addEventListener('visibilitychange', () => {
  if (document.hidden) {
    stop();
  } else {
    start();
    refresh();
  }
});
addEventListener('synod:caller', () => {
  latest = null;
  shownState = 'live';
  progress.length = 0;
  stop();
  start();
});
