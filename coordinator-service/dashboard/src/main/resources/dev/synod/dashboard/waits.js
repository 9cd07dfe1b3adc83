// Who waits for which lock, and for how long.

import {element} from './dom.js';
import {link, number, since} from './format.js';
import {table} from './list.js';

/**
 * @typedef {object} Wait as GET /v1/waits shows it
 * @property {string} lock
 * @property {string} hold
 * @property {string} session
 * @property {number} queuePosition
 * @property {number} queueLength
 * @property {string} since
 * @property {boolean} exact
 * @property {number} holders
 * @property {?string} heldBy
 * @property {?string} heldSince
 */

/** @type {{title: string, cell: (wait: Wait) => unknown}[]} */
const COLUMNS = [
  {title: 'Lock', cell: (wait) => link('lock', wait.lock)},
  {title: 'Waiter', cell: (wait) => link('session', wait.session)},
  {title: 'Has waited', cell: (wait) => [wait.exact ? null : 'at least ', since(wait.since)]},
  {title: 'Place', cell: (wait) => `${number(wait.queuePosition)} of ${number(wait.queueLength)}`},
  {title: 'Held by', cell: holders},
];

/**
 * @param {{waits: Wait[], total: number}} answer of GET /v1/waits
 * @param {string} [without] the title of a column that the page does not need
 */
export function waitTable({waits, total}, without) {
  const columns = COLUMNS.filter(({title}) => title !== without);
  return [
    element('div', {class: 'table cards'},
      table({name: (/** @type {Wait} */ wait) => `${wait.lock}/${wait.hold}`, columns}, waits)),
    total > waits.length ? element('p', {class: 'muted more'}, `and ${number(total - waits.length)} more`) : null,
  ];
}

/** @param {Wait} wait */
function holders({heldBy, heldSince, holders: count}) {
  return heldBy
    ? [link('session', heldBy), ' for ', since(heldSince), count > 1 ? `, and ${number(count - 1)} more` : null]
    : element('span', {class: 'muted'}, 'nobody');
}
