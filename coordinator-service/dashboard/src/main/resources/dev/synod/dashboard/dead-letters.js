// Dead letters: the events that a listener has moved aside after its attempts, until somebody decides about them.

import {operation, remove} from './caller.js';
import {element, replace} from './dom.js';
import {at, link, number, plural, since} from './format.js';
import {showList, table} from './list.js';
import {follow} from './live.js';

/** The cursor before the oldest dead letter that waits. */
export const KEEPER = 'dead-letters';

const SHOWN = 100;
const READ_EVERY_MILLIS = 2000;

/**
 * @typedef {object} Letter as GET /v1/topics/{topic}/dead-letters shows it
 * @property {number} sequence
 * @property {string} publishedAt
 * @property {{listener: string, topic: string, sequence: number, type: string, key: ?string, attempts: number,
 *     error: string, data: unknown, dataFollows: boolean}} data
 */

/** @typedef {import('./listeners.js').Cursor} Cursor */
/** @typedef {{page: string, name: string, query: URLSearchParams}} Route */
/** @typedef {typeof import('./api.js')} Api */

/**
 * Shows the topics with dead letters, or the letters of the one that the address names.
 *
 * @param {HTMLElement} main
 * @param {Route} route
 * @param {Api} api
 * @returns {Function} ends it
 */
export function show(main, route, api) {
  return route.name ? one(main, route, api) : all(main, route, api);
}

/** @type {typeof show} */
function all(main, route, api) {
  return showList(main, route, api, {
    title: 'Dead letters',
    about: 'A listener moves an event to its dead-letter topic if it has used up its attempts.',
    field: 'consumers',
    topic: '',
    query: {search: KEEPER},
    shows: (/** @type {Cursor} */ cursor) => cursor.consumer === KEEPER && cursor.lag > 0,
    name: (/** @type {Cursor} */ cursor) => cursor.topic,
    nothing: 'No dead letter waits.',
    columns: [
      {title: 'Topic', cell: (/** @type {Cursor} */ {topic}) => link('letters', topic)},
      {title: 'Oldest', number: true, cell: (/** @type {Cursor} */ {unreadSince}) => unreadSince && since(unreadSince)},
    ],
  });
}

/** @type {typeof show} */
function one(main, route, api) {
  const path = `/v1${api.path('topics', route.name, 'dead-letters')}`;
  const operations = element('div', {class: 'operations', tabindex: -1});
  const letters = element('div', {class: 'table cards letters', tabindex: -1});
  const count = element('p', {class: 'muted', role: 'status'});
  let readAt = 0;

  async function read() {
    readAt = Date.now();
    const started = readAt;
    const answer = await api.get(`${path}?limit=${SHOWN}`).catch((failure) => ({failure, events: []}));
    if (started !== readAt) {
      return; // a later answer is on its way
    }
    const {events, failure} = answer;
    replace(letters, events.length > 0 ? table({name: nameOf, columns: columns(path, api)}, events)
      : element('p', {class: failure ? 'bad' : 'empty'}, failure?.message ?? 'No dead letter waits.'));
    replace(count, events.length > 0 && `The oldest ${plural(events.length, 'dead letter')}`);
    replace(operations, events.length > 0 && operation('Deliver all again',
      'Each dead letter of this topic is delivered to its listener once more, in their order.',
      (reason) => api.send('POST', `${path}/deliveries`, {reason})));
  }

  replace(main,
    element('p', {class: 'path'}, element('a', {href: '#/dead-letters'}, 'Dead letters')),
    element('div', {class: 'head'}, element('h1', {}, route.name), operations),
    letters,
    count,
    element('p', {}, link('topic', `${route.name}.again`, 'Who has delivered or dropped what')));
  read();
  return follow(() => Date.now() - readAt > READ_EVERY_MILLIS && read(), read);
}

/** @param {Letter} letter */
function nameOf(letter) {
  return String(letter.sequence);
}

/**
 * @param {string} path
 * @param {Api} api
 * @returns {{title: string, cell: (letter: Letter) => unknown}[]}
 */
function columns(path, api) {
  return [
    {title: 'Given up', cell: ({publishedAt}) => at(publishedAt)},
    {title: 'Listener', cell: ({data}) => element('span', {class: 'name'}, data.listener)},
    {title: 'Event', cell: ({data}) => element('div', {},
      element('div', {}, data.type, ' ', data.key ?? ''),
      element('div', {class: 'muted'}, `${number(data.sequence)} of `, link('topic', data.topic)),
      data.data !== null && element('code', {class: 'data'}, JSON.stringify(data.data)))},
    {title: 'Error', cell: (letter) => element('div', {class: 'listener'},
      element('div', {class: 'bad'}, `failed ${plural(letter.data.attempts, 'time')}`),
      element('code', {class: 'data'}, letter.data.error),
      buttons(letter, path, api))},
  ];
}

/**
 * @param {Letter} letter
 * @param {string} path
 * @param {Api} api
 */
function buttons({sequence, data}, path, api) {
  const event = `event ${number(data.sequence)} of ${data.topic}`;
  return element('div', {class: 'actions'},
    operation('Deliver again',
      `${data.listener} gets ${event} once more, and no other event. If it fails again, that is a new dead letter.`,
      (reason) => api.send('POST', `${path}/deliveries`, {sequence, reason})),
    operation('Drop', `${data.listener} never processes ${event}.`, (reason) => remove(`${path}/${sequence}`, reason)));
}
