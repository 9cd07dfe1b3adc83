// One stream for the whole page: a browser has only six connections to an instance. It pauses while nobody looks.

import {stream} from './api.js';
import {element, replace} from './dom.js';

const KEPT = 180;

const followers = new Map();
let end = null;
let latest = null;
let polling;
let wasLost = false;

/** A caller may lack the right to the topics that tell of changes. So everything is read again after this time. */
export const READ_AGAIN_MILLIS = 10_000;

/** The last few minutes, oldest first: when a message came, and the newest decree that was chosen then. */
export const progress = [];

/** The newest changes of the whole cluster, newest first. */
export const recent = [];

/**
 * Calls `onNews(message)` once a second with what GET /v1/cluster/stream sends, and at once with the newest message.
 *
 * @param {function()} readAgain called after the user's own operation or an outage, and regularly if the stream is
 *     forbidden
 * @returns {function()} ends this
 */
export function follow(onNews, readAgain = () => {}) {
  followers.set(onNews, readAgain);
  if (latest) {
    onNews({...latest, changes: []});
  }
  return () => followers.delete(onNews);
}

/** Opens the stream. Every page needs it, at least for the notice that it may be out of date. */
export function start() {
  if (end || document.hidden) {
    return;
  }
  recent.length = 0;
  end = stream('/v1/cluster/stream', {cluster: receive}, (state, status) => {
    wasLost ||= state === 'lost';
    showState(status === 403 ? 'forbidden' : state);
    if (status === 403) {
      polling = setInterval(refresh, READ_AGAIN_MILLIS);
    }
  });
}

/** Makes the page read what it shows again. */
export function refresh() {
  followers.forEach((readAgain) => readAgain());
}

function stop() {
  clearInterval(polling);
  end?.();
  end = null;
}

function receive(message) {
  latest = message;
  if (wasLost) {
    wasLost = false;
    recent.length = 0; // a new stream begins with the newest changes again
    refresh();
  }
  const {database, president, chosenThrough} = message.cluster;
  if (database) {
    showState(database.obstacle ? 'noDatabase' : 'live');
  } else {
    showState(president === null ? 'noPresident' : 'live');
  }
  progress.push({at: Date.now() / 1000, chosen: database?.row ?? chosenThrough});
  progress.splice(0, progress.length - KEPT);
  recent.unshift(...message.changes.toReversed());
  recent.length = Math.min(recent.length, 100);
  followers.forEach((_, onNews) => onNews(message));
}

function showState(state) {
  const [text, tone, warning] = {
    live: ['Live', 'good'],
    lost: ['This instance does not answer', 'bad', 'This instance does not answer.'],
    noPresident: ['No president', 'bad', 'This instance hears no president.'],
    noDatabase: ['No database', 'bad', 'This instance does not read the log in its database.'],
    refused: ['Not live', 'muted', 'Live updates were refused.'],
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
addEventListener('synod:unauthenticated', () => clearInterval(polling));
addEventListener('synod:caller', () => {
  latest = null;
  progress.length = 0;
  stop();
  start();
});
