// Listeners: how far each has read its topic, and why it does not get on.

import {operation} from './caller.js';
import {KEEPER} from './dead-letters.js';
import {element} from './dom.js';
import {link, number, plural, since} from './format.js';
import {showList, table} from './list.js';

/** From this share of a topic's memory for unread events on, the cluster reports a problem. */
const MUCH = 0.25;

/**
 * @typedef {object} Cursor as GET /v1/consumers shows it
 * @property {string} topic
 * @property {string} consumer
 * @property {number} sequence
 * @property {number} lag
 * @property {boolean} holds
 * @property {number} unreadBytes
 * @property {number} limitBytes
 * @property {number} lost
 * @property {string} [pending]
 * @property {string} [unreadSince]
 * @property {{sequence: number, attempts: number, message: string, since: string}} [error]
 */

/** @typedef {typeof import('./api.js')} Api */

/**
 * @param {HTMLElement} main
 * @param {object} route
 * @param {Api} api
 */
export function show(main, route, api) {
  return showList(main, route, api, {
    title: 'Listeners',
    about: 'Each listener reads a topic, which keeps the events that it has not read yet.',
    field: 'consumers',
    topic: '',
    shows: isListener,
    name,
    nothing: 'No listener has started yet.',
    columns: columns(api),
  });
}

/**
 * The listeners of one topic.
 *
 * @param {Cursor[]} cursors
 * @param {Api} api
 */
export function listenerTable(cursors, api) {
  const shown = columns(api).filter((column) => column.title !== 'Topic');
  return element('div', {class: 'table cards'}, table({name, columns: shown}, cursors.filter(isListener)));
}

/**
 * The other cursors keep dead letters, which have their own page.
 *
 * @param {Cursor} cursor
 */
function isListener({consumer}) {
  return consumer !== KEEPER && consumer !== `${KEEPER}.marks`;
}

/** @param {Cursor} cursor */
function name(cursor) {
  return `${cursor.topic}/${cursor.consumer}`;
}

/**
 * @param {Api} api
 * @returns {{title: string, number?: boolean, cell: (cursor: Cursor) => unknown}[]}
 */
function columns(api) {
  return [
    {title: 'Listener', cell: (cursor) => element('span', {class: 'name'}, cursor.consumer)},
    {title: 'Topic', cell: (cursor) => link('topic', cursor.topic)},
    {title: 'Unread', number: true, cell: (cursor) => number(cursor.lag)},
    {title: 'Oldest', number: true, cell: (cursor) => (cursor.unreadSince ? since(cursor.unreadSince) : '')},
    {title: 'Memory', number: true, cell: memory},
    {title: 'State', cell: (cursor) => element('div', {class: 'listener'}, state(cursor), buttons(cursor, api))},
  ];
}

/** @param {Cursor} cursor */
function used(cursor) {
  return cursor.holds ? cursor.unreadBytes / Math.max(1, cursor.limitBytes) : 0;
}

/** @param {Cursor} cursor */
function memory(cursor) {
  const share = used(cursor);
  return cursor.holds
    ? element('span', {class: share >= 1 ? 'bad' : share >= MUCH ? 'warning' : null}, `${Math.floor(100 * share)} %`)
    : element('span', {class: 'muted'}, 'none kept');
}

/** @param {Cursor} cursor */
function state(cursor) {
  const {error} = cursor;
  const lines = [
    used(cursor) >= 1 && element('div', {class: 'bad'}, 'the topic refuses new events'),
    cursor.lost > 0 && element('div', {class: 'warning'}, `${plural(cursor.lost, 'unread event')} deleted`),
    cursor.pending && element('div', {}, 'moved, which the listener has not confirmed yet'),
    error && [
      element('div', {class: 'bad'}, `fails with event ${number(error.sequence)} for `, since(error.since),
        `, ${plural(error.attempts, 'attempt')}`),
      element('code', {class: 'data'}, error.message)],
  ].filter(Boolean);
  return lines.length > 0 ? lines : element('div', {class: 'muted'}, cursor.lag === 0 ? 'has read all' : 'is behind');
}

/**
 * @param {Cursor} cursor
 * @param {Api} api
 */
function buttons(cursor, api) {
  const path = `/v1${api.path('topics', cursor.topic, 'consumers', cursor.consumer)}`;
  const sequence = cursor.error?.sequence ?? 0;
  return element('div', {class: 'actions', tabindex: -1},
    sequence > cursor.sequence && sequence <= cursor.sequence + cursor.lag && operation('Skip the event',
      `${cursor.consumer} goes on after event ${number(sequence)} of ${cursor.topic}, and never processes it.`,
      () => api.send('PUT', path, {sequence})),
    operation('Delete the cursor',
      `${cursor.topic} keeps no more events for ${cursor.consumer}. If that listener ever starts again, it may miss `
        + 'events, or process old ones a second time.',
      () => requireGone(cursor, api).then(() => api.send('DELETE', path, undefined)),
      'This listener is gone for good.'));
}

/**
 * A listener that runs would stop without its cursor, and this page would no longer show it.
 *
 * @param {Cursor} cursor
 * @param {Api} api
 */
async function requireGone({consumer}, api) {
  const {leader} = await api.get(`/v1${api.path('elections', `listener:${consumer}`)}`);
  if (leader) {
    throw new Error(`Nothing was deleted: ${consumer} still runs, in ${leader.session}. Repair it, or skip the event.`);
  }
}
