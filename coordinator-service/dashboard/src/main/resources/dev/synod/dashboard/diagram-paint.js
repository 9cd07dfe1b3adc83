// Draws a layout after the figures of Lamport (1978): processes as lines, events as dots, messages as arrows. Draws
// only what is in view, in few paths, so that thousands of events move smoothly.

import {widthOf} from './diagram-pens.js';
import {otherDay, timeOfDay} from './time.js';

/** The height of the row with the times, and the width of the column with the processes. */
export const HEADER = {height: 26, width: 148};

/** How an event relates to the chosen one. The numbers are those in `scene.relations`. */
export const RELATIONS = ['concurrent', 'before', 'after', 'equal'];

/**
 * Draws a scene.
 *
 * @param scene
 *   `layout`;
 *   `view`: `width`, `height`, `x(column)`, `y(row)`, `step` (pixels of a column), `rowHeight`, `isNarrow`;
 *   `colours`: `text muted line surface before after concurrent mark accent owners[]`;
 *   `chosen`: the number of an event, or null; `relations`: for each event a number, see RELATIONS;
 *   `light`: how far the light of the chosen event has spread, from 0 to 1; `matches`: a set of found events;
 *   `marks` and `markedArrows`: the events, and the arrows such as `3 7`, that another stretch lacks;
 *   `hovered`: the number of an event, or null
 */
export function paint(pen, scene) {
  const {view, colours, layout} = scene;
  pen.path((path) => path.rect(0, 0, view.width, view.height), {fill: colours.surface});
  const from = layout.firstFrom(view.firstColumn - 1);
  const to = layout.firstFrom(view.lastColumn + 2);
  const visible = [];
  for (let event = from; event < to; event++) {
    if (isRowVisible(view, layout.rows[event])) {
      visible.push(event);
    }
  }
  const times = timesOf(scene);
  pen.path((path) => times.forEach(({x}) => line(path, x, HEADER.height, x, view.height)),
    {stroke: colours.line, opacity: 0.6});
  if (scene.chosen !== null) {
    paintCone(pen, scene);
  }
  paintLines(pen, scene);
  paintSpans(pen, scene);
  paintArrows(pen, scene);
  paintDots(pen, scene, visible);
  paintLabels(pen, scene, visible);
  paintHeaders(pen, scene, times);
}

function isRowVisible(view, row) {
  const y = view.y(row);
  return y > HEADER.height - view.rowHeight && y < view.height + view.rowHeight;
}

function line(path, x1, y1, x2, y2) {
  path.moveTo(x1, y1);
  path.lineTo(x2, y2);
}

/** The times above the columns, as many as there is room for. If few seconds are in view, with milliseconds. */
function timesOf({layout, view}) {
  const {events} = layout.history;
  const hasDays = events.length > 0 && otherDay(events[0].publishedAt) !== '';
  const every = Math.max(1, Math.ceil((hasDays ? 170 : 100) / view.step));
  const first = Math.ceil(Math.max(0, view.firstColumn) / every) * every;
  const ticks = [];
  for (let column = first; column <= Math.min(view.lastColumn, layout.width - 1); column += every) {
    if (view.isNarrow || view.x(column) > HEADER.width + (hasDays ? 68 : 38)) {
      ticks.push({x: view.x(column), events: events.slice(layout.firstFrom(column), layout.firstFrom(column + 1))});
    }
  }
  const seconds = ticks.length < 2 ? 0
    : (Date.parse(ticks.at(-1).events[0].publishedAt) - Date.parse(ticks[0].events[0].publishedAt)) / 1000;
  return ticks.map(({x, events: [event, ...others]}) => {
    const isExact = seconds < ticks.length && others.every((other) => other.publishedAt === event.publishedAt);
    return {x, text: timeOf(event, isExact)};
  });
}

/** Returns a time such as `10:52:20 UTC` or `10:52:20.417 UTC`, with the date if that is not today. */
export function timeOf({publishedAt}, isExact = false) {
  const millis = isExact ? new Date(publishedAt).toISOString().slice(-5, -1) : '';
  return `${otherDay(publishedAt)} ${timeOfDay(publishedAt)}${millis} UTC`.trimStart();
}

/** The past and the future of the chosen event, as a light cone: its edge goes from line to line. */
function paintCone(pen, {layout, view, chosen, colours, light}) {
  const cone = layout.cone(chosen);
  const beyond = dotRadius(view) + 6;
  const edge = (path, sides) => {
    path.moveTo(sides.outer, view.y(-0.5));
    sides.inner.forEach((x, row) => {
      if (row === 0) {
        path.lineTo(x, view.y(-0.5));
      }
      path.lineTo(x, view.y(row));
      if (row === sides.inner.length - 1) {
        path.lineTo(x, view.y(row + 0.5));
      }
    });
    path.lineTo(sides.outer, view.y(sides.inner.length - 0.5));
    path.closePath();
  };
  const left = Math.min(0, view.x(-1));
  const right = Math.max(view.width, view.x(layout.width));
  const past = cone.map((side) => (side.past < 0 ? left : view.x(side.past) + beyond));
  const future = cone.map((side) => (side.future === Infinity ? right : view.x(side.future) - beyond));
  // The light spreads from the chosen event outwards.
  const center = view.x(layout.columns[chosen]);
  const spread = (x) => center + (x - center) * light;
  pen.path((path) => edge(path, {outer: spread(left), inner: past.map((x) => Math.max(x, spread(left)))}),
    {fill: colours.before, opacity: 0.1});
  pen.path((path) => edge(path, {outer: spread(right), inner: future.map((x) => Math.min(x, spread(right)))}),
    {fill: colours.after, opacity: 0.1});
}

/** The lines of the processes, from their beginning to their end, if these are known. */
function paintLines(pen, {layout, view, colours}) {
  const ends = [];
  pen.path((path) => layout.lines.forEach((process, row) => {
    if (isRowVisible(view, row)) {
      const y = view.y(row);
      const from = process.begins ? view.x(layout.columns[process.events[0]]) : 0;
      const to = process.ends ? view.x(layout.columns[process.events.at(-1)]) : view.width;
      if (from < view.width && to > 0) {
        line(path, Math.max(0, from), y, Math.min(view.width, to), y);
      }
      if (process.ends) {
        ends.push({x: to, y});
      }
    }
  }), {stroke: colours.muted, width: 1.2, opacity: view.rowHeight < 30 ? 0.35 : 0.55});
  const size = dotRadius(view) + 3;
  pen.path((path) => ends.forEach(({x, y}) => line(path, x + size, y - size, x + size, y + size)),
    {stroke: colours.muted, width: 1.6});
}

/** The widths of bars in pixels. They differ, so that a leader's locks can be seen. */
const BARS = {election: 18, lock: 9, job: 5};

/** Who held which lock, and who led: a bar from one event to the other. */
function paintSpans(pen, {layout, view, colours, chosen}) {
  for (const span of layout.spans) {
    const from = view.x(layout.columns[span.from]);
    const to = span.to === null ? view.width + 20 : view.x(layout.columns[span.to]);
    if (to > 0 && from < view.width && isRowVisible(view, span.row)) {
      const y = view.y(span.row);
      pen.path((path) => line(path, Math.max(-20, from), y, Math.min(view.width + 20, to), y), {
        stroke: colours.owners[span.colour % colours.owners.length],
        width: Math.min(BARS[span.kind], view.rowHeight * 0.4),
        opacity: chosen === null ? 0.4 : 0.2,
        round: true,
      });
    }
  }
}

/** Arrows in view, grouped by colour. */
function paintArrows(pen, scene) {
  const {layout, view, colours, chosen} = scene;
  const groups = {before: [], after: [], concurrent: [], marked: []};
  for (const arrow of layout.arrows) {
    const start = layout.columns[arrow.from];
    const end = layout.columns[arrow.to];
    if (end >= view.firstColumn - 1 && start <= view.lastColumn + 1
        && isBetween(view, layout.rows[arrow.from], layout.rows[arrow.to])) {
      groups[groupOf(arrow, scene)].push(arrow);
    }
  }
  const isChosen = chosen !== null;
  // Where many arrows share few pixels, they are thin.
  const strength = Math.min(1, 0.3 + view.step / 24);
  const style = {width: 1.1 * strength, opacity: 0.95 * strength};
  paintGroup(pen, scene, groups.concurrent, isChosen
    ? {...style, colour: colours.concurrent, opacity: 0.22 * strength}
    : {...style, colour: colours.text, opacity: 0.55 * strength});
  paintGroup(pen, scene, groups.before, {...style, width: 1.8 * strength, colour: colours.before});
  paintGroup(pen, scene, groups.after, {...style, width: 1.8 * strength, colour: colours.after});
  paintGroup(pen, scene, groups.marked, {...style, width: 2.2, colour: colours.mark});
}

function isBetween(view, one, other) {
  return view.y(Math.max(one, other)) > HEADER.height && view.y(Math.min(one, other)) < view.height;
}

/** An arrow belongs to the past if it ends there or at the chosen event, to the future if it begins there. */
function groupOf({from, to}, {chosen, relations, markedArrows}) {
  if (markedArrows.has(`${from} ${to}`)) {
    return 'marked';
  }
  if (chosen === null) {
    return 'concurrent';
  }
  if (to === chosen || RELATIONS[relations[to]] === 'before') {
    return 'before';
  }
  return from === chosen || RELATIONS[relations[from]] === 'after' ? 'after' : 'concurrent';
}

function paintGroup(pen, {layout, view}, arrows, {colour, width, opacity}) {
  if (arrows.length === 0) {
    return;
  }
  const radius = dotRadius(view);
  const curves = arrows.map(({from, to}) => curve(
    view.x(layout.columns[from]), view.y(layout.rows[from]),
    view.x(layout.columns[to]), view.y(layout.rows[to]), radius + 1.5));
  pen.path((path) => curves.forEach(({x1, y1, cx, cy, x2, y2}) => {
    path.moveTo(x1, y1);
    path.quadraticCurveTo(cx, cy, x2, y2);
  }), {stroke: colour, width, opacity});
  if (view.step >= 10) {
    pen.path((path) => curves.forEach((it) => head(path, it, 5 + width * 1.8)), {fill: colour, opacity});
  }
}

/**
 * A curve between two dots, bent so that it does not run through dots of lines between them. It leaves its line
 * steeply, where no label is, and ends from the left.
 */
function curve(fromX, fromY, toX, toY, gap) {
  const length = Math.hypot(toX - fromX, toY - fromY) || 1;
  const bend = Math.min(0.09 * length, 22) * (toY > fromY ? -1 : 1);
  const cx = (fromX + toX) / 2 + ((toY - fromY) / length) * bend;
  const cy = (fromY + toY) / 2 - ((toX - fromX) / length) * bend;
  const start = Math.hypot(cx - fromX, cy - fromY) || 1;
  const end = Math.hypot(toX - cx, toY - cy) || 1;
  const ux = (toX - cx) / end;
  const uy = (toY - cy) / end;
  return {
    x1: fromX + ((cx - fromX) / start) * gap, y1: fromY + ((cy - fromY) / start) * gap,
    cx, cy, x2: toX - ux * gap, y2: toY - uy * gap, ux, uy,
  };
}

function head(path, {x2, y2, ux, uy}, size) {
  path.moveTo(x2, y2);
  path.lineTo(x2 - ux * size - uy * size * 0.42, y2 - uy * size + ux * size * 0.42);
  path.lineTo(x2 - ux * size + uy * size * 0.42, y2 - uy * size - ux * size * 0.42);
  path.closePath();
}

/** The radius of a dot in pixels. */
export function dotRadius(view) {
  return Math.max(1.5, Math.min(5.5, view.step * 0.2, view.rowHeight * 0.2));
}

/** Events that clients published are full dots; changes of the cluster are rings. */
function paintDots(pen, scene, visible) {
  const {layout, view, colours, chosen, relations, matches, marks} = scene;
  const radius = dotRadius(view);
  const groups = new Map();
  for (const event of visible) {
    const relation = chosen === null ? 'none' : RELATIONS[relations[event]];
    const isRing = layout.history.isChange(event);
    const key = `${relation} ${isRing}`;
    if (!groups.has(key)) {
      groups.set(key, {relation, isRing, events: []});
    }
    groups.get(key).events.push(event);
  }
  const dots = (events, size) => (path) => events.forEach((event) => {
    const x = view.x(layout.columns[event]);
    const y = view.y(layout.rows[event]);
    if (size < 2) {
      path.rect(x - size, y - size, 2 * size, 2 * size); // looks the same, and is much faster
    } else {
      path.moveTo(x + size, y);
      path.arc(x, y, size, 0, 2 * Math.PI);
    }
  });
  const ringed = (events, stroke, width, more) =>
    pen.path(dots(events, radius + more), {stroke, width});
  ringed(visible.filter((event) => matches.has(event)), colours.accent, 2, 4);
  ringed(visible.filter((event) => marks.has(event)), colours.mark, 2.4, 4);
  for (const {relation, isRing, events} of groups.values()) {
    const colour = relation === 'none' || relation === 'equal' ? colours.text : colours[relation];
    const opacity = relation === 'concurrent' ? 0.5 : 1;
    pen.path(dots(events, isRing ? radius - 0.6 : radius),
      isRing ? {fill: colours.surface, stroke: colour, width: 1.6, opacity} : {fill: colour, opacity});
  }
  if (chosen !== null && visible.includes(chosen)) {
    pen.path(dots([chosen], radius + 2), {fill: colours.text});
    ringed([chosen], colours.text, 1.5, 6);
  }
  if (scene.hovered !== null && visible.includes(scene.hovered)) {
    ringed([scene.hovered], colours.accent, 1.5, 4);
  }
}

/** Types above the dots and keys below, where they have room before the next event of the line. */
function paintLabels(pen, scene, visible) {
  const {layout, view, colours, chosen, relations} = scene;
  if (view.rowHeight < 26 || view.step < 5) {
    return;
  }
  // Beside the middle of the dot, where an arrow from above would end.
  const radius = dotRadius(view);
  const above = radius + 5;
  for (const event of visible) {
    const next = layout.next[event];
    const column = layout.columns[event];
    const room = (next === undefined ? 260 : (layout.columns[next] - column) * view.step) - radius - 6;
    const {type, key} = layout.history.events[event];
    const isFaded = chosen !== null && RELATIONS[relations[event]] === 'concurrent';
    const style = {halo: colours.surface, opacity: isFaded ? 0.45 : 1};
    const x = view.x(column) + radius;
    const y = view.y(layout.rows[event]);
    const label = fitting([type, type.split('.').pop()], room);
    if (label) {
      pen.text(label, x, y - above, {...style, fill: colours.text});
    }
    const isNew = !layout.spanEnds.has(event) && key !== layout.lines[layout.rows[event]].process;
    const below = view.rowHeight >= 40 && key && isNew ? fitting([key], room) : null;
    if (below) {
      pen.text(below, x, y + above + 8, {...style, fill: colours.muted, size: 10});
    }
  }
}

function fitting(texts, room) {
  return texts.find((text) => widthOf(text) <= room);
}

function paintHeaders(pen, scene, times) {
  const {layout, view, colours} = scene;
  pen.path((path) => path.rect(0, 0, view.width, HEADER.height), {fill: colours.surface, opacity: 0.94});
  times.forEach(({x, text}) => pen.text(text, x, 17, {fill: colours.muted, align: 'center', size: 10.5}));
  if (!view.isNarrow) {
    pen.path((path) => path.rect(0, 0, HEADER.width, view.height), {fill: colours.surface});
    pen.path((path) => line(path, HEADER.width, 0, HEADER.width, view.height), {stroke: colours.line});
  }
  const rows = Math.max(1, Math.ceil(13 / view.rowHeight));
  layout.lines.forEach((process, row) => {
    const y = view.y(row);
    if (row % rows === 0 && y > HEADER.height && y < view.height + 10) {
      paintHeader(pen, scene, process, y);
    }
  });
  pen.path((path) => line(path, 0, HEADER.height, view.width, HEADER.height), {stroke: colours.line});
}

function paintHeader(pen, {view, colours}, {name, opened}, y) {
  const hasTwoRows = !view.isNarrow && view.rowHeight >= 32 && opened;
  const style = {fill: colours.text, weight: 600, size: 12, halo: view.isNarrow ? colours.surface : undefined};
  if (view.isNarrow) {
    pen.text(shortened(name, view.width / 2), 6, y - view.rowHeight / 2 + 13, {...style, size: 11});
    return;
  }
  pen.text(shortened(name, HEADER.width - 20), 12, hasTwoRows ? y : y + 4, style);
  if (hasTwoRows) {
    pen.text(`@${opened}`, 12, y + 13, {fill: colours.muted, size: 10.5});
  }
}

function shortened(text, room) {
  let short = text;
  while (short.length > 3 && widthOf(short, 12, 600) > room) {
    short = `${short.slice(0, -2)}…`;
  }
  return short;
}
