// Compares two stretches of a history, such as the events of two orders. Pure: no page, no requests.

import {role} from './diagram-layout.js';
import {search} from './diagram-search.js';
import {timeOfDay} from './time.js';

/**
 * Selects a stretch.
 *
 * @param {string} text positions of the log (`2310..2400`), times in UTC (`10:52:00..10:53:00`), or words to search
 * @returns {History} the events of the stretch
 */
export function stretch(history, text) {
  const [, from, to] = text.match(/^\s*(\S*)\s*\.\.\s*(\S*)\s*$/) ?? [];
  if (from === undefined) {
    return history.part(search(history, text, {most: Infinity}).flat());
  }
  const isTime = `${from}${to}`.includes(':');
  const place = (event) => (isTime ? timeOfDay(event.publishedAt) : event.position);
  const least = isTime ? from.replace(/^\d:/, '0$&') : Number(from);
  const most = isTime ? `${to.replace(/^\d:/, '0$&')}~` : Number(to || Infinity);
  if (Number.isNaN(least) || Number.isNaN(most)) {
    throw new Error('Write two positions, such as 2310..2400, or two times, such as 10:52:00..10:53:00');
  }
  return history.part(history.events.flatMap((event, number) =>
    (place(event) >= least && (to === '' || place(event) <= most) ? [number] : [])));
}

/**
 * Compares two stretches. An event of one belongs to the event of the other with the same type and role of process; the
 * second with the second, and so on. The order in the log does not matter, only what happened before what.
 *
 * @returns {{partners: Map, missing: number[][], orders: object[]}} `partners` from events of the first to events of
 *   the second; `missing` the events of each that the other lacks; `orders` the pairs that only one stretch orders so
 */
export function compare(first, second) {
  const names = [signatures(first), signatures(second)];
  const ofSecond = new Map(names[1].map((name, event) => [name, event]));
  const partners = new Map(names[0].flatMap((name, event) =>
    (ofSecond.has(name) ? [[event, ofSecond.get(name)]] : [])));
  const back = new Map([...partners].map(([one, other]) => [other, one]));
  return {
    partners,
    missing: [
      names[0].map((_, event) => event).filter((event) => !partners.has(event)),
      names[1].map((_, event) => event).filter((event) => !back.has(event)),
    ],
    orders: [
      ...reordered(first, second, partners).map(([a, b]) => ({pair: [a, b], other: partners.get(a), in: 0})),
      ...reordered(second, first, back).map(([a, b]) => ({pair: [a, b], other: back.get(a), in: 1})),
    ].map((order) => ({...order, relation: relationOfPartners(order, first, second, partners, back)})),
  };
}

function relationOfPartners({pair: [a, b], in: where}, first, second, partners, back) {
  return where === 0
    ? second.relation(partners.get(a), partners.get(b))
    : first.relation(back.get(a), back.get(b));
}

/** The direct causes in one stretch that did not happen before in the other. */
function reordered(history, other, partners) {
  const found = [];
  history.causes.forEach((causes, event) => {
    for (const cause of causes) {
      if (partners.has(cause) && partners.has(event)
          && other.relation(partners.get(cause), partners.get(event)) !== 'before') {
        found.push([cause, event]);
      }
    }
  });
  return found;
}

function signatures(history) {
  const counts = new Map();
  return history.events.map((event, number) => {
    const name = `${event.type} ${role(history.lines[number].split('@')[0])}`;
    counts.set(name, (counts.get(name) ?? 0) + 1);
    return `${name} ${counts.get(name)}`;
  });
}
