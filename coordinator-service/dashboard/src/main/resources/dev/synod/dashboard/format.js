// How numbers, times and names look. Times stay current by themselves.

import {path} from './api.js';
import {element} from './dom.js';
import {localTime, moment} from './time.js';

const STEPS = [[86_400_000, 'day'], [3_600_000, 'h'], [60_000, 'min'], [1_000, 's']];

/** The page of each kind of thing. */
const PAGES = {
  lock: 'locks', election: 'elections', session: 'sessions', job: 'jobs', topic: 'topics', node: '', cluster: '',
  letters: 'dead-letters'};

export function number(value) {
  return value.toLocaleString('en');
}

/** Such as "1 lock", "12 locks". */
export function plural(count, one, many = `${one}s`) {
  return `${number(count)} ${count === 1 ? one : many}`;
}

/** Such as "3 min", "2 h 5 min". */
export function duration(millis) {
  const at = STEPS.findIndex(([length]) => millis >= length);
  if (at < 0) {
    return '0 s';
  }
  const [length, unit] = STEPS[at];
  const count = Math.floor(millis / length);
  const text = unit === 'day' ? plural(count, unit) : `${count} ${unit}`;
  const rest = Math.floor((millis % length) / (STEPS[at + 1]?.[0] ?? length));
  const isExact = rest === 0 || unit === 'min' || count >= 10;
  return isExact ? text : `${text} ${rest} ${STEPS[at + 1][1]}`;
}

/** For the time that work took: such as "240 ms", "11 s", "2 min 5 s". */
export function exactDuration(millis) {
  if (millis < 10_000) {
    return millis < 1000 ? `${millis} ms` : `${Math.floor(millis / 100) / 10} s`;
  }
  const seconds = Math.floor(millis / 1000) % 60;
  return millis > 60_000 && millis < 3_600_000 && seconds > 0 ? `${duration(millis)} ${seconds} s` : duration(millis);
}

/** For how many milliseconds a run has lasted. The clocks of nodes differ, so it could seem negative. */
export function lasted({claimedAt, finishedAt}) {
  return Math.max(0, (finishedAt ? Date.parse(finishedAt) : Date.now()) - Date.parse(claimedAt));
}

export function bytes(count) {
  return count < 1_000_000 ? `${number(Math.ceil(count / 1000))} kB` : `${number(Math.round(count / 1e5) / 10)} MB`;
}

/** How long ago something was. The text changes as time passes. */
export function since(instant) {
  return element('time', {datetime: instant, title: moment(instant), 'data-since': instant}, elapsed(instant));
}

function elapsed(instant) {
  return duration(Math.max(0, Date.now() - Date.parse(instant)));
}

/** A wall-clock time. Its tooltip has the user's zone. */
export function at(instant) {
  return element('time', {datetime: instant, title: localTime(instant)}, moment(instant));
}

setInterval(() => {
  for (const time of document.querySelectorAll('time[data-since]')) {
    const text = elapsed(time.dataset.since);
    if (time.textContent !== text) {
      time.textContent = text;
    }
  }
}, 1000);

/** A link to a thing's own page. */
export function link(kind, name, text = name) {
  return element('a', {href: address(kind, name), class: 'name'}, text);
}

export function address(kind, name) {
  return kind === 'node' || kind === 'cluster' ? '#/' : `#${path(PAGES[kind], name)}`;
}

/** Puts commas between nodes, and "and" before the last. */
export function enumerate(nodes) {
  return nodes.flatMap((node, i) => [i === 0 ? null : i === nodes.length - 1 ? ' and ' : ', ', node]);
}
