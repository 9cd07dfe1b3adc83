// What happened before what, from the stamps of events. Pure: no page, no requests.
//
// Source: Lamport, Time, Clocks, and the Ordering of Events in a Distributed System (1978), section "The Partial
// Ordering". The stamps are those of dev.synod.api.clock.CausalStamp.

/** The component of a vector that stands for processes that were left out: all events up to this Lamport time. */
const FLOOR = 'synod.floor';

/** The process whose events are the changes of the cluster. */
export const CLUSTER = 'synod';

/** Who takes a lock or a lead learns what all its earlier owners knew when they lost it. */
const TAKES = ['lock.granted', 'leader.elected'];
const LOSSES = ['lock.released', 'lock.expired', 'lock.broken', 'leader.revoked'];

/** A set of the numbers of events. */
class EventSet {
  constructor(size) {
    this.words = new Uint32Array(Math.ceil(size / 32));
  }

  has(event) {
    return (this.words[event >>> 5] & (1 << (event & 31))) !== 0;
  }

  add(event) {
    this.words[event >>> 5] |= 1 << (event & 31);
  }

  addAll(other) {
    for (let i = 0; i < other.words.length; i++) {
      this.words[i] |= other.words[i];
    }
  }
}

/**
 * The events of some topics in the order of the cluster's log, and which of them happened before which. Events are
 * numbered from 0 in that order.
 *
 * The stamps decide for events of sessions. A change of the cluster, such as `lock.granted`, is drawn on the line of
 * its session: it happened after what the session did before, and after the release of the same lock.
 */
export class History {
  /**
   * @param {object[]} events as in the REST API, in any order; the same event twice counts once
   * @param {History} whole the history that these events are a part of, if any
   */
  constructor(events, whole) {
    this.whole = whole ?? this;
    this.events = [...new Map(events.map((event) => [event.id, event])).values()].sort(inOrderOfLog);
    this.lines = this.events.map(line);
    this.numbers = new Map(this.events.map((event, number) => [event.id, number]));
    this.pasts = [];
    this.reached = []; // the part of each past to which arrows lead back
    this.causes = [];
    this.effects = this.events.map(() => []);
    const known = whole ? new KnownInWhole(this) : new Known(this);
    for (let event = 0; event < this.events.length; event++) {
      this.#place(event, known);
      known.add(event);
    }
  }

  get size() {
    return this.events.length;
  }

  /** Returns the history of the events with these numbers. It keeps an order that came by way of the others. */
  part(events) {
    return new History(events.map((event) => this.events[event]), this.whole);
  }

  /** Whether an event is a change of the cluster, such as `lock.granted`. */
  isChange(event) {
    return this.events[event].stamp.process === CLUSTER;
  }

  /** Whether one event happened before another. */
  isBefore(one, other) {
    return this.pasts[other].has(one);
  }

  /** Returns `before`, `after`, `equal` or `concurrent`, as the REST API does. */
  relation(one, other) {
    if (one === other) {
      return 'equal';
    }
    if (this.isBefore(one, other)) {
      return 'before';
    }
    return this.isBefore(other, one) ? 'after' : 'concurrent';
  }

  /** Finds an event's past, and its direct causes: those between which and the event no other lies. */
  #place(event, known) {
    const past = new EventSet(this.size);
    const reached = new EventSet(this.size);
    const direct = [];
    for (const cause of known.before(event)) {
      if (!reached.has(cause)) {
        reached.addAll(this.reached[cause]);
        reached.add(cause);
        past.addAll(this.pasts[cause]);
        past.add(cause);
        direct.push(cause);
        this.effects[cause].push(event);
      }
    }
    // A stamp counts the changes of the cluster up to the newest that is known. What those knew is not handed on.
    known.changesBefore(event).forEach((change) => past.add(change));
    this.pasts.push(past);
    this.reached.push(reached);
    this.causes.push(direct);
  }
}

/** Finds the newest events that an event knows of: one of each process, and those that handed something on. */
class Known {
  constructor(history) {
    this.history = history;
    this.published = new Map();
    this.lastOnLine = new Map();
    this.losses = new Map();
    this.takes = new Map();
  }

  /** Returns events whose pasts, together with themselves, are the past of this event; newest first. */
  before(event) {
    const {stamp, type, topic, key, data} = this.history.events[event];
    const found = new Set([this.lastOnLine.get(this.history.lines[event])]);
    const floor = stamp.vector[FLOOR] ?? 0;
    const processes = floor > 0 ? this.published.keys() : Object.keys(stamp.vector);
    for (const process of processes) {
      if (process !== CLUSTER && process !== stamp.process) {
        found.add(this.#last(this.published.get(process) ?? [], stamp.vector[process] ?? 0, floor));
      }
    }
    found.add(this.#newestChange(stamp));
    if (TAKES.includes(type)) {
      this.losses.get(`${topic} ${key}`)?.forEach((loss) => found.add(loss));
    }
    if (type === 'lock.broken' && stamp.process === CLUSTER) {
      found.add(this.takes.get(`${topic} ${key} ${data.session} ${data.hold}`));
    }
    found.delete(undefined);
    return [...found].sort((one, other) => other - one);
  }

  /** A stamp names only the newest change that a session has read. That is the only one it surely knows. */
  #newestChange(stamp) {
    const count = stamp.process === CLUSTER ? 0 : stamp.vector[CLUSTER] ?? 0;
    const newest = this.#last(this.published.get(CLUSTER) ?? [], count, 0);
    return newest !== undefined && own(this.history.events[newest]) === count ? newest : undefined;
  }

  /** Returns all changes that count as known, though perhaps only a later one is. */
  changesBefore(event) {
    const {stamp} = this.history.events[event];
    const count = stamp.process === CLUSTER ? 0 : stamp.vector[CLUSTER] ?? 0;
    const changes = this.published.get(CLUSTER) ?? [];
    return changes.slice(0, this.#countOfKnown(changes, count, stamp.vector[FLOOR] ?? 0));
  }

  #last(ofProcess, count, floor) {
    return ofProcess[this.#countOfKnown(ofProcess, count, floor) - 1];
  }

  /** Searches by halves: numbers and Lamport times of a process only grow. */
  #countOfKnown(ofProcess, count, floor) {
    let from = 0;
    let to = ofProcess.length;
    while (from < to) {
      const middle = (from + to) >>> 1;
      const event = this.history.events[ofProcess[middle]];
      if (own(event) <= count || event.stamp.lamport <= floor) {
        from = middle + 1;
      } else {
        to = middle;
      }
    }
    return from;
  }

  /** Adds an event whose past is known. */
  add(event) {
    const {stamp, type, topic, key, data} = this.history.events[event];
    if (!this.published.has(stamp.process)) {
      this.published.set(stamp.process, []);
    }
    this.published.get(stamp.process).push(event);
    this.lastOnLine.set(this.history.lines[event], event);
    if (stamp.process === CLUSTER && TAKES.includes(type)) {
      this.takes.set(`${topic} ${key} ${data.session} ${data.hold}`, event);
    }
    if (stamp.process === CLUSTER && LOSSES.includes(type)) {
      const earlier = this.losses.get(`${topic} ${key}`) ?? [];
      const others = earlier.filter((loss) => !this.history.isBefore(loss, event));
      this.losses.set(`${topic} ${key}`, [...others, event]);
    }
  }
}

/** As Known, for a part of a history: it asks the whole. */
class KnownInWhole {
  constructor({events, whole}) {
    this.whole = whole;
    this.numbers = events.map(({id}) => whole.numbers.get(id));
    this.earlier = [];
  }

  before(event) {
    return this.#among(this.whole.reached[this.numbers[event]]).reverse();
  }

  changesBefore(event) {
    return this.#among(this.whole.pasts[this.numbers[event]]);
  }

  add(event) {
    this.earlier.push(event);
  }

  #among(ofWhole) {
    return this.earlier.filter((other) => ofWhole.has(this.numbers[other]));
  }
}

/** The number of an event among those of its process. */
function own(event) {
  return event.stamp.vector[event.stamp.process];
}

/** The order of dev.synod.coordination.event.CausalNeighbours: within one decree, the cluster's changes come last. */
function inOrderOfLog(one, other) {
  return one.position - other.position
    || (one.stamp.process === CLUSTER) - (other.stamp.process === CLUSTER)
    || own(one) - own(other);
}

/** The process on whose line an event is drawn. A session does not know that an operator has broken its lock. */
function line({stamp, topic, type, data}) {
  if (stamp.process !== CLUSTER || type === 'lock.broken') {
    return stamp.process;
  }
  return (topic === 'synod.sessions' ? data?.id : data?.session) ?? CLUSTER;
}
