// A diagram on a canvas: moves, zooms, and lets one event be chosen by pointer or keyboard.

import {element} from './dom.js';
import {dotRadius, HEADER, paint, RELATIONS, timeOf} from './diagram-paint.js';
import {CanvasPen, SvgPen} from './diagram-pens.js';

/** The width of a column in pixels before it is zoomed. */
const STEP = 64;
const ROW = {least: 24, most: 112};
/** An event can be read from this zoom on, so a new diagram begins with it. */
const READABLE = 0.75;
const LIGHT_MILLIS = 350;
const NARROW = 560;
/** How far from a dot a click still chooses it, in pixels. */
const REACH = 16;

const COLOURS = {
  text: '--text', muted: '--muted', line: '--line', surface: '--surface', accent: '--accent', mark: '--bad',
  before: '--diagram-before', after: '--diagram-after', concurrent: '--diagram-concurrent',
};
const OWNERS = ['--series-3', '--series-5', '--series-6', '--series-7', '--series-4'];

export class DiagramView {
  /**
   * @param {string} label what the diagram shows, for screen readers
   * @param {function(?number)} onChoose called when the reader chooses an event, or none
   * @param {string} name a short name in the corner, if there are several diagrams
   * @param {function(number, number)} onSelect called with the first and last event of a stretch that was selected
   */
  constructor(label, onChoose, {name = '', onSelect = () => {}} = {}) {
    this.onChoose = onChoose;
    this.onSelect = onSelect;
    this.layout = null;
    this.state = {
      chosen: null, relations: null, hovered: null,
      matches: new Set(), marks: new Set(), markedArrows: new Set(),
    };
    this.canvas = element('canvas', {
      tabindex: 0, role: 'application', 'aria-roledescription': 'space-time diagram', 'aria-label': label});
    this.tip = element('div', {class: 'diagram-tip', hidden: true});
    this.selected = element('div', {class: 'diagram-selected', hidden: true});
    this.element = element('div', {class: 'diagram-canvas'}, this.canvas, this.selected, this.tip,
      name ? element('span', {class: 'diagram-name'}, name) : null);
    this.pen = new CanvasPen(this.canvas.getContext('2d'));
    this.transform = d3.zoomIdentity;
    this.litAt = -LIGHT_MILLIS;
    this.zoom = d3.zoom()
      .constrain((wanted) => this.#constrain(wanted))
      .filter((event) => (event.type === 'wheel' ? event.ctrlKey || event.metaKey : !event.button && !event.shiftKey))
      .on('zoom', ({transform}) => {
        this.transform = transform;
        this.#draw();
      });
    this.selection = d3.select(this.canvas).call(this.zoom).on('dblclick.zoom', null);
    this.canvas.addEventListener('wheel', (event) => this.#wheel(event), {passive: false});
    this.canvas.addEventListener('click', (event) => this.#click(event));
    this.canvas.addEventListener('pointerdown', (event) => event.shiftKey && this.#select(event));
    this.canvas.addEventListener('pointermove', (event) => this.#hover(event));
    this.canvas.addEventListener('pointerleave', () => this.#showTip(null));
    this.canvas.addEventListener('keydown', (event) => this.#key(event));
    this.resized = new ResizeObserver(() => this.#resize());
    this.resized.observe(this.element);
    this.recolour = () => {
      this.colours = null;
      this.#draw();
    };
    addEventListener('synod:theme', this.recolour);
  }

  /** Frees what the page would otherwise keep. */
  end() {
    this.resized.disconnect();
    removeEventListener('synod:theme', this.recolour);
    cancelAnimationFrame(this.frame);
  }

  /** Shows a layout. A view that shows the newest events follows them. Any other stays with its events. */
  show(layout) {
    const isFirst = this.layout === null;
    const follows = !isFirst && this.#columnAt(this.width) >= this.layout.width - 1;
    const moved = isFirst || !this.width ? 0 : this.#movedIn(layout);
    const hovered = this.layout?.history.events[this.state.hovered]?.id;
    this.#showTip(null);
    this.layout = layout;
    this.state = {...this.state, chosen: null, relations: null, hovered: null, matches: new Set()};
    if (this.width) {
      this.#limit();
      if (isFirst) {
        this.fit(READABLE);
      } else if (follows) {
        this.#moveTo(layout.width);
      } else {
        this.#pan(-moved * STEP * this.transform.k, 0);
      }
    }
    this.#showTip(layout.history.numbers.get(hovered) ?? null);
    this.#draw();
  }

  /** Returns by how many columns the event in the middle of the view lies further right in another layout. */
  #movedIn({history, columns}) {
    const before = this.layout.firstFrom(this.#columnAt(this.width / 2));
    const after = history.numbers.get(this.layout.history.events[before]?.id);
    return after === undefined ? 0 : columns[after] - this.layout.columns[before];
  }

  /** Chooses an event by its number, or none with null. */
  choose(event, {isRevealed = false} = {}) {
    const {history} = this.layout;
    const id = history.events[event]?.id;
    if (id !== this.lit && !matchMedia('(prefers-reduced-motion: reduce)').matches) {
      this.litAt = performance.now();
    }
    this.lit = id;
    const relations = event === null ? null : Uint8Array.from(
      history.events, (_, other) => RELATIONS.indexOf(history.relation(other, event)));
    this.state = {...this.state, chosen: event, relations};
    if (isRevealed && event !== null) {
      this.#reveal(event);
    }
    this.#draw();
  }

  /** Marks `matches` of a search, and what another stretch lacks: events in `marks`, and `markedArrows`. */
  mark(events) {
    this.state = {...this.state, ...events};
    this.#draw();
  }

  /** Shows all events, but no smaller than `least`; then the newest. */
  fit(least = 0) {
    const room = this.width - this.#left() - 30;
    const scale = Math.min(1.6, Math.max(least, room / (this.layout.width * STEP)));
    this.selection.call(this.zoom.transform, d3.zoomIdentity.translate(0, 0).scale(scale));
    this.#moveTo(this.layout.width);
  }

  zoomBy(factor) {
    this.selection.call(this.zoom.scaleBy, factor);
  }

  /** Returns the whole diagram as SVG, as large as it is at this zoom. */
  svg(title) {
    const width = Math.ceil(this.#left() + this.layout.width * STEP * this.transform.k + 60);
    const height = Math.ceil(HEADER.height + this.layout.lines.length * this.#rowHeight() + 8);
    const pen = new SvgPen(width, height, title);
    paint(pen, this.#scene(width, height, d3.zoomIdentity.translate(this.#left(), 0).scale(this.transform.k)));
    return pen.toString();
  }

  #paint() {
    if (this.layout && this.width) {
      const ratio = window.devicePixelRatio || 1;
      this.pen.context.setTransform(ratio, 0, 0, ratio, 0, 0);
      paint(this.pen, this.#scene(this.width, this.height, this.transform));
    }
  }

  #draw() {
    cancelAnimationFrame(this.frame);
    this.frame = requestAnimationFrame(() => {
      this.#paint();
      if (this.#light() < 1) {
        this.#draw();
      }
    });
  }

  /** How far the light of the chosen event has spread, from 0 to 1: fast at first, then slower. */
  #light() {
    const passed = Math.min(1, (performance.now() - this.litAt) / LIGHT_MILLIS);
    return 1 - (1 - passed) ** 3;
  }

  #scene(width, height, transform) {
    const step = STEP * transform.k;
    const rowHeight = this.#rowHeight();
    const x = (column) => transform.x + (column + 0.5) * step;
    const y = (row) => Math.round(HEADER.height + transform.y + (row + 0.5) * rowHeight);
    const view = {
      width, height, step, rowHeight, x, y, isNarrow: this.#isNarrow(),
      firstColumn: Math.floor(-transform.x / step), lastColumn: Math.ceil((width - transform.x) / step),
    };
    return {...this.state, layout: this.layout, view, colours: this.#colours(), light: this.#light()};
  }

  #colours() {
    if (!this.colours) {
      const style = getComputedStyle(this.element);
      const value = (name) => style.getPropertyValue(name).trim();
      this.colours = Object.fromEntries(Object.entries(COLOURS).map(([name, variable]) => [name, value(variable)]));
      this.colours.owners = OWNERS.map(value);
    }
    return this.colours;
  }

  #isNarrow() {
    return this.width < NARROW;
  }

  #left() {
    return this.#isNarrow() ? 12 : HEADER.width + 8;
  }

  #rowHeight() {
    const even = (this.height - HEADER.height) / Math.max(1, this.layout.lines.length);
    return Math.min(ROW.most, Math.max(ROW.least, even));
  }

  #columnAt(x) {
    return (x - this.transform.x) / (STEP * this.transform.k) - 0.5;
  }

  #resize() {
    const wasEmpty = !this.width;
    const {clientWidth: width, clientHeight: height} = this.element;
    if (width > 0 && height > 0) {
      const ratio = window.devicePixelRatio || 1;
      Object.assign(this, {width, height});
      Object.assign(this.canvas, {width: Math.round(width * ratio), height: Math.round(height * ratio)});
      if (this.layout) {
        this.#limit();
        if (wasEmpty) {
          this.fit(READABLE);
          this.#reveal(this.state.chosen);
        }
        this.selection.call(this.zoom.translateBy, 0, 0);
        this.#paint();
      }
    }
  }

  #limit() {
    const all = (this.width - this.#left() - 30) / Math.max(1, this.layout.width * STEP);
    this.zoom.extent([[0, 0], [this.width, this.height]]).scaleExtent([Math.min(1, all), 2.5]);
  }

  /** Keeps the events in view. Only columns are zoomed, so a zoom never moves the lines up or down. */
  #constrain(wanted) {
    if (!this.layout) {
      return wanted;
    }
    const left = this.#left();
    const beyond = this.width - 40 - this.layout.width * STEP * wanted.k;
    const x = Math.min(left, Math.max(Math.min(left, beyond), wanted.x));
    const height = this.height - HEADER.height - this.layout.lines.length * this.#rowHeight();
    const y = Math.min(0, Math.max(Math.min(0, height), wanted.k === this.transform.k ? wanted.y : this.transform.y));
    return d3.zoomIdentity.translate(x, y).scale(wanted.k);
  }

  /** Moves so that this column is at the right edge. */
  #moveTo(column) {
    this.#pan(this.width - 40 - (this.transform.x + column * STEP * this.transform.k), 0);
  }

  #pan(x, y) {
    this.selection.call(this.zoom.translateBy, x / this.transform.k, y / this.transform.k);
  }

  #reveal(event) {
    if (event === null || !this.width) {
      return;
    }
    const {view} = this.#scene(this.width, this.height, this.transform);
    const x = view.x(this.layout.columns[event]);
    const y = view.y(this.layout.rows[event]);
    const isOutside = x < this.#left() + 20 || x > this.width - 60;
    const up = HEADER.height + 20 - y;
    const down = this.height - 24 - y;
    this.#pan(isOutside ? this.width / 2 - x : 0, up > 0 ? up : Math.min(0, down));
  }

  /** Without Ctrl the wheel moves the diagram: up and down if there are more lines than fit, else through time. */
  #wheel(event) {
    if (event.ctrlKey || event.metaKey || !this.layout) {
      return;
    }
    event.preventDefault();
    const overflows = this.layout.lines.length * this.#rowHeight() > this.height - HEADER.height + 1;
    const isSideways = event.shiftKey || !overflows;
    this.#pan(-event.deltaX - (isSideways ? event.deltaY : 0), isSideways ? 0 : -event.deltaY);
  }

  /** Returns the number of the event nearest to the pointer, or null. */
  #eventAt({offsetX, offsetY}) {
    if (!this.layout || !this.width) {
      return null;
    }
    const {view} = this.#scene(this.width, this.height, this.transform);
    const reach = Math.max(REACH, dotRadius(view) + 6);
    const columns = reach / view.step;
    const first = this.layout.firstFrom(Math.floor(this.#columnAt(offsetX) - columns));
    const last = this.layout.firstFrom(Math.ceil(this.#columnAt(offsetX) + columns) + 1);
    let nearest = null;
    let shortest = reach;
    for (let event = first; event < last; event++) {
      const distance = Math.hypot(
        view.x(this.layout.columns[event]) - offsetX, view.y(this.layout.rows[event]) - offsetY);
      if (distance < shortest) {
        nearest = event;
        shortest = distance;
      }
    }
    return nearest;
  }

  #click(event) {
    if (!event.shiftKey) {
      this.#choose(this.#eventAt(event));
    }
  }

  /** Selects the columns over which the pointer is dragged, while Shift is held. */
  #select({offsetX: start, pointerId}) {
    if (!this.layout || this.layout.history.size === 0) {
      return;
    }
    const released = new AbortController();
    const {signal} = released;
    let sides = [start, start];
    this.canvas.setPointerCapture(pointerId);
    this.canvas.addEventListener('pointermove', ({offsetX}) => {
      sides = [Math.min(start, offsetX), Math.max(start, offsetX)];
      this.selected.hidden = false;
      Object.assign(this.selected.style, {left: `${sides[0]}px`, width: `${sides[1] - sides[0]}px`});
    }, {signal});
    this.canvas.addEventListener('lostpointercapture', () => {
      released.abort();
      this.selected.hidden = true;
      const first = this.layout.firstFrom(Math.ceil(this.#columnAt(sides[0])));
      const last = this.layout.firstFrom(Math.floor(this.#columnAt(sides[1])) + 1) - 1;
      if (first <= last) {
        this.onSelect(first, last);
      }
    }, {signal});
  }

  #choose(event, options) {
    this.choose(event, options);
    this.onChoose(event);
  }

  #hover(event) {
    if (event.buttons === 0 && event.pointerType !== 'touch') {
      this.#showTip(this.#eventAt(event));
    }
  }

  #showTip(number) {
    if (number === this.state.hovered) {
      return;
    }
    this.state = {...this.state, hovered: number};
    this.canvas.style.cursor = number === null ? '' : 'pointer';
    this.tip.hidden = number === null;
    if (number !== null) {
      const {view} = this.#scene(this.width, this.height, this.transform);
      const event = this.layout.history.events[number];
      this.tip.replaceChildren(
        element('strong', {}, event.type), ` ${event.key ?? ''}`,
        element('br'), `${this.layout.history.lines[number]} · ${timeOf(event)}`);
      const x = view.x(this.layout.columns[number]);
      const y = view.y(this.layout.rows[number]);
      const isRight = x > this.width / 2;
      this.tip.style.translate = `${x + (isRight ? -14 : 14)}px ${Math.min(y + 12, this.height - 50)}px`;
      this.tip.classList.toggle('is-left-of-event', isRight);
    }
    this.#draw();
  }

  /** Left and right go along the process, up and down along the arrows: to a cause, and to an effect. */
  #key(event) {
    if (!this.layout || this.layout.history.size === 0 || event.ctrlKey || event.metaKey || event.altKey) {
      return;
    }
    const next = this.#neighbour(event.key);
    if (next !== undefined) {
      this.#choose(next, {isRevealed: true});
    } else if (event.key === '+' || event.key === '-') {
      this.zoomBy(event.key === '+' ? 1.3 : 1 / 1.3);
    } else if (event.key === '0') {
      this.fit();
    } else if (!event.key.startsWith('Arrow')) {
      return;
    }
    event.preventDefault();
  }

  /** Returns the event that a key leads to; null for none, undefined if the key leads nowhere. */
  #neighbour(key) {
    const {chosen} = this.state;
    const {history, lines, rows, previous, next} = this.layout;
    if (key === 'Escape') {
      return chosen === null ? undefined : null;
    }
    if (chosen === null) {
      return key.startsWith('Arrow') ? history.size - 1 : undefined;
    }
    const isElsewhere = (event) => rows[event] !== rows[chosen];
    return {
      ArrowLeft: previous[chosen],
      ArrowRight: next[chosen],
      ArrowUp: history.causes[chosen].find(isElsewhere),
      ArrowDown: history.effects[chosen].find(isElsewhere),
      Home: lines[rows[chosen]].events[0],
      End: lines[rows[chosen]].events.at(-1),
    }[key];
  }
}
