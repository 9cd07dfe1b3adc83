// Where events are drawn: a line for each process, and columns from left to right. Pure: no page, no requests.

import {CLUSTER} from './diagram-history.js';

/** A session has ended. Only events of the same decree follow: it loses its locks and leads. */
const ENDS = ['session.expired', 'session.closed'];

/**
 * Places the events of a history.
 *
 * Columns follow the order of the cluster's log. Events share a column only if they are concurrent, and of the same
 * second. So an arrow always points to the right, the time above a column is that of all its events, and new events
 * never move older ones.
 */
export class Layout {
  constructor(history) {
    this.history = history;
    this.columns = columns(history);
    this.width = history.size === 0 ? 0 : this.columns[history.size - 1] + 1;
    this.lines = lines(history);
    const rows = new Map(this.lines.map((line, row) => [line.process, row]));
    this.rows = history.lines.map((process) => rows.get(process));
    this.arrows = arrows(history);
    this.spans = spans(this);
    this.spanEnds = new Set(this.spans.map(({end}) => end));
    this.#connect();
  }

  /** Returns the number of the first event in this column or a later one. */
  firstFrom(column) {
    let from = 0;
    let to = this.columns.length;
    while (from < to) {
      const middle = (from + to) >>> 1;
      if (this.columns[middle] < column) {
        from = middle + 1;
      } else {
        to = middle;
      }
    }
    return from;
  }

  /** Notes for each event its neighbours on the same line. */
  #connect() {
    this.previous = new Array(this.history.size);
    this.next = new Array(this.history.size);
    for (const line of this.lines) {
      line.events.forEach((event, place) => {
        this.previous[event] = line.events[place - 1];
        this.next[event] = line.events[place + 1];
      });
    }
  }

  /**
   * Returns, for each line, the column up to which everything happened before this event, and the column from which on
   * everything happened after it. What lies between is concurrent.
   */
  cone(event) {
    return this.lines.map(({events}) => {
      const past = events.findLast((other) => other === event || this.history.isBefore(other, event));
      const future = events.find((other) => other === event || this.history.isBefore(event, other));
      return {
        past: past === undefined ? -1 : this.columns[past],
        future: future === undefined ? Infinity : this.columns[future],
      };
    });
  }
}

function columns(history) {
  const found = new Array(history.size);
  let column = 0;
  let first = 0;
  const seconds = history.events.map(({publishedAt}) => Math.floor(Date.parse(publishedAt) / 1000));
  for (let event = 0; event < history.size; event++) {
    for (let other = first; other < event; other++) {
      if (seconds[other] !== seconds[event] || history.isBefore(other, event)) {
        column++;
        first = event;
        break;
      }
    }
    found[event] = column;
  }
  return found;
}

/** The lines from top to bottom: processes with the same role are neighbours, and the cluster itself comes last. */
function lines(history) {
  const found = new Map();
  const roles = new Map();
  history.lines.forEach((process, event) => {
    if (!found.has(process)) {
      const [name, opened] = process.split('@');
      found.set(process, {process, name, opened: opened ?? '', role: role(name), events: []});
      roles.set(role(name), roles.get(role(name)) ?? roles.size);
    }
    found.get(process).events.push(event);
  });
  const order = (line) => (line.process === CLUSTER ? Infinity : roles.get(line.role));
  return [...found.values()]
    .map((line) => ({...line, ...extent(line, history)}))
    .sort((one, other) => (order(one) === order(other) ? 0 : order(one) - order(other))
      || one.name.localeCompare(other.name, 'en', {numeric: true})
      || Number(one.opened) - Number(other.opened));
}

/** Whether a line begins with its first event and ends with its last one; otherwise the process lived longer. */
function extent({events}, history) {
  return {
    begins: history.events[events[0]].type === 'session.opened',
    ends: events.some((event) => ENDS.includes(history.events[event].type)),
  };
}

/** What instances of one application have in common: `billing` for `billing-0` and for `billing-6d4cf56db6-x2v9q`. */
export function role(name) {
  return name.replace(/-([a-f0-9]{6,10}-[a-z0-9]{5}|\d+)$/, '');
}

/** Arrows between lines. An arrow is left out if others imply it. */
function arrows(history) {
  const found = [];
  history.causes.forEach((causes, to) => {
    for (const from of causes) {
      if (history.lines[from] !== history.lines[to]) {
        found.push({from, to});
      }
    }
  });
  return found;
}

/** The events that begin and end the time for which a session has something. */
const OWNED = {'lock.granted': 'lock', 'leader.elected': 'election', 'run.claimed': 'job'};
const ENDED = {
  'lock.released': 'lock',
  'lock.expired': 'lock',
  'lock.broken': 'lock',
  'leader.revoked': 'election',
  'run.finished': 'job',
  'run.abandoned': 'job',
};

/**
 * From when to when a session held a lock, led an election or ran a job. `to` is null if it still does. If the `end` is
 * not drawn, `to` is the last event before it that is.
 */
function spans({history: {whole, numbers}, rows}) {
  const found = [];
  const open = new Map();
  const colours = new Map();
  let last;
  whole.events.forEach(({id, type, key, data}, inWhole) => {
    const event = numbers.get(id);
    last = event ?? last;
    const kind = whole.isChange(inWhole) ? OWNED[type] ?? ENDED[type] : undefined;
    if (kind) {
      const owner = `${kind} ${key} ${data.session} ${data.hold ?? data.firing}`;
      if (OWNED[type] && event !== undefined) {
        colours.set(`${kind} ${key}`, colours.get(`${kind} ${key}`) ?? colours.size);
        const span = {kind, name: key, row: rows[event], from: event, to: null, colour: colours.get(`${kind} ${key}`)};
        open.set(owner, span);
        found.push(span);
      } else if (ENDED[type] && open.has(owner)) {
        Object.assign(open.get(owner), {to: last, end: event});
        open.delete(owner);
      }
    }
  });
  return found;
}
