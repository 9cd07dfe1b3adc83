// Partitions: which instance owns which keys of a group.

import {element} from './dom.js';
import {link, number} from './format.js';
import {showList, table} from './list.js';
import {showThing} from './thing.js';

/** @typedef {{key: string, text?: string, fencingToken?: number, queuePosition?: number}} Claim */
/** @typedef {{session: string, offer: ?{keys: number}, claims: Claim[]}} Instance */
/** @typedef {{group: string, instances: Instance[]}} Group */
/** @typedef {{group: string, members: number, keys: number, owned: number}} Summary */
/** @typedef {{page: string, name: string, query: URLSearchParams}} Route */
/** @typedef {typeof import('./api.js')} Api */

/**
 * Shows all groups, or the one that the address names.
 *
 * @param {HTMLElement} main
 * @param {Route} route
 * @param {Api} api
 * @returns {Function} ends it
 */
export function show(main, route, api) {
  return route.name ? one(main, route, api) : all(main, route, api);
}

/** @type {typeof show} */
function all(main, route, api) {
  return showList(main, route, api, {
    title: 'Partitions',
    about: 'The keys of each group are spread evenly over the instances. Each key has one owner.',
    field: 'partitions',
    topic: 'synod.elections',
    name: (/** @type {Summary} */ summary) => summary.group,
    nothing: 'No instance takes keys.',
    columns: [
      {title: 'Group', cell: (/** @type {Summary} */ {group}) =>
        element('a', {href: `#${api.path('partitions', group)}`, class: 'name'}, group)},
      {title: 'Instances', number: true, cell: (/** @type {Summary} */ {members}) => number(members)},
      {title: 'Owned keys', number: true, cell: (/** @type {Summary} */ {owned}) => number(owned)},
      {title: 'Without an owner', number: true, cell: (/** @type {Summary} */ {keys, owned}) =>
        element('span', {class: keys > owned ? 'bad' : null}, number(Math.max(0, keys - owned)))},
    ],
  });
}

/** @type {typeof show} */
function one(main, route, api) {
  // The JSDoc of showThing demands its optional parts too, and knows the API's answer only as an object.
  return showThing(main, route, api, /** @type {any} */ ({
    kind: 'election',
    path: `/v1${api.path('partitions', route.name)}`,
    topic: 'synod.elections',
    key: `${route.name}:partitions`,
    state: (/** @type {Group} */ {instances}) => [
      element('h2', {}, 'Keys of each instance'),
      instances.length === 0
        ? element('p', {class: 'warning'}, 'No instance takes keys.')
        : element('div', {class: 'table'}, byInstance(instances, [{title: 'Keys', number: true, cell: share}])),
    ],
    below: (/** @type {Group} */ group) => (group.instances.length === 0 ? [] : [
      element('section', {}, element('h2', {}, 'Who owns what'), element('div', {class: 'table cards'}, owners(group))),
    ]),
  }));
}

/** @param {Instance} instance */
function share({offer, claims}) {
  return [number(claims.filter(isOwned).length), offer ? null : element('span', {class: 'warning'}, ' and leaving')];
}

/** @param {Claim} claim */
function isOwned(claim) {
  return claim.fencingToken !== undefined;
}

/** @param {Group} group */
function owners({group, instances}) {
  // Each key leads to its election, which has its token and its history.
  const keys = (/** @type {Claim[]} */ claims) => claims.map(({key, text}, i) =>
    [i === 0 ? null : ', ', link('election', `${group}:partitions:${key}`, text ?? key)]);
  return byInstance(instances, [
    {title: 'Owns', cell: ({claims}) => keys(claims.filter(isOwned))},
    {title: 'Waits for', cell: ({claims}) => keys(claims.filter((claim) => !isOwned(claim)))},
  ]);
}

/**
 * A table with a row for each instance.
 *
 * @param {Instance[]} instances
 * @param {{title: string, number?: boolean, cell: (instance: Instance) => unknown}[]} columns those after its name
 */
function byInstance(instances, columns) {
  return table({
    name: (/** @type {Instance} */ {session}) => session,
    columns: [{title: 'Instance', cell: (/** @type {Instance} */ {session}) => link('session', session)}, ...columns],
  }, instances);
}
