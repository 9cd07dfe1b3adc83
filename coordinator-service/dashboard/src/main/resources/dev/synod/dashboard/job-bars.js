// The firings of a job as bars over time. A bar's height is the duration of a run, and its colour the outcome.

import {element, shape} from './dom.js';
import {exactDuration, lasted} from './format.js';
import {endedEarlier} from './job-runs.js';
import {moment} from './time.js';

/** @typedef {import('./job-runs.js').Firing} Firing */

/** In pixels. */
const HEIGHT = 120;
const LOWEST = 4;

/** In percent of the width. */
const WIDEST = 5;

/** @type {Record<string, string>} */
const LEGEND = {
  succeeded: 'succeeded', failed: 'failed', abandoned: 'no result', skipped: 'skipped', claimed: 'runs now',
  missed: 'missed', requested: 'requested'};

/** @param {Firing[]} firings newest first; at least one */
export function bars(firings) {
  const shown = firings.toReversed();
  const width = Math.min(WIDEST, 70 / shown.length);
  const longest = Math.max(0, ...shown.flatMap((firing) =>
    attempts(firing).filter((run) => !endedEarlier(run, firing)).map(lasted)));
  const places = spread(shown.map(({firing}) => Date.parse(firing)), width);
  const states = shown.flatMap((firing) => [firing.state, ...firing.earlier.map((run) => run.state)]);
  const present = Object.keys(LEGEND).filter((state) => states.includes(state));
  const counts = present.map((state) => `${states.filter((other) => other === state).length} ${LEGEND[state]}`);
  return element('figure', {class: 'bars'},
    element('div', {class: 'axis'},
      element('span', {},
        !shown.some(({run}) => run) ? 'No run' : longest > 0 && `Longest run: ${exactDuration(longest)}`),
      element('ul', {}, present.map((state, i) => element('li', {class: state}, counts[i])))),
    shape('svg', {width: '100%', height: HEIGHT, role: 'img', 'aria-label': `Runs over time: ${counts.join(', ')}`},
      shown.map((firing, i) => barsOf(firing, {left: places[i], width, longest}))),
    element('div', {class: 'axis'},
      element('span', {}, moment(shown[0].firing)),
      element('span', {}, shown.length > 1 ? moment(firings[0].firing) : null)));
}

/** @param {Firing} firing */
function attempts({earlier, run}) {
  return run ? [...earlier, run] : [];
}

/**
 * Returns the left edge for each time, in percent. Bars that would cover each other move aside.
 *
 * @param {number[]} times oldest first
 * @param {number} width of a bar
 */
function spread(times, width) {
  const step = width * 1.2;
  const last = times.length - 1;
  const places = times.map((time) => (100 - width) * (time - times[0]) / (times[last] - times[0] || 1));
  for (let i = 1; i <= last; i++) {
    places[i] = Math.max(places[i], places[i - 1] + step);
  }
  return places.map((place, i) => Math.min(place, 100 - width - (last - i) * step));
}

/**
 * The attempts of a firing share its width. A firing without a run is an empty frame.
 *
 * @param {Firing} firing
 * @param {{left: number, width: number, longest: number}} scale
 */
function barsOf(firing, {left, width, longest}) {
  const runs = attempts(firing);
  const parts = runs.length === 0 ? [{state: firing.state, height: HEIGHT - 2, took: ''}] : runs.map((run) => ({
    state: run.state,
    height: Math.max(LOWEST, (HEIGHT - 2) * Math.min(1, lasted(run) / (longest || 1))),
    took: `, ${endedEarlier(run, firing) ? 'at most ' : ''}${exactDuration(lasted(run))}`,
  }));
  return parts.map(({state, height, took}, i) => shape('rect', {
    class: state, x: `${left + i * width / parts.length}%`, width: `${width / parts.length}%`,
    y: HEIGHT - 1 - height, height,
  }, shape('title', {}, `${moment(firing.firing)}: ${LEGEND[state]}${took}`)));
}
