// Topics: the events that applications publish, and the cluster's own.

import {element, replace} from './dom.js';
import {sentence, when} from './events.js';
import {link, number} from './format.js';
import {showList} from './list.js';
import {listenerTable} from './listeners.js';
import {follow} from './live.js';

const NEWEST = 50;

export function show(main, route, api) {
  return route.name ? one(main, route, api) : all(main, route, api);
}

function all(main, route, api) {
  return showList(main, route, api, {
    title: 'Topics',
    about: 'Events that applications publish. The topics "synod." are the history of the cluster itself.',
    field: 'topics',
    topic: '',
    orders: {events: 'most events first'},
    name: (topic) => topic.topic,
    nothing: 'There are no events yet.',
    columns: [
      {title: 'Topic', cell: (topic) => link('topic', topic.topic)},
      {title: 'Events ever', number: true, cell: (topic) => number(topic.lastSequence)},
      {title: 'Stored', number: true, cell: (topic) => number(topic.events)},
    ],
  });
}

function one(main, route, api) {
  const events = element('div', {class: 'table cards'});
  const listeners = element('section', {'aria-label': 'Listeners', hidden: true});
  let shown = [];
  let shownThrough = -1;
  let isReading = false;

  async function read() {
    if (isReading) {
      return;
    }
    isReading = true;
    try {
      const {consumers} = await api.get(`/v1${api.path('topics', route.name, 'consumers')}?consistency=local`);
      listeners.hidden = consumers.length === 0;
      if (!listeners.hidden) {
        replace(listeners, element('h2', {}, 'Listeners'), listenerTable(consumers, api), element('h2', {}, 'Events'));
      }
      const query = new URLSearchParams({prefix: route.name, limit: 1, consistency: 'local'});
      const {topics} = await api.get(`/v1/topics?${query}`);
      const topic = topics.find((found) => found.topic === route.name) ?? {firstSequence: 1, lastSequence: 0};
      if (topic.lastSequence !== shownThrough) {
        shown = await newest(api, route.name, topic, shown);
        replace(events, shown.length ? table(shown.toReversed())
          : element('p', {class: 'empty'}, 'This topic has no events.'));
        shownThrough = topic.lastSequence;
      }
    } catch (failure) {
      shownThrough = -1;
      replace(events, element('p', {class: 'bad'}, failure.message));
    }
    isReading = false;
  }

  replace(main,
    element('p', {class: 'path'}, element('a', {href: '#/topics'}, 'Topics')),
    element('div', {class: 'head'}, element('h1', {}, route.name),
      element('a', {href: `#/diagram?topic=${encodeURIComponent(route.name)}`}, 'Show as a diagram')),
    listeners,
    element('p', {class: 'muted'}, `The newest ${NEWEST} events, newest first.`),
    events);
  read();
  return follow(read, read);
}

/**
 * The newest events, oldest first. Of those that are known, only the last is read again: after a restore, its sequence
 * may belong to another event.
 */
async function newest(api, name, topic, known) {
  const start = Math.max(topic.firstSequence - 1, topic.lastSequence - NEWEST);
  const kept = known.filter((event) => event.sequence > start && event.sequence <= topic.lastSequence);
  const last = kept.pop();
  const query = new URLSearchParams({after: last ? last.sequence - 1 : start, limit: NEWEST, consistency: 'local'});
  const {events} = await api.get(`/v1${api.path('topics', name, 'events')}?${query}`);
  const isRestored = last
    && (known[0].sequence > start + 1 || last.id !== events[0]?.id || last.publishedAt !== events[0].publishedAt);
  return isRestored ? newest(api, name, topic, []) : [...kept, ...events].slice(-NEWEST);
}

const NUMBERED = [
  ['Event', (event) => number(event.sequence), 'number'],
  ['When', when],
];

/** The columns of the cluster's own events. */
const OWN = [...NUMBERED, ['What', sentence, 'sentence']];

const OTHERS = [
  ...NUMBERED,
  ['Type', (event) => event.type],
  ['Key', (event) => event.key ?? ''],
  ['By', (event) => link('session', event.stamp.process)],
  ['Data', (event) => element('code', {class: 'data'}, data(event))],
];

function table(events) {
  const columns = events[0].topic.startsWith('synod.') ? OWN : OTHERS;
  return element('table', {},
    element('thead', {}, element('tr', {}, columns.map(([title, , type]) =>
      element('th', {scope: 'col', class: type}, title)))),
    element('tbody', {}, events.map((event) => element('tr', {'data-key': event.id},
      columns.map(([title, cell, type]) => element('td', {class: type, 'data-title': title}, cell(event)))))));
}

function data(event) {
  const text = JSON.stringify(event.data);
  return text === 'null' ? '' : text.length > 300 ? `${text.slice(0, 300)}…` : text;
}
