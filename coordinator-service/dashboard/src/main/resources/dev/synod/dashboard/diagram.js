// The page with the space-time diagram of the events of some topics.

import {element, replace} from './dom.js';
import {compare, stretch} from './diagram-compare.js';
import {showDifferences, showEvent, showMatches, showOverview} from './diagram-details.js';
import {save, shiviz} from './diagram-export.js';
import {History} from './diagram-history.js';
import {Layout} from './diagram-layout.js';
import {MOST_MATCHES, parse, search} from './diagram-search.js';
import {TopicEvents} from './diagram-source.js';
import {DiagramView} from './diagram-view.js';

/** The topics of the cluster that are shown if the address names none. */
const CLUSTER_TOPICS = ['synod.locks', 'synod.elections', 'synod.runs', 'synod.sessions'];
const MOST_OWN_TOPICS = 5;
/** How many matches are drawn, if only these are. */
const MOST_DRAWN = 5000;
const DESCRIBED_AFTER_MILLIS = 50;

/** Shows the page in `main`. Returns a function that ends it. */
export function show(main, route, api) {
  const page = new DiagramPage(route, api);
  replace(main, page.element);
  page.start();
  return () => page.end();
}

class DiagramPage {
  constructor(route, api) {
    this.api = api;
    this.query = route.query;
    this.topics = route.query.getAll('topic');
    this.matches = [];
    this.steps = [];
    this.match = -1;
    this.ends = [];
    this.connection = 'live';
    this.#build();
  }

  #build() {
    const {query} = this;
    this.view = new DiagramView('Space-time diagram of events', (event) => this.#chosen(event),
      {onSelect: (first, last) => this.#selected(first, last)});
    this.find = element('input', {
      type: 'search', spellcheck: 'false',
      value: query.get('find') ?? (query.has('key') ? `key=${query.get('key')}` : ''), 'aria-label': 'Find events',
      placeholder: 'Find: order-7, or order.placed -> order.paid', oninput: () => this.#search(),
      onkeydown: (event) => event.key === 'Enter' && this.#step(event.shiftKey ? -1 : 1)});
    this.sameKey = element('input', {
      type: 'checkbox', checked: query.get('same') === 'key', onchange: () => this.#search()});
    this.only = element('input', {
      type: 'checkbox', checked: query.get('show') === 'found' || query.has('key'), onchange: () => this.#search()});
    this.found = element('span', {class: 'diagram-found muted', role: 'status'});
    this.topicMenu = element('details', {class: 'diagram-menu', onkeydown: ({key}) => {
      if (key === 'Escape') {
        this.topicMenu.open = false;
        this.topicMenu.firstChild.focus();
      }
    }}, element('summary', {}, 'Topics'));
    this.older = button('Older', 'Load older events', () => this.#loadOlder());
    this.stretches = ['a', 'b'].map((name) => element('input', {
      type: 'search', value: query.get(name) ?? '', 'aria-label': `Stretch ${name.toUpperCase()}`,
      placeholder: name === 'a' ? 'A: key=order-7, or 10:52:00..10:53:00' : 'B: key=order-8',
      onchange: () => this.#compare()}));
    this.tools = element('fieldset', {class: 'diagram-tools', disabled: true, 'aria-label': 'Tools', tabindex: -1});
    this.comparison = element('div', {class: 'diagram-bar', hidden: !query.get('a')},
      element('span', {}, 'Compare'), this.stretches[0], element('span', {}, 'with'), this.stretches[1]);
    this.panel = element('div', {});
    this.list = element('div', {});
    this.status = element('p', {class: 'diagram-status', role: 'status'});
    this.views = element('div', {class: 'diagram-views'}, this.view.element);
    this.element = element('div', {class: 'diagram'},
      element('h1', {class: 'diagram-title'}, 'Space-time diagram'),
      element('div', {class: 'diagram-bar'}, this.topicMenu, this.find,
        element('label', {title: 'All events of a match have the same key'}, this.sameKey, ' same key'),
        element('label', {title: 'Draw only the events that are found'}, this.only, ' only these'), this.found,
        this.tools),
      this.comparison, this.status,
      element('div', {class: 'diagram-body'}, this.views,
        element('aside', {class: 'diagram-panel', 'aria-label': 'Details', tabindex: 0}, this.list, this.panel)),
      this.announced = element('div', {class: 'diagram-spoken', 'aria-live': 'polite'}));
    this.tools.append(
      this.older,
      button('Compare', 'Compare two stretches', () => this.#toggleComparison()),
      button('−', 'Zoom out', () => this.#shown().forEach((view) => view.zoomBy(1 / 1.4))),
      button('+', 'Zoom in', () => this.#shown().forEach((view) => view.zoomBy(1.4))),
      button('All', 'Show all events', () => this.#shown().forEach((view) => view.fit())),
      button('SVG', 'Save as SVG', () => this.#saveSvg()),
      button('ShiViz', 'Save for ShiViz', () => save('synod.shiviz.txt', shiviz(this.history), 'text/plain')));
  }

  async start() {
    try {
      const offered = await this.#offered();
      if (this.topics.length === 0 && offered !== null) {
        const own = offered.filter(({topic}) => !topic.startsWith('synod.'))
          .sort((one, other) => other.events - one.events).slice(0, MOST_OWN_TOPICS).map(({topic}) => topic);
        this.topics = [...own, ...CLUSTER_TOPICS];
      }
      this.#showTopics((offered ?? []).map(({topic}) => topic));
      if (this.topics.length === 0) {
        this.topicMenu.open = true;
        this.#tell('You may read some topics only. Type the name of one.');
        return;
      }
      this.source = new TopicEvents(this.api, this.topics);
      const note = await this.#load();
      if (!this.isEnded) {
        this.tools.disabled = false;
        this.#refresh();
        this.#restore();
        this.#tell(note || this.status.textContent);
        this.ends.push(this.source.follow(() => this.compared || this.#refresh(), (state) => this.#connected(state)));
      }
    } catch (failure) {
      this.#tell(failure.message);
      if (!(failure instanceof this.api.ApiError)) {
        throw failure;
      }
      if (failure.isPassing && !this.isEnded) {
        this.restarting = setTimeout(() => this.start(), this.api.RETRY_MILLIS);
      }
    }
  }

  end() {
    this.isEnded = true;
    clearTimeout(this.describing);
    clearTimeout(this.restarting);
    this.ends.forEach((end) => end());
    this.view.end();
    this.compared?.forEach((view) => view.end());
  }

  #connected(state) {
    if (state !== this.connection) {
      this.connection = state;
      this.#tell(state === 'lost' ? 'This instance does not answer. The diagram shows what was loaded before.' : '');
      if (state === 'live' && !this.compared) {
        this.#refresh(); // some topics may have been read before another failed
      }
    }
  }

  /** Returns all topics, or null if the caller may not list them. */
  async #offered() {
    try {
      return (await this.api.get('/v1/topics?limit=1000&consistency=local')).topics;
    } catch (failure) {
      if (failure.status !== 403) {
        throw failure;
      }
      return null;
    }
  }

  /** Loads the newest events, or those around an older one that the address names. Returns a remark on it. */
  async #load() {
    await this.source.loadNewest();
    const wanted = this.query.get('event');
    if (!wanted || this.source.events().some(({id}) => id === wanted)) {
      return '';
    }
    try {
      const event = await this.api.get(`/v1/events/${encodeURIComponent(wanted)}`);
      this.topics = [...new Set([...this.topics, event.topic])];
      const source = new TopicEvents(this.api, this.topics);
      await source.loadAround(event);
      this.source = source;
      return 'These are the events around an older one. New events are not shown.';
    } catch (failure) {
      if (![403, 404, 410].includes(failure.status)) {
        throw failure;
      }
      return `The event ${wanted} cannot be shown: ${failure.message}`;
    }
  }

  async #loadOlder() {
    this.tools.focus(); // a disabled button would lose the focus
    this.older.disabled = true;
    try {
      await this.source.loadOlder();
      this.#compare();
    } catch (failure) {
      this.older.disabled = false;
      this.#tell(failure.message);
    }
    if (document.activeElement === this.tools) {
      this.older.focus();
    }
  }

  #showTopics(offered) {
    const other = element('input', {'aria-label': 'Another topic', placeholder: 'Another topic'});
    const names = [...new Set([...offered, ...this.topics])].sort();
    const boxes = names.map((topic) => element('label', {},
      element('input', {type: 'checkbox', checked: this.topics.includes(topic), value: topic}), ' ', topic));
    const onsubmit = (event) => {
      event.preventDefault();
      const wanted = [...this.topicMenu.querySelectorAll(':checked'), other].map(({value}) => value.trim());
      this.#go([...new Set(wanted.filter(Boolean))]);
    };
    this.topicMenu.replaceChildren(
      element('summary', {},
        this.topics.length === 1 ? this.topics[0] : `${this.topics.length} of ${names.length} topics`),
      element('form', {onsubmit}, ...boxes, other, element('button', {class: 'primary'}, 'Show')));
  }

  /** Shows other topics: that is another address. */
  #go(topics) {
    const query = new URLSearchParams(topics.map((topic) => ['topic', topic]));
    if (this.find.value) {
      query.set('find', this.find.value);
    }
    location.hash = `#/diagram?${query}`;
  }

  /** Takes in what was loaded. */
  #refresh() {
    this.all = new History(this.source.events());
    this.older.disabled = !this.source.hasOlder;
    this.#tell(this.all.size === 0
      ? 'These topics have no events yet. New ones appear here as they are published.' : '');
    this.#search();
  }

  /** Draws other events, and keeps what was chosen. */
  #draw(history) {
    const chosen = this.history?.events[this.chosen]?.id;
    this.history = history;
    this.layout = new Layout(history);
    this.view.show(this.layout);
    this.#choose(history.numbers.get(chosen) ?? null, {});
  }

  #restore() {
    const event = this.history.numbers.get(this.query.get('event'));
    if (event !== undefined) {
      this.#choose(event, {isRevealed: true});
    }
    if (this.query.get('a')) {
      this.#compare();
    }
  }

  #choose(event, options = {isRevealed: true}) {
    this.view.choose(event, options);
    this.#chosen(event);
  }

  /** Describes the chosen event soon: who goes quickly from event to event needs only the picture. */
  #chosen(event) {
    this.chosen = event ?? undefined;
    clearTimeout(this.describing);
    this.describing = setTimeout(() => this.#describe(), DESCRIBED_AFTER_MILLIS);
  }

  #describe() {
    this.#address();
    if (this.compared) {
      return;
    }
    if (this.chosen === undefined) {
      showOverview(this.panel, {history: this.history, layout: this.layout, hasOlder: this.source.hasOlder});
    } else {
      // Its causes and effects are all that are loaded, also those that are not drawn.
      const number = this.all.numbers.get(this.history.events[this.chosen].id);
      replace(this.announced, showEvent(this.panel, this.all, number, (other) => this.#chooseOfAll(other)));
    }
  }

  #chooseOfAll(number) {
    const {id} = this.all.events[number];
    if (!this.history.numbers.has(id)) {
      this.only.checked = false;
      this.#search();
    }
    this.#choose(this.history.numbers.get(id));
  }

  /** Marks the events that are searched for, or draws only these. */
  #search() {
    if (!this.all) {
      return; // it searches when the events are loaded
    }
    const isOnly = this.only.checked;
    const most = isOnly ? MOST_DRAWN : MOST_MATCHES;
    const named = (match) => match?.map((event) => this.history.events[event].id).join();
    const current = named(this.matches[this.match]);
    let matches = [];
    let isSearch = this.find.value.trim() !== '';
    try {
      matches = search(this.all, this.find.value, {sameKey: this.sameKey.checked, most});
      this.steps = parse(this.find.value).steps;
      replace(this.found, isSearch && `${matches.length}${matches.length === most ? ' or more' : ''} found`,
        isSearch && this.source.hasOlder
          && ` in the newest ${this.all.size.toLocaleString('en')} events; Older loads more`);
    } catch (mistake) {
      isSearch = false;
      replace(this.found, mistake.message);
    }
    const drawn = isOnly && isSearch ? this.all.part(matches.flat()) : this.all;
    if (drawn !== this.history) {
      this.#draw(drawn);
    }
    this.matches = matches.map((match) => match.map((event) => drawn.numbers.get(this.all.events[event].id)));
    const ofChosen = this.matches.filter((match) => match.at(-1) === this.chosen);
    this.match = this.matches.indexOf(ofChosen.find((match) => named(match) === current) ?? ofChosen[0]);
    this.view.mark({matches: new Set(isOnly ? [] : this.matches.flat())});
    this.#showMatches();
    this.#address();
  }

  #showMatches() {
    const found = {matches: this.matches, steps: this.steps, current: this.match};
    showMatches(this.list, this.history, found, (place) => this.#step(place - this.match));
  }

  /** Goes to another match, and chooses its last event. */
  #step(by) {
    if (this.matches.length > 0) {
      const from = this.match < 0 && by < 0 ? 0 : this.match;
      this.match = (from + by + this.matches.length) % this.matches.length;
      this.#choose(this.matches[this.match].at(-1));
      this.#showMatches();
    }
  }

  #toggleComparison() {
    this.comparison.hidden = !this.comparison.hidden;
    if (this.comparison.hidden) {
      this.stretches.forEach((input) => {
        input.value = '';
      });
      this.#compare();
    } else {
      const key = this.history?.events[this.chosen]?.key;
      this.stretches[0].value = key ? `key=${key}` : '';
      this.stretches[this.stretches[0].value ? 1 : 0].focus();
    }
  }

  /** Takes a selected stretch as the first of a comparison, or as the second if there is a first. */
  #selected(first, last) {
    const place = this.stretches.findIndex((input) => !input.value.trim());
    const [from, to] = [first, last].map((event) => this.history.events[event].position);
    this.comparison.hidden = false;
    this.stretches[Math.max(0, place)].value = `${from}..${to}`;
    this.#compare();
  }

  /** Draws two stretches one above the other, or all events again if one of the two is not named. */
  #compare() {
    if (!this.all) {
      return;
    }
    this.compared?.forEach((view) => view.end());
    this.compared = null;
    this.views.replaceChildren(this.view.element);
    this.#refresh();
    if (this.stretches.some((input) => !input.value.trim())) {
      return;
    }
    try {
      const histories = this.stretches.map((input) => stretch(this.all, input.value));
      const differences = compare(...histories);
      this.compared = histories.map((history, side) => {
        const name = 'AB'[side];
        const view = new DiagramView(`Stretch ${name}: ${this.stretches[side].value}`, () => {}, {name});
        view.show(new Layout(history));
        view.mark({
          marks: new Set(differences.missing[side]),
          markedArrows: new Set(differences.orders.filter((order) => order.in === side)
            .map(({pair}) => pair.join(' '))),
        });
        return view;
      });
      this.views.replaceChildren(...this.compared.map((view) => view.element));
      showDifferences(this.panel, histories, differences, (side, event) =>
        this.compared[side].choose(event, {isRevealed: true}));
      this.#tell('');
    } catch (mistake) {
      this.#tell(mistake.message);
    }
  }

  #shown() {
    return this.compared ?? [this.view];
  }

  #saveSvg() {
    const title = `Events of ${this.topics.join(', ')}`;
    this.#shown().forEach((view, side) => save(
      this.compared ? `synod-${'ab'[side]}.svg` : 'synod.svg', view.svg(title), 'image/svg+xml'));
  }

  #tell(text) {
    this.status.textContent = text;
    this.status.hidden = !text;
  }

  /** Writes what is shown into the address, without a new page. */
  #address() {
    if (this.isEnded || !this.history) {
      return;
    }
    const query = new URLSearchParams(this.topics.map((topic) => ['topic', topic]));
    const values = {
      event: this.chosen === undefined ? '' : this.history.events[this.chosen].id,
      find: this.find.value.trim(),
      same: this.sameKey.checked ? 'key' : '',
      show: this.only.checked ? 'found' : '',
      a: this.stretches[0].value.trim(),
      b: this.stretches[1].value.trim(),
    };
    Object.entries(values).filter(([, value]) => value).forEach(([name, value]) => query.set(name, value));
    history.replaceState(null, '', `#/diagram?${query}`);
  }
}

function button(text, title, onclick) {
  return element('button', {type: 'button', title, 'aria-label': title, onclick}, text);
}
