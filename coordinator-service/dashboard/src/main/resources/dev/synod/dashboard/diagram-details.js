// The panel beside the diagram: the chosen event, and its past and future as tables. Screen readers read these instead
// of the picture.

import {element, replace} from './dom.js';
import {timeOf} from './diagram-paint.js';

/** How many events a table shows, the nearest first. */
const SHOWN = 25;

const KEYS = [
  ['← →', 'along the process'],
  ['↑ ↓', 'to a cause, to an effect'],
  ['+ − 0', 'zoom, or show all'],
  ['Esc', 'choose none'],
  ['Shift + drag', 'select a stretch to compare'],
];

const SIDES = [
  {relation: 'before', title: 'Happened before', help: 'These may have caused it.'},
  {relation: 'after', title: 'Happened after', help: 'It may have caused these.'},
  {relation: 'concurrent', title: 'Concurrent', help: 'Neither can have caused the other.'},
];

/** Shows what is there before an event is chosen. */
export function showOverview(panel, {history, layout, hasOlder}) {
  replace(panel,
    element('h2', {}, `${count(history.size, 'event')} of ${count(layout.lines.length, 'process', 'processes')}`),
    element('p', {class: 'muted'}, hasOlder ? 'These are the newest. ' : '',
      'Choose an event to see what can have caused it, and what it can have caused.'),
    element('ul', {class: 'diagram-legend'},
      element('li', {class: 'is-dot'}, 'published by a process'),
      element('li', {class: 'is-ring'}, 'a change of the cluster, such as a granted lock'),
      element('li', {class: 'is-bar'}, 'a process holds a lock, leads, or runs a job'),
      element('li', {class: 'is-arrow'}, 'happened before; arrows that others imply are left out')),
    element('h2', {}, 'Keys'),
    element('dl', {class: 'diagram-keys'},
      ...KEYS.flatMap(([keys, use]) => [element('dt', {}, keys), element('dd', {}, use)])));
}

/**
 * Shows an event.
 *
 * @param {function(number)} choose called with another event that the reader chooses in a table
 */
export function showEvent(panel, history, number, choose) {
  const event = history.events[number];
  const sides = SIDES.map((side) => ({...side, events: related(history, number, side.relation)}));
  replace(panel,
    element('h2', {class: 'diagram-chosen'}, event.type, ' ', element('span', {class: 'muted'}, event.key ?? '')),
    element('dl', {},
      ...[
        ['Process', history.lines[number]],
        ['Topic', element('a', {href: `#/topics/${encodeURIComponent(event.topic)}`}, event.topic)],
        ['Time', timeOf(event, true)],
        ['Position', String(event.position)],
        ['Lamport time', String(event.stamp.lamport)],
      ].flatMap(([name, value]) => [element('dt', {}, name), element('dd', {}, value)])),
    event.data === undefined || event.data === null ? null : element('details', {'data-key': 'data'},
      element('summary', {}, 'Data'), element('pre', {tabindex: 0}, JSON.stringify(event.data, null, 2))),
    ...sides.map((side) => table(history, side, choose)),
    element('p', {class: 'muted'}, `Counted among the ${count(history.size, 'loaded event')} of the chosen topics.`));
  return `${event.type} ${event.key ?? ''} of ${history.lines[number]}, ${timeOf(event)}. `
    + sides.map(({title, events}) => `${title}: ${events.length}`).join('. ');
}

/** Returns the events with this relation to the chosen one, nearest first. */
function related(history, number, relation) {
  const found = [];
  for (let other = 0; other < history.size; other++) {
    if (history.relation(other, number) === relation) {
      found.push(other);
    }
  }
  return found.sort((one, other) => Math.abs(one - number) - Math.abs(other - number));
}

function table(history, {relation, title, help, events}, choose) {
  const open = relation !== 'concurrent';
  return element('details', {class: `diagram-side is-${relation}`, 'data-key': relation, open},
    element('summary', {}, title, ' ', element('span', {class: 'muted'}, String(events.length))),
    events.length === 0 ? null : element('table', {},
      element('caption', {class: 'muted'}, help),
      element('tbody', {}, ...events.slice(0, SHOWN).map((number) => {
        const event = history.events[number];
        return element('tr', {},
          element('td', {}, element('button', {type: 'button', onclick: () => choose(number)}, event.type),
            element('span', {class: 'muted'}, ` ${event.key ?? ''}`)),
          element('td', {class: 'muted'}, history.lines[number].split('@')[0]));
      }))),
    events.length > SHOWN ? element('p', {class: 'muted'}, `and ${events.length - SHOWN} more`) : null);
}

/**
 * Shows the matches of a search as a list to step through.
 *
 * @param steps of the search: see `parse` in diagram-search.js
 */
export function showMatches(panel, history, {matches, steps, current}, choose) {
  replace(panel, matches.length === 0 ? null : element('details', {class: 'diagram-matches', open: true},
    element('summary', {}, 'Found ', element('span', {class: 'muted'}, String(matches.length))),
    element('ol', {}, ...matches.slice(0, SHOWN).map((match, place) => element('li', {},
      element('button', {type: 'button', 'aria-current': String(place === current), onclick: () => choose(place)},
        nameOfMatch(history, match, steps))))),
    matches.length > SHOWN ? element('p', {class: 'muted'}, `and ${matches.length - SHOWN} more`) : null));
}

/** Shows how two stretches differ. */
export function showDifferences(panel, histories, {missing, orders}, choose) {
  const empty = ['A', 'B'].filter((_, side) => histories[side].size === 0);
  if (empty.length > 0) {
    replace(panel, element('h2', {}, `Nothing found for ${empty.join(' and ')}`),
      element('p', {class: 'muted'}, 'None of the loaded events fits. Check the spelling, or load older events.'));
    return;
  }
  const items = [
    ...missing.flatMap((events, side) => events.map((number) => ({
      side, number, text: `only in ${'AB'[side]}: ${nameOf(histories[side], number)}`}))),
    ...orders.map(({pair: [from, to], in: side, relation}) => ({
      side, number: to,
      text: `${histories[side].events[from].type} before ${histories[side].events[to].type} in ${'AB'[side]}, `
        + `${relation === 'after' ? 'after it' : 'concurrent'} in ${'BA'[side]}`})),
  ];
  replace(panel,
    element('h2', {}, items.length === 0 ? 'No difference' : count(items.length, 'difference')),
    element('p', {class: 'muted'}, 'Compared are the types of events, the applications that made them, and what '
      + 'happened before what. Names of instances and times do not count.'),
    element('ol', {class: 'diagram-matches'}, ...items.slice(0, SHOWN).map(({side, number, text}) => element('li', {},
      element('button', {type: 'button', onclick: () => choose(side, number)}, text)))),
    items.length > SHOWN ? element('p', {class: 'muted'}, `and ${items.length - SHOWN} more`) : null);
}

/** The types with how they relate, the key once if it is the same, and what is missing. */
function nameOfMatch(history, match, steps) {
  const keys = new Set(match.map((number) => history.events[number].key ?? ''));
  const named = match.map((number, i) => ({'->': ' → ', '||': ' concurrent with '}[steps[i].relation] ?? '')
    + (keys.size > 1 ? nameOf(history, number) : history.events[number].type)).join('');
  const {isMissing, relation, words} = steps.at(-1);
  const missing = isMissing ? `, and no ${words.join(' ')} ${relation === '->' ? 'after it' : 'concurrent'}` : '';
  return `${keys.size > 1 ? named : `${named} ${[...keys][0]}`.trim()}${missing}`;
}

function nameOf(history, number) {
  const {type, key} = history.events[number];
  return key ? `${type} ${key}` : type;
}

function count(number, one, many = `${one}s`) {
  return `${number.toLocaleString('en')} ${number === 1 ? one : many}`;
}
