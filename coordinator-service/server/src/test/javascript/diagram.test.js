// The parts of the space-time diagram that need no page.

import assert from 'node:assert/strict';
import {describe, it} from 'node:test';
import {compare, stretch} from '../../../../dashboard/src/main/resources/dev/synod/dashboard/diagram-compare.js';
import {shiviz} from '../../../../dashboard/src/main/resources/dev/synod/dashboard/diagram-export.js';
import {History} from '../../../../dashboard/src/main/resources/dev/synod/dashboard/diagram-history.js';
import {Layout, role} from '../../../../dashboard/src/main/resources/dev/synod/dashboard/diagram-layout.js';
import {search} from '../../../../dashboard/src/main/resources/dev/synod/dashboard/diagram-search.js';
import {TopicEvents} from '../../../../dashboard/src/main/resources/dev/synod/dashboard/diagram-source.js';
import {Cluster, madeHistory} from './made-history.js';

const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8];

/** Calls `check` with all pairs of events, the earlier one in the log first. */
function forPairs(history, check) {
  for (let other = 0; other < history.size; other++) {
    for (let one = 0; one < other; one++) {
      check(one, other);
    }
  }
}

describe('a history', () => {
  it('says of events of sessions exactly what is true', () => {
    for (const seed of SEEDS) {
      const cluster = madeHistory(seed, 160);
      const history = new History(cluster.events);
      forPairs(history, (one, other) => {
        if (!history.isChange(one) && !history.isChange(other)) {
          const isTrue = cluster.pasts.get(history.events[other].id).has(history.events[one].id);
          assert.equal(history.relation(one, other), isTrue ? 'before' : 'concurrent', `seed ${seed}: ${one} ${other}`);
          assert.equal(history.relation(other, one), isTrue ? 'after' : 'concurrent');
        }
      });
    }
  });

  it('never calls events concurrent of which one is a cause of the other', () => {
    for (const seed of SEEDS) {
      const cluster = madeHistory(seed, 160);
      const history = new History(cluster.events);
      forPairs(history, (one, other) => {
        if (cluster.pasts.get(history.events[other].id).has(history.events[one].id)) {
          assert.equal(history.relation(one, other), 'before', `seed ${seed}: ${one} ${other}`);
        }
      });
    }
  });

  it('says the same of a part of the events, in any order', () => {
    const {events} = madeHistory(9, 200);
    const whole = new History(events);
    const part = new History(events.filter(({topic}) => topic === 'orders').reverse());
    const numbers = part.events.map(({id}) => whole.numbers.get(id));
    forPairs(part, (one, other) =>
      assert.equal(part.relation(one, other), whole.relation(numbers[one], numbers[other])));
  });

  it('keeps the order of a session whose own change it counts as known by way of another session', () => {
    const cluster = new Cluster();
    const [one, other, reader] = ['a', 'b', 'c'].map((name) => cluster.open(name));
    const first = cluster.publish(one, 'order.placed');
    cluster.take(one, 'ledger');
    cluster.read(reader, cluster.take(other, 'archive'));
    cluster.read(one, cluster.publish(reader, 'archive.seen'));
    const second = cluster.publish(one, 'order.paid');
    const history = new History(cluster.events);
    assert.equal(history.relation(history.numbers.get(first.id), history.numbers.get(second.id)), 'before');
  });

  it('has parts that keep its order, also of changes of the cluster', () => {
    for (const seed of SEEDS) {
      const whole = new History(madeHistory(seed, 200).events);
      const part = stretch(whole, 'type=lock.granted');
      const numbers = part.events.map(({id}) => whole.numbers.get(id));
      forPairs(part, (one, other) =>
        assert.equal(part.relation(one, other), whole.relation(numbers[one], numbers[other])));
    }
  });

  it('puts the grant of a lock after its release, and strangers beside each other', () => {
    const cluster = new Cluster();
    const [one, other, stranger] = ['a', 'b', 'c'].map((name) => cluster.open(name));
    cluster.take(one, 'ledger');
    const released = cluster.give(one, 'ledger');
    const elsewhere = cluster.take(stranger, 'archive');
    const granted = cluster.take(other, 'ledger');
    const history = new History(cluster.events);
    const [r, e, g] = [released, elsewhere, granted].map(({id}) => history.numbers.get(id));
    assert.equal(history.relation(r, g), 'before');
    assert.equal(history.relation(e, g), 'concurrent');
    assert.deepEqual(history.causes[g].filter((cause) => history.lines[cause] !== other), [r]);
  });

  it('is not misled by types that an application has chosen', () => {
    const cluster = new Cluster();
    const session = cluster.open('a');
    cluster.publish(session, 'lock.broken', {topic: 'doors'});
    cluster.publish(session, 'lock.granted', {topic: 'doors'});
    const history = new History(cluster.events);
    assert.deepEqual(new Layout(history).spans, []);
    assert.deepEqual(history.lines, [session, session, session]);
  });

  it('counts all events up to the floor of a stamp as known', () => {
    const event = (process, position, lamport, vector) => ({
      id: `${process}:${vector[process]}`, topic: 't', type: 'x', position, stamp: {process, lamport, vector}});
    const history = new History([
      event('a@1', 10, 1, {'a@1': 1}),
      event('b@2', 11, 5, {'b@2': 1}),
      event('c@3', 12, 6, {'c@3': 1, 'synod.floor': 4}),
    ]);
    assert.equal(history.relation(0, 2), 'before');
    assert.equal(history.relation(1, 2), 'concurrent');
  });
});

describe('a layout', () => {
  it('has an arrow or a line from each event to its causes, and no arrow that others imply', () => {
    for (const seed of SEEDS) {
      const history = new History(madeHistory(seed, 120).events.filter(({topic}) => topic === 'orders'));
      const {arrows, previous} = new Layout(history);
      const reached = history.events.map(() => new Set());
      for (let event = 0; event < history.size; event++) {
        const sources = arrows.filter(({to}) => to === event).map(({from}) => from);
        for (const from of [...sources, previous[event]].filter((it) => it !== undefined)) {
          assert.ok(!sources.some((nearer) => history.isBefore(from, nearer)) || from === previous[event]);
          [from, ...reached[from]].forEach((it) => reached[event].add(it));
        }
      }
      forPairs(history, (one, other) => assert.equal(reached[other].has(one), history.isBefore(one, other)));
    }
  });

  it('has only concurrent events in a column, and keeps the order of the log', () => {
    for (const seed of SEEDS) {
      const history = new History(madeHistory(seed, 200).events);
      const {columns} = new Layout(history);
      forPairs(history, (one, other) => {
        assert.ok(columns[one] <= columns[other]);
        assert.ok(columns[one] < columns[other] || history.relation(one, other) === 'concurrent');
      });
    }
  });

  it('does not move events when new ones arrive', () => {
    const {events} = madeHistory(3, 200);
    const early = new Layout(new History(events.slice(0, 120)));
    const late = new Layout(new History(events));
    assert.deepEqual(late.columns.slice(0, 120), early.columns);
  });

  it('separates past, concurrent and future events by the cone', () => {
    const history = new History(madeHistory(4, 200).events.filter(({topic}) => topic === 'orders'));
    const layout = new Layout(history);
    const cone = layout.cone(70);
    history.events.forEach((_, event) => {
      const {past, future} = cone[layout.rows[event]];
      const isPast = layout.columns[event] <= past;
      const isFuture = layout.columns[event] >= future;
      const expected = event === 70 ? [true, true] : [history.isBefore(event, 70), history.isBefore(70, event)];
      assert.deepEqual([isPast, isFuture], expected);
    });
  });

  it('shows who held a lock', () => {
    const cluster = new Cluster();
    const [one, other] = ['a', 'b'].map((name) => cluster.open(name));
    cluster.take(one, 'ledger');
    cluster.give(one, 'ledger');
    cluster.take(other, 'ledger');
    const {spans} = new Layout(new History(cluster.events));
    assert.deepEqual(spans.map(({row, from, to, name}) => [row, from, to, name]),
      [[0, 2, 3, 'ledger'], [1, 4, null, 'ledger']]);
  });

  it('does not show a lock as held for ever if its release is not drawn', () => {
    const cluster = new Cluster();
    const [one, other] = ['a', 'b'].map((name) => cluster.open(name));
    cluster.take(one, 'ledger');
    cluster.publish(one, 'ledger.written');
    cluster.give(one, 'ledger');
    cluster.take(other, 'ledger');
    const whole = new History(cluster.events);
    const {spans, spanEnds} = new Layout(whole.part([2, 3, 5]));
    assert.deepEqual(spans.map(({from, to}) => [from, to]), [[0, 1], [2, null]]);
    assert.ok(!spanEnds.has(1));
  });

  it('tells two holds of one session apart', () => {
    const cluster = new Cluster();
    const session = cluster.open('a');
    const [grant, release] = [cluster.take(session, 'pool'), cluster.give(session, 'pool')];
    const events = [[grant, 'x'], [grant, 'y'], [release, 'x'], [release, 'y']].map(([event, hold], position) =>
      ({...event, id: `${position}`, position, data: {...event.data, hold}}));
    assert.deepEqual(new Layout(new History(events)).spans.map(({from, to}) => [from, to]), [[0, 2], [1, 3]]);
  });

  it('ends the line of a session that has ended', () => {
    const cluster = new Cluster();
    const [one, other] = ['a', 'b'].map((name) => cluster.open(name));
    cluster.take(one, 'ledger');
    cluster.end(one);
    cluster.publish(other, 'order.placed');
    const {lines} = new Layout(new History(cluster.events));
    assert.deepEqual(lines.map(({process, begins, ends}) => [process, begins, ends]),
      [[one, true, true], [other, true, false]]);
  });

  it('knows instances of one application', () => {
    assert.deepEqual(['billing-0', 'billing-6d4cf56db6-x2v9q', 'billing', 'mail-eu'].map(role),
      ['billing', 'billing', 'billing', 'mail-eu']);
  });
});

/** Two orders: one is paid before stock is reserved, the other without any order; and one that nobody pays. */
function orders() {
  const cluster = new Cluster();
  const [shop, billing, stock] = ['shop-0', 'billing-0', 'stock-0'].map((name) => cluster.open(name));
  const placed = (key) => cluster.publish(shop, 'order.placed', {key, data: {customer: 'ada'}});
  const first = placed('order-1');
  cluster.read(billing, first);
  cluster.read(stock, cluster.publish(billing, 'order.paid', {key: 'order-1'}));
  cluster.publish(stock, 'stock.reserved', {key: 'order-1'});
  const second = placed('order-2');
  cluster.read(billing, second);
  cluster.read(stock, second);
  cluster.publish(stock, 'stock.reserved', {key: 'order-2'});
  cluster.publish(billing, 'order.paid', {key: 'order-2'});
  placed('order-3');
  return new History(cluster.events);
}

describe('a search', () => {
  const history = orders();
  const found = (text, options) => search(history, text, options).map((match) =>
    match.map((event) => `${history.events[event].type} ${history.events[event].key}`).join(', '));

  it('finds words anywhere, or in one field', () => {
    assert.deepEqual(found('paid order-2'), ['order.paid order-2']);
    assert.equal(found('ADA').length, 3);
    assert.deepEqual(found('process:stock key:order-1'), ['stock.reserved order-1']);
    assert.equal(found('key:order').length, 7);
    assert.deepEqual(found('key=order'), []);
    assert.deepEqual(found(''), []);
  });

  it('finds what happened before what, the nearest only', () => {
    assert.deepEqual(found('order.placed -> order.paid'),
      ['order.placed order-1, order.paid order-1', 'order.placed order-2, order.paid order-2']);
    assert.deepEqual(found('order.placed -> order.paid -> stock.reserved'),
      ['order.placed order-1, order.paid order-1, stock.reserved order-1']);
  });

  it('finds what is concurrent', () => {
    assert.deepEqual(found('order.paid || stock.reserved', {sameKey: true}),
      ['order.paid order-2, stock.reserved order-2']);
  });

  it('finds what never followed', () => {
    assert.deepEqual(found('order.placed -> !order.paid', {sameKey: true}), ['order.placed order-3']);
  });

  it('limits only whole matches, not those of the first steps', () => {
    assert.deepEqual(found('order.placed -> order.paid -> !stock.reserved', {sameKey: true, most: 1}),
      ['order.placed order-2, order.paid order-2']);
    assert.equal(found('order.placed -> order.paid', {most: 1}).length, 1);
  });

  it('says what to write', () => {
    assert.throws(() => found('order.placed ->'), /on both sides of ->/);
    assert.throws(() => found('a -> !b -> c'), /Only the last/);
  });
});

describe('a comparison', () => {
  const history = orders();

  it('finds events that one stretch lacks', () => {
    const [one, other] = ['order-1', 'order-3'].map((key) => stretch(history, key));
    const {missing, orders: moved} = compare(one, other);
    assert.deepEqual(missing[0].map((event) => one.events[event].type), ['order.paid', 'stock.reserved']);
    assert.deepEqual([missing[1], moved], [[], []]);
  });

  it('finds events that are ordered in one stretch and concurrent in the other', () => {
    const [one, other] = ['order-1', 'order-2'].map((key) => stretch(history, key));
    const {missing, orders: moved} = compare(one, other);
    assert.deepEqual(missing, [[], []]);
    assert.deepEqual(moved.map(({pair, relation}) => [pair.map((event) => one.events[event].type), relation]),
      [[['order.paid', 'stock.reserved'], 'concurrent']]);
  });

  it('takes stretches by position and by time', () => {
    const {position, publishedAt} = history.events[5];
    const time = publishedAt.slice(11, 19);
    assert.deepEqual(stretch(history, `${position}..${position + 1}`).events, history.events.slice(5, 7));
    assert.ok(stretch(history, `${time}..${time}`).events.includes(history.events[5]));
    assert.throws(() => stretch(history, 'x..y'), /two positions/);
  });
});

describe('a log for ShiViz', () => {
  it('counts the events of each process without gaps, and orders them as the history does', () => {
    const history = new History(madeHistory(5, 150).events.filter(({topic}) => topic === 'orders'));
    const texts = shiviz(history).split('\n').filter((_, line) => line % 2 === 0).slice(0, history.size);
    const clocks = texts.map((text) => text.match(/^(?<host>\S*) (?<clock>{.*})$/).groups)
      .map(({host, clock}) => ({host, clock: JSON.parse(clock)}));
    const counts = {};
    for (const {host, clock} of clocks) {
      counts[host] = (counts[host] ?? 0) + 1;
      assert.equal(clock[host], counts[host]);
    }
    forPairs(history, (one, other) => {
      const {host, clock} = clocks[one];
      assert.equal((clocks[other].clock[host] ?? 0) >= clock[host], history.isBefore(one, other));
    });
  });
});

/** An API with these events. Topics have lost their events before `firstKept`. */
function fakeApi(events, {firstKept = 1, mayList = true} = {}) {
  class ApiError extends Error {
    constructor(status, problem = {}) {
      super(String(status));
      Object.assign(this, {status, problem});
    }
  }
  const ofTopic = (topic) => events.filter((event) => event.topic === topic && event.sequence >= firstKept);
  return {ApiError, async get(address) {
    const {pathname, searchParams: query} = new URL(address, 'http://localhost');
    if (pathname === '/v1/topics') {
      if (!mayList) {
        throw new ApiError(403);
      }
      const topic = query.get('prefix');
      return {topics: [{topic, lastSequence: ofTopic(topic).at(-1)?.sequence ?? 0}]};
    }
    const after = Number(query.get('after') ?? firstKept - 1);
    if (after < firstKept - 1) {
      throw new ApiError(410, {firstSequence: firstKept});
    }
    const page = ofTopic(decodeURIComponent(pathname.split('/')[3]))
      .filter(({sequence, publishedAt}) => sequence > after && publishedAt >= (query.get('from') ?? ''))
      .slice(0, Number(query.get('limit')));
    return {events: page, next: page.at(-1)?.sequence ?? after};
  }};
}

describe('the events of topics', () => {
  const topics = ['orders', 'synod.locks'];
  const sequences = {orders: 0, 'synod.locks': 0, other: 0};
  const events = Array.from({length: 9000}, (_, position) => {
    const topic = ['orders', 'orders', 'synod.locks', 'other'][(position * position) % 7 % 4];
    sequences[topic]++;
    return {id: `${position}`, topic, sequence: sequences[topic], position,
      publishedAt: new Date(1e12 + position * 100).toISOString()};
  });
  const shown = events.filter(({topic}) => topics.includes(topic));

  it('are the newest, without gaps', async () => {
    const source = new TopicEvents(fakeApi(events), topics);
    await source.loadNewest();
    assert.deepEqual(source.events(), shown.slice(-2000));
    await source.loadOlder();
    assert.deepEqual(source.events(), shown.slice(-4000));
    assert.ok(source.hasOlder);
  });

  it('begin with the oldest that is kept', async () => {
    const source = new TopicEvents(fakeApi(events.slice(0, 1500), {firstKept: 200, mayList: false}), ['orders']);
    await source.loadNewest();
    assert.equal(source.events()[0].sequence, 200);
    assert.ok(!source.hasOlder);
  });

  it('are those around an older event', async () => {
    const source = new TopicEvents(fakeApi(events), topics);
    const center = shown[2500];
    await source.loadAround(center);
    const found = source.events();
    const place = found.findIndex(({id}) => id === center.id);
    assert.ok(place > 400 && place < found.length - 400);
    assert.deepEqual(found, shown.slice(2500 - place, 2500 - place + found.length));
  });

  it('go on after an older event if another topic has ended before, and topics cannot be listed', async () => {
    const ended = events.filter(({topic, position}) => topic === 'orders' ? position > 7000 : position < 7000)
      .map((event) => (event.topic === 'orders' ? event : {...event, topic: 'synod.locks'}));
    const counts = {orders: 0, 'synod.locks': 0};
    const numbered = ended.map((event) => ({...event, sequence: ++counts[event.topic]}));
    const source = new TopicEvents(fakeApi(numbered, {mayList: false}), topics);
    await source.loadAround(numbered.at(-100));
    assert.equal(source.events().at(-1), numbered.at(-1));
  });

  for (const place of [5, 2000, 2995]) {
    it(`have no gap around the event ${place} of a topic beside a busier one`, async () => {
      const busy = Array.from({length: 30_000}, (_, position) => ({
        id: `${position}`, position, publishedAt: new Date(1e12 + position * 100).toISOString(),
        ...(position % 10 === 0
          ? {topic: 'orders', sequence: position / 10 + 1}
          : {topic: 'synod.locks', sequence: position - Math.floor(position / 10)}),
      }));
      const source = new TopicEvents(fakeApi(busy), topics);
      await source.loadAround(busy[place * 10]);
      for (let round = 0; round < 2; round++) {
        const found = source.events();
        assert.ok(found.includes(busy[place * 10]) && found.length >= 1000);
        assert.ok(found.every((event, at) => event.position === found[0].position + at));
        await source.loadOlder();
      }
    });
  }
});
