// A page that lists things: search, order and pages are done by the instance, so it works with any number of things.

import {element, replace} from './dom.js';
import {number} from './format.js';
import {READ_AGAIN_MILLIS, follow} from './live.js';

const LIMIT = 100;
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
 * @param {string} [list.prefixOf] set if the API has no `search`: the kind of name whose beginning it takes instead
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
    this.after = []; // the last name of each page before this one
    this.reading = null;
    this.readAt = 0;
    this.took = 0;
    this.isStale = false;
    this.table = element('div', {class: 'table cards'});
    this.count = element('p', {class: 'muted', role: 'status'});
    this.moves = element('div', {class: 'buttons'});
  }

  elements() {
    return [
      element('h1', {}, this.list.title),
      element('p', {class: 'muted'}, this.list.about),
      controls(this.list, this),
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
      const answer = await this.api.get(`/v1/${this.list.field}?${query(this)}`, {signal: turn.signal});
      this.took = Date.now() - this.readAt;
      this.draw(answer[this.list.field], answer.next);
    } catch (failure) {
      if (failure.name !== 'AbortError') {
        replace(this.table, refusal(failure, this));
        replace(this.moves);
      }
    } finally {
      if (this.reading === turn) {
        this.reading = null;
      }
    }
  }

  draw(entries, next) {
    replace(this.table, entries.length ? table(this.list, entries) : element('p', {class: 'empty'},
      !this.search ? this.list.nothing : this.list.prefixOf
        ? `Nothing has a ${this.list.prefixOf} that begins with "${this.search}".`
        : `No name contains "${this.search}".`));
    const first = this.after.length * LIMIT + 1;
    const hasPages = Boolean(next) || this.after.length > 0;
    replace(this.count, hasPages && entries.length ? `${number(first)} to ${number(first + entries.length - 1)}` : '');
    this.moves.hidden = !hasPages;
    replace(this.moves,
      this.move('Previous', this.after.length > 0, () => this.after.pop()),
      this.move('Next', Boolean(next), () => this.after.push(next)));
  }

  move(text, isPossible, change) {
    return element('button', {type: 'button', disabled: !isPossible, onclick: () => {
      change();
      this.read();
    }}, text);
  }

  /** Changes what is listed, and the page's address with it. */
  change(wanted) {
    Object.assign(this, wanted, {after: []});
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

function query({list, search, sort, prefix, after}) {
  const query = new URLSearchParams({limit: LIMIT, consistency: 'local'});
  const names = list.prefixOf ? {prefix: search || prefix} : {search, prefix};
  for (const [name, value] of Object.entries({...names, after: after.at(-1)})) {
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
  let typing;
  return element('form', {class: 'controls', role: 'search', onsubmit: (event) => event.preventDefault()},
    element('input', {
      type: 'search', value: page.search, 'aria-label': `Search ${list.title.toLowerCase()}`,
      placeholder: list.prefixOf ? `Beginning of the ${list.prefixOf}` : 'Search names',
      autocomplete: 'off', spellcheck: 'false', oninput: (event) => {
        clearTimeout(typing);
        typing = setTimeout(() => page.change({search: event.target.value.trim()}), TYPING_MILLIS);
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
