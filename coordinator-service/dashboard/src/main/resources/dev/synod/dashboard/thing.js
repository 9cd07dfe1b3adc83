// The page of one thing: its state, why it is so, what an operator can do, and its history.

import {element, replace} from './dom.js';
import {history} from './events.js';
import {address, link} from './format.js';
import {READ_AGAIN_MILLIS, follow} from './live.js';

/** The kinds of things of which the API explains the state. */
const EXPLAINED = ['lock', 'election', 'job'];

/**
 * Shows one thing, and keeps it current.
 *
 * @param {object} thing
 * @param {string} thing.kind such as `lock`
 * @param {string} thing.path of the API, such as `/v1/locks/ledger`
 * @param {function(): Promise<object>} [thing.read] reads its state, if that is not simply at `path`
 * @param {string} thing.topic where its history is
 * @param {string} thing.key of the events in its history
 * @param {function(any): Array} thing.state the present state, from what the API answers
 * @param {function(any): Array} [thing.operations] the operator's buttons
 * @param {function(any): Array} [thing.below] more of the state, in the full width of the page
 * @param {Object<string, string>} [thing.failures] texts for operators, by the type of the API's problem
 * @returns {function()} ends it
 */
export function showThing(main, route, api, thing) {
  const state = element('section', {'aria-label': 'Now'});
  const why = element('section', {'aria-label': 'Why', hidden: true});
  const operations = element('div', {class: 'operations', tabindex: -1});
  const below = element('div', {});
  const events = element('div', {});
  let isReading = false;
  let isStale = false;
  let readAt = 0;

  async function read() {
    isStale = isReading; // the answer that is on its way may be older than the change
    if (isReading) {
      return;
    }
    isReading = true;
    readAt = Date.now();
    try {
      const answer = await (thing.read?.() ?? api.get(`${thing.path}?consistency=local`));
      replace(state, thing.state(answer));
      replace(below, thing.below?.(answer));
      replace(operations, thing.operations?.(answer) ?? []);
    } catch (failure) {
      replace(state, element('p', {class: failure.status === 410 ? '' : 'bad'},
        thing.failures?.[failure.type] ?? failure.message));
      replace(below);
      replace(operations);
    }
    await explain(why, api, thing);
    isReading = false;
    if (isStale) {
      read();
    }
  }

  replace(main,
    element('p', {class: 'path'}, element('a', {href: `#/${route.page}`}, titled(route.page))),
    element('div', {class: 'head'}, element('h1', {}, route.name), operations),
    element('div', {class: 'columns'}, state, why),
    below,
    element('section', {}, element('div', {class: 'head'}, element('h2', {}, 'History'),
      element('a', {href: `#/diagram?topic=${thing.topic}&key=${encodeURIComponent(thing.key)}`}, 'Show as a diagram')),
    events));
  read();
  const readEvents = history(events, api, thing.topic, thing.key);
  const unfollow = follow((message) => {
    const changes = message.changes.filter((event) => event.topic.startsWith('synod.'));
    const isOld = Date.now() - readAt > READ_AGAIN_MILLIS;
    if (changes.length > 0 || isOld) {
      read();
    }
    if (isOld || changes.some((event) => event.topic === thing.topic)) {
      readEvents();
    }
  }, () => {
    read();
    readEvents();
  });
  return unfollow;
}

function titled(text) {
  return text[0].toUpperCase() + text.slice(1);
}

/** Shows the answer to "why?", if this instance has one. */
async function explain(place, api, thing) {
  if (!EXPLAINED.includes(thing.kind)) {
    return;
  }
  try {
    const answer = await api.get(`${thing.path}/explanation?consistency=local`);
    replace(place,
      element('h2', {}, 'Why'),
      element('p', {class: 'answer'}, answer.answer),
      element('ul', {class: 'reasons'}, answer.reasons.map((reason) => element('li', {}, reasonText(reason)))));
    place.hidden = false;
  } catch {
    place.hidden = true;
  }
}

/** What is wrong, with a link to what it is about, and what to do. */
export function reasonText({code, text, remedy, about}) {
  const subject = code === 'dead-letters' ? {...about, page: 'letters'} : about;
  return [linked(text, subject), remedy ? element('p', {class: 'remedy'}, remedy) : null];
}

function linked(text, about) {
  const target = about ? address(about.page ?? about.kind, about.name) : '#/';
  if (target === '#/' || target === location.hash) {
    return text;
  }
  const at = placeOf(about, text);
  const named = link(about.page ?? about.kind, about.name);
  return at < 0 ? [text, ' ', named] : [text.slice(0, at), named, text.slice(at + about.name.length)];
}

/**
 * Returns where a text names something, or -1. The name can also be a part of another, or a plain word: so it must
 * stand alone, and after its kind. Only the id of a session is unmistakable.
 */
function placeOf({kind, name}, text) {
  const before = kind === 'session' ? '(?<![\\w.:-])' : `(?<=\\b(?:${kind}|${titled(kind)}) )`;
  return text.search(new RegExp(`${before}${name.replace(/\W/g, '\\$&')}(?![.:]*[\\w@-])`));
}

/** A list of names and values. */
export function facts(entries) {
  return element('dl', {}, entries.filter(([, value]) => value !== null && value !== undefined).map(([name, value]) =>
    element('div', {}, element('dt', {}, name), element('dd', {}, value))));
}
