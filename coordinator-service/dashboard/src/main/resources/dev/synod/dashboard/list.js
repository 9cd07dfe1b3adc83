// A page that lists things: search, order and pages are done by the instance, so it works with any number of things.

import {element, replace} from './dom.js';
import {number} from './format.js';
import {READ_AGAIN_MILLIS, follow} from './live.js';

const LIMIT = 100;

/** A list in another order than by name has one page in the API, with at most so many entries. */
const MOST_SORTED = 1000;

/** The API refuses to search for anything else. */
const PART_OF_A_NAME = /^[A-Za-z0-9._:@-]{0,220}$/;

const TYPING_MILLIS = 60;

/** A list is read again after so many times the time that reading took: with many entries, each costs the instance. */
const PAUSE = 20;

/**
 * Shows a list, and keeps it current.
 *
 * @param {object} list
 * @param {string} list.title the page's title
 * @param {string} list.about one sentence on what is listed
 * @param {string} list.field the name of the listing in the API: `locks` of GET /v1/locks
 * @param {string} list.topic the topic whose events change the list; empty if any can
 * @param {Object<string, string>} [list.orders] what the API's parameter `sort` takes, with words for it
 * @param {object} [list.query] further parameters of each request
 * @param {function(any): boolean} [list.shows] which entries it shows, if not all
 * @param {Array<{title: string, cell: function, number?: boolean}>} list.columns
 * @param {function(any): string} list.name
 * @param {string} list.nothing what an empty list means
 * @returns {function()} ends it
 */
export function showList(main, route, api, list) {
  const page = new ListPage(route, api, list);
  replace(main, page.elements());
  page.read();
  const unfollow = follow((message) => page.heard(message), () => page.reading ?? page.read());
  return () => {
    unfollow();
    clearTimeout(page.typing);
    page.reading?.abort();
  };
}

class ListPage {
  constructor(route, api, list) {
    this.api = api;
    this.list = list;
    this.page = route.page;
    this.sort = route.query.get('sort') ?? 'name';
    this.search = route.query.get('search') ?? '';
    this.prefix = route.query.get('prefix') ?? '';
    this.before = []; // for each page before this one, its `count` of entries and its `next`
    this.reading = null;
    this.readAt = 0;
    this.took = 0;
    this.isStale = false;
    this.table = element('div', {class: 'table cards'});
    this.count = element('p', {class: 'muted', role: 'status'});
    this.moves = element('div', {class: 'buttons', tabindex: -1});
  }

  elements() {
    return [
      element('h1', {}, this.list.title),
      element('p', {class: 'muted'}, this.list.about),
      !this.list.query?.search && controls(this.list, this),
      this.table,
      element('div', {class: 'foot'}, this.count, this.moves),
    ];
  }

  async read() {
    this.reading?.abort();
    const turn = this.reading = new AbortController();
    this.isStale = false;
    this.readAt = Date.now();
    try {
      const answer = PART_OF_A_NAME.test(this.search)
        ? await this.api.get(`/v1/${this.list.field}?${query(this)}`, {signal: turn.signal}) : {[this.list.field]: []};
      this.took = Date.now() - this.readAt;
      this.draw(answer[this.list.field].filter(this.list.shows ?? Boolean), answer.next);
    } catch (failure) {
      if (failure.name !== 'AbortError') {
        replace(this.table, refusal(failure, this));
        replace(this.count);
        replace(this.moves);
      }
    } finally {
      if (this.reading === turn) {
        this.reading = null;
      }
    }
  }

  /** How many entries the earlier pages have. */
  get skipped() {
    return this.before.reduce((sum, {count}) => sum + count, 0);
  }

  draw(all, next) {
    const {skipped} = this;
    const isSorted = this.sort !== 'name';
    const entries = isSorted ? all.slice(skipped, skipped + LIMIT) : all;
    if (entries.length === 0 && this.before.pop()) { // all of this page are gone
      this.read();
      return;
    }
    replace(this.table, entries.length ? table(this.list, entries) : element('p', {class: 'empty'},
      this.search ? `No name contains "${this.search}".` : this.list.nothing));
    const last = skipped + entries.length;
    const hasNext = isSorted ? all.length > last : Boolean(next);
    const range = `${number(skipped + 1)} to ${number(last)}`;
    replace(this.count, hasNext ? `${range}, and there are more`
      : isSorted && last === MOST_SORTED ? `${range}. This order shows no more: search, or order by name`
        : skipped > 0 ? `${range} of ${number(last)}` : last > 0 && `${number(last)} in all`);
    this.moves.hidden = !hasNext && skipped === 0;
    replace(this.moves,
      this.move('Previous', skipped > 0, this.before.slice(0, -1)),
      this.move('Next', hasNext, [...this.before, {count: entries.length, next}]));
  }

  move(text, isPossible, before) {
    return element('button', {type: 'button', disabled: !isPossible, onclick: () => {
      this.before = before;
      this.read();
    }}, text);
  }

  /** Changes what is listed, and the page's address with it. */
  change(wanted) {
    Object.assign(this, wanted, {before: []});
    const sort = this.sort === 'name' ? '' : this.sort;
    const shown = new URLSearchParams(
      Object.entries({search: this.search, prefix: this.prefix, sort}).filter(([, text]) => text));
    history.replaceState(null, '', `#/${this.page}${shown.size ? `?${shown}` : ''}`);
    this.read();
  }

  heard(message) {
    const {topic} = this.list;
    this.isStale ||= !topic || message.changes.some((event) => event.topic === topic)
      || Date.now() - this.readAt > READ_AGAIN_MILLIS;
    const pause = Math.min(PAUSE * this.took, this.took + READ_AGAIN_MILLIS);
    if (this.isStale && !this.reading && Date.now() - this.readAt > pause) {
      this.read();
    }
  }
}

function query({list, search, sort, prefix, before, skipped}) {
  const limit = sort === 'name' ? LIMIT : Math.min(MOST_SORTED, skipped + LIMIT + 1);
  const query = new URLSearchParams({limit, consistency: 'local', ...list.query});
  for (const [name, value] of Object.entries({search, prefix, after: before.at(-1)?.next})) {
    if (value) {
      query.set(name, value);
    }
  }
  if (sort !== 'name') {
    query.set('sort', sort);
  }
  return query;
}

function controls(list, page) {
  return element('form', {class: 'controls', role: 'search', onsubmit: (event) => event.preventDefault()},
    element('input', {
      type: 'search', value: page.search, 'aria-label': `Search ${list.title.toLowerCase()}`,
      placeholder: 'Search names',
      autocomplete: 'off', spellcheck: 'false', oninput: (event) => {
        clearTimeout(page.typing);
        page.typing = setTimeout(() => page.change({search: event.target.value.trim()}), TYPING_MILLIS);
      }}),
    list.orders && element('label', {}, 'Order ', element('select',
      {onchange: (event) => page.change({sort: event.target.value})},
      Object.entries({name: 'by name', ...list.orders}).map(([value, text]) =>
        element('option', {value, selected: value === page.sort}, text)))));
}

export function table(list, entries) {
  return element('table', {},
    element('thead', {}, element('tr', {}, list.columns.map((column) =>
      element('th', {scope: 'col', class: column.number ? 'number' : null}, column.title)))),
    element('tbody', {}, entries.map((entry) =>
      element('tr', {'data-key': list.name(entry)}, list.columns.map((column) =>
        element('td', {class: column.number ? 'number' : null, 'data-title': column.title}, column.cell(entry)))))));
}

/** A caller may have the right only to names with some prefix. Then it says which. */
function refusal(failure, page) {
  if (failure.status !== 403) {
    return element('p', {class: 'bad'}, failure.message);
  }
  return element('form', {class: 'controls', onsubmit: (event) => {
    event.preventDefault();
    page.change({prefix: event.target.elements.prefix.value.trim()});
  }},
  element('p', {class: 'bad'}, failure.message),
  element('label', {}, 'Show only names that begin with ',
    element('input', {name: 'prefix', value: page.prefix, autocomplete: 'off', spellcheck: 'false'})),
  element('button', {}, 'Show'));
}
