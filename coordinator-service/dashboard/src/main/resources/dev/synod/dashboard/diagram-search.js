// Finds events by text, and pairs of events by how they relate. Pure: no page, no requests.

/** The most matches that are listed. A pattern of two frequent types has many. */
export const MOST_MATCHES = 500;

const FIELDS = {
  type: (event) => event.type,
  key: (event) => event.key ?? '',
  process: (event, line) => line,
  topic: (event) => event.topic,
};

/**
 * Reads what somebody searches for.
 *
 * - `order.placed order-7`: events that have all these words in their type, key, process, topic or data
 * - `type:placed key=order-7`: words in one field, or the whole field
 * - `order.placed -> order.paid`: the first happened before the second; more steps may follow
 * - `order.paid || order.cancelled`: neither happened before the other
 * - `order.placed -> !order.paid`: no such event happened after the first
 *
 * @returns {{steps: object[]}} each step has `words`, and from the second on `relation` and `isMissing`
 * @throws {Error} whose message says what to write
 */
export function parse(text) {
  const parts = text.split(/(->|\|\|)/);
  const steps = [];
  for (let i = 0; i < parts.length; i += 2) {
    const isMissing = i > 0 && parts[i].trim().startsWith('!');
    const words = parts[i].trim().replace(isMissing ? '!' : '', '').toLowerCase().split(/\s+/).filter(Boolean);
    if (words.length === 0 && parts.length > 1) {
      throw new Error(`Write an event on both sides of ${parts[i - 1] ?? parts[i + 1]}`);
    }
    steps.push({words, relation: i === 0 ? null : parts[i - 1], isMissing});
  }
  if (steps.slice(0, -1).some((step) => step.isMissing)) {
    throw new Error('Only the last event of a pattern can have a !');
  }
  return {steps};
}

/**
 * Finds what matches a search.
 *
 * @param {boolean} sameKey whether all events of a match must have the same key
 * @param {number} most how many matches are returned at most
 * @returns {number[][]} the numbers of the events of each match
 */
export function search(history, text, {sameKey = false, most = MOST_MATCHES} = {}) {
  const {steps} = parse(text);
  if (steps[0].words.length === 0) {
    return [];
  }
  const texts = history.events.map((event, number) => searchable(event, history.lines[number]));
  const pattern = new Pattern(history, sameKey, steps.map((step) =>
    ({...step, candidates: matching(history, texts, step.words), followers: new Map()})));
  const found = [];
  const seen = new Set(); // `paid || paid` meets each race from both sides
  for (const match of pattern.matches([])) {
    const events = match.toSorted().join();
    if (!seen.has(events) && found.push(match) >= most) {
      break;
    }
    seen.add(events);
  }
  return found;
}

/** The steps of a search. It remembers what follows an event, so that it enters no dead end twice. */
class Pattern {
  constructor(history, sameKey, steps) {
    Object.assign(this, {history, sameKey, steps});
    this.length = steps.filter(({isMissing}) => !isMissing).length;
  }

  /** Yields the matches that begin with these events. */
  * matches(begun) {
    if (begun.length === this.length) {
      yield begun;
      return;
    }
    const next = begun.length === 0 ? this.steps[0].candidates : this.#followers(begun.length, begun.at(-1));
    for (const event of next) {
      if (this.#goesOn(begun.length + 1, event)) {
        yield* this.matches([...begun, event]);
      }
    }
  }

  /** Whether this step and all later ones are met after an event. */
  #goesOn(step, last) {
    return step === this.steps.length || (this.#followers(step, last).length === 0) === this.steps[step].isMissing;
  }

  /** Returns the events that meet a step after an event, and with which the pattern goes on. */
  #followers(step, last) {
    const {history} = this;
    const {relation, candidates, followers} = this.steps[step];
    if (!followers.has(last)) {
      const fitting = candidates.filter((event) =>
        (!this.sameKey || history.events[event].key === history.events[last].key)
          && history.relation(last, event) === (relation === '->' ? 'before' : 'concurrent'));
      followers.set(last, (relation === '->' ? nearest(history, fitting) : fitting)
        .filter((event) => this.#goesOn(step + 1, event)));
    }
    return followers.get(last);
  }
}

/** Leaves out events that happened after another one in the list: that one is the nearer match. */
function nearest(history, events) {
  const found = [];
  for (const event of events) {
    if (!found.some((nearer) => history.isBefore(nearer, event))) {
      found.push(event);
    }
  }
  return found;
}

function matching(history, texts, words) {
  const tests = words.map((word) => {
    const [, field, sign, wanted] = word.match(/^(\w+)([:=])(.+)$/) ?? [];
    if (!FIELDS[field]) {
      return (event) => texts[event].includes(word);
    }
    const value = (event) => FIELDS[field](history.events[event], history.lines[event]).toLowerCase();
    return (event) => (sign === '=' ? value(event) === wanted : value(event).includes(wanted));
  });
  return texts.map((text, event) => event).filter((event) => tests.every((test) => test(event)));
}

function searchable(event, line) {
  const data = event.data === undefined || event.data === null ? '' : JSON.stringify(event.data);
  return [event.type, event.key ?? '', event.topic, line, event.id, data].join('\n').toLowerCase();
}
