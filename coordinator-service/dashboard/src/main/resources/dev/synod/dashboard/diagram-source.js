// Loads the events of some topics: the newest, those around an event, older ones on request, and new ones as they come.

/** How many events are loaded at a time. */
const AT_ONCE = 2000;
/** The most events that the API returns in one answer. */
const PAGE = 1000;
const EVERY_MILLIS = 1000;

export class TopicEvents {
  /** @param {object} api the module api.js, or one like it */
  constructor(api, topics) {
    this.api = api;
    this.wanted = AT_ONCE;
    this.center = null;
    // All events of a topic between the positions `completeFrom` and `completeUntil` are loaded.
    this.completeUntil = Infinity;
    this.topics = topics.map((topic) => ({topic, events: [], next: 0, completeFrom: 0, firstKept: 1}));
  }

  /** Loads the newest events of each topic. */
  async loadNewest() {
    await Promise.all(this.topics.map(async (each) => {
      await this.#load(each, Math.max(0, await this.#lastSequence(each.topic) - AT_ONCE));
      each.completeFrom = this.#hasOlder(each) ? each.events[0].position : 0;
    }));
  }

  /** Loads the events around an older one, and those of other topics from the same time. Does not follow these. */
  async loadAround(event) {
    this.center = event;
    await Promise.all(this.topics.map(async (each) => {
      const isOwn = each.topic === event.topic;
      const middle = isOwn ? event.sequence : await this.#sequenceAt(each.topic, event.publishedAt);
      if (middle === 0) {
        return; // it has no later event, and where its earlier ones end is not known
      }
      await this.#load(each, Math.max(0, middle - 1 - AT_ONCE / 2));
      each.completeFrom = this.#hasOlder(each) ? Math.min(event.position, each.events[0].position) : 0;
      if (each.events.length >= AT_ONCE) {
        this.completeUntil = Math.min(this.completeUntil, Math.max(event.position, each.events.at(-1).position));
      }
    }));
  }

  /** Returns the sequence of a topic's first event from this time on, or else that of its last one, or 0. */
  async #sequenceAt(topic, from) {
    const query = new URLSearchParams({from, limit: 1, consistency: 'local'});
    const [first] = (await this.api.get(`${path(topic)}?${query}`)).events;
    return first?.sequence ?? this.#lastSequence(topic);
  }

  /** Loads older events. */
  async loadOlder() {
    this.wanted += AT_ONCE;
    await Promise.all(this.topics.filter((each) => this.#hasOlder(each)).map(async (each) => {
      const first = each.events[0].sequence;
      const older = {...each, events: []};
      await this.#load(older, Math.max(0, first - 1 - AT_ONCE));
      each.events = [...older.events.filter(({sequence}) => sequence < first), ...each.events];
      each.firstKept = older.firstKept;
      each.completeFrom = this.#hasOlder(each) ? each.events[0].position : 0;
    }));
  }

  /** Returns the loaded events of all topics, in the order of the log, as far as none is missing. */
  events() {
    const from = Math.max(0, ...this.topics.map(({completeFrom}) => completeFrom));
    const all = this.topics.flatMap(({events}) => events)
      .filter(({position}) => position >= from && position <= this.completeUntil)
      .sort((one, other) => one.position - other.position);
    if (this.center === null) {
      return all.slice(-this.wanted);
    }
    const first = Math.max(0, all.findIndex(({id}) => id === this.center.id) - this.wanted / 2);
    return all.slice(first, first + this.wanted);
  }

  /** Whether there are older events than those that `events()` returns. */
  get hasOlder() {
    return this.topics.some((each) => this.#hasOlder(each))
      || this.topics.reduce((sum, {events}) => sum + events.length, 0) > this.wanted;
  }

  #hasOlder({events, firstKept}) {
    return events.length > 0 && events[0].sequence > firstKept;
  }

  /**
   * Calls `onNews` when there are new events, until the returned function is called. It asks again every second instead
   * of opening a stream for each topic: a browser has only six connections to a server.
   */
  follow(onNews, onState = () => {}) {
    let timer;
    let isEnded = false;
    const ask = async () => {
      if (!document.hidden) {
        try {
          const counts = await Promise.all(this.topics.map((each) => this.#loadNews(each)));
          if (!isEnded) {
            onState('live');
            if (counts.some((count) => count > 0)) {
              onNews();
            }
          }
        } catch (failure) {
          if (!(failure instanceof this.api.ApiError)) {
            throw failure;
          }
          onState('lost');
        }
      }
      if (!isEnded) {
        timer = setTimeout(ask, EVERY_MILLIS);
      }
    };
    if (this.center === null) {
      timer = setTimeout(ask, EVERY_MILLIS);
    }
    return () => {
      isEnded = true;
      clearTimeout(timer);
    };
  }

  /** Adds new events to a topic, and forgets as many old ones if there are more than are shown. */
  async #loadNews(each) {
    const before = each.events.length;
    await this.#load(each, each.next);
    const count = each.events.length - before;
    if (each.events.length > this.wanted + AT_ONCE) {
      each.events = each.events.slice(-this.wanted);
      each.completeFrom = each.events[0].position;
    }
    return count;
  }

  /** Loads events after a sequence, at most AT_ONCE, and adds them. */
  async #load(each, after) {
    each.next = after;
    for (let loaded = 0; loaded < AT_ONCE;) {
      const {events, next} = await this.#read(each);
      each.events.push(...events);
      each.next = next;
      loaded += events.length;
      if (events.length < PAGE) {
        break;
      }
    }
  }

  /** Reads a page. If the next events were trimmed, it begins with the oldest that the topic still has. */
  async #read(each) {
    const query = () => `${path(each.topic)}?after=${each.next}&limit=${PAGE}&consistency=local`;
    try {
      return await this.api.get(query());
    } catch (failure) {
      if (failure.status !== 410 || !failure.problem?.firstSequence) {
        throw failure;
      }
      each.firstKept = failure.problem.firstSequence;
      each.next = each.firstKept - 1;
      return this.api.get(query());
    }
  }

  /** A caller who may read this topic, but not list topics, gets the oldest events that the topic still has. */
  async #lastSequence(topic) {
    try {
      const query = new URLSearchParams({prefix: topic, limit: 1, consistency: 'local'});
      const [first] = (await this.api.get(`/v1/topics?${query}`)).topics;
      return first?.topic === topic ? first.lastSequence : 0;
    } catch (failure) {
      if (failure.status !== 403) {
        throw failure;
      }
      return 0;
    }
  }
}

function path(topic) {
  return `/v1/topics/${encodeURIComponent(topic)}/events`;
}
