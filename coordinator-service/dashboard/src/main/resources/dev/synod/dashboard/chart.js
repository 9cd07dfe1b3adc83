// A small chart of the writes a second in the last minutes.

import {script, style} from './assets.js';
import {element, replace} from './dom.js';
import {number} from './format.js';
import {progress} from './live.js';
import {timeOfDay} from './time.js';

const HEIGHT = 190;
const LEAST_SECONDS = 30;

/** Makes the chart. It is empty until `update()` has been called twice. */
export function writesChart() {
  const place = element('div', {class: 'chart', 'data-own': true, role: 'img'});
  const title = element('h2', {}, 'Writes a second');
  const section = element('section', {}, title, place);
  let plot = null;
  let isEnded = false;
  let hasFailed = false;

  const draw = async () => {
    hasFailed = false;
    await Promise.all([script('lib/uplot.js'), style('lib/uplot.css')]).catch(() => {
      hasFailed = true;
    });
    if (isEnded || hasFailed) {
      return;
    }
    plot?.destroy();
    plot = new window.uPlot(options(place.clientWidth), rates(), place);
  };
  const resized = new ResizeObserver(() => plot?.setSize({width: place.clientWidth, height: HEIGHT}));
  resized.observe(place);
  addEventListener('synod:theme', draw);
  draw();

  return {
    section,
    update() {
      if (hasFailed) {
        draw();
      }
      const data = rates();
      plot?.setData(data);
      const now = data[1].at(-1) ?? 0;
      const text = `Writes a second: ${number(now)} now, at most ${number(Math.max(0, ...data[1]))}`;
      replace(title, `Writes a second: ${number(now)}`);
      place.setAttribute('aria-label', text);
    },
    end() {
      isEnded = true;
      resized.disconnect();
      removeEventListener('synod:theme', draw);
      plot?.destroy();
    },
  };
}

/** The times, and the decrees a second until each of them. */
function rates() {
  const points = progress.slice(1).map((now, i) => {
    const before = progress[i];
    return [now.at, Math.max(0, Math.round((now.chosen - before.chosen) / Math.max(0.2, now.at - before.at)))];
  });
  return [points.map(([at]) => at), points.map(([, rate]) => rate)];
}

function period(first, last) {
  return [Math.min(first ?? last, last - LEAST_SECONDS), last];
}

function options(width) {
  const colours = getComputedStyle(document.documentElement);
  const colour = (name) => colours.getPropertyValue(name).trim();
  const times = (plot, splits) => splits.map((at) => `${timeOfDay(at * 1000)} UTC`);
  const axis = {stroke: colour('--muted'), grid: {stroke: colour('--line'), width: 1}, ticks: {show: false}};
  return {
    width,
    height: HEIGHT,
    legend: {show: false},
    cursor: {show: false},
    scales: {
      x: {range: (plot, first, last) => period(first, last ?? Date.now() / 1000)},
      y: {range: (plot, least, most) => [0, Math.max(10, most * 1.1)]},
    },
    axes: [{...axis, space: 110, values: times}, {...axis, size: 44, space: 30}],
    series: [{}, {stroke: colour('--series-1'), width: 1.5, fill: `${colour('--series-1')}22`, points: {show: false}}],
  };
}
