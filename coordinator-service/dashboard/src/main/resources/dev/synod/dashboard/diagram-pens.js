// Two pens for one drawing: a canvas for the screen, and SVG for a file. Paths are functions of a path context, which
// is the canvas itself or a d3.path.

/** Draws on a canvas. */
export class CanvasPen {
  constructor(context) {
    this.context = context;
  }

  /** @param style `stroke`, `fill`, `width`, `dash`, `opacity`, `round` */
  path(draw, {stroke, fill, width = 1, dash = [], opacity = 1, round = false}) {
    const {context} = this;
    context.globalAlpha = opacity;
    context.beginPath();
    draw(context);
    if (fill) {
      context.fillStyle = fill;
      context.fill();
    }
    if (stroke) {
      context.strokeStyle = stroke;
      context.lineWidth = width;
      context.lineCap = round ? 'round' : 'butt';
      context.setLineDash(dash);
      context.stroke();
    }
    context.globalAlpha = 1;
  }

  /** Writes with a halo, so that lines behind the text do not disturb it. */
  text(text, x, y, {fill, halo, size = 11, weight = 400, align = 'left', opacity = 1}) {
    const {context} = this;
    context.globalAlpha = opacity;
    context.font = font(size, weight);
    context.textAlign = align;
    if (halo) {
      context.strokeStyle = halo;
      context.lineWidth = 4;
      context.lineJoin = 'round';
      context.setLineDash([]);
      context.strokeText(text, Math.round(x), Math.round(y));
    }
    context.fillStyle = fill;
    context.fillText(text, Math.round(x), Math.round(y)); // sharper than between two pixels
    context.globalAlpha = 1;
  }
}

/** Writes SVG. */
export class SvgPen {
  constructor(width, height, title) {
    this.parts = [
      `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}"`
        + ` font-family="${FAMILY}">`,
      `<title>${escape(title)}</title>`,
    ];
  }

  path(draw, {stroke = 'none', fill = 'none', width = 1, dash = [], opacity = 1, round = false}) {
    const path = d3.path();
    draw(path);
    const text = path.toString();
    if (text) {
      this.parts.push(`<path d="${text}" ${attributes({
        fill, stroke,
        'stroke-width': stroke === 'none' ? null : width,
        'stroke-dasharray': dash.length ? dash.join(' ') : null,
        'stroke-linecap': round ? 'round' : null,
        opacity: opacity === 1 ? null : opacity,
      })}/>`);
    }
  }

  text(text, x, y, {fill, halo, size = 11, weight = 400, align = 'left', opacity = 1}) {
    this.parts.push(`<text x="${x.toFixed(1)}" y="${y.toFixed(1)}" ${attributes({
      fill,
      'font-size': size,
      'font-weight': weight === 400 ? null : weight,
      'text-anchor': {left: null, center: 'middle', right: 'end'}[align],
      stroke: halo ?? null,
      'stroke-width': halo ? 4 : null,
      'stroke-linejoin': halo ? 'round' : null,
      'paint-order': halo ? 'stroke' : null,
      opacity: opacity === 1 ? null : opacity,
    })}>${escape(text)}</text>`);
  }

  toString() {
    return [...this.parts, '</svg>', ''].join('\n');
  }
}

const FAMILY = 'system-ui, -apple-system, Segoe UI, Roboto, Noto Sans, DejaVu Sans, sans-serif';

function font(size, weight) {
  return `${weight} ${size}px ${FAMILY}`;
}

const widths = new Map();
let ruler;

/** The width of a text in pixels. */
export function widthOf(text, size = 11, weight = 400) {
  const key = `${size} ${weight} ${text}`;
  if (!widths.has(key)) {
    ruler ??= document.createElement('canvas').getContext('2d');
    ruler.font = font(size, weight);
    widths.set(key, ruler.measureText(text).width);
  }
  return widths.get(key);
}

function attributes(values) {
  return Object.entries(values)
    .filter(([, value]) => value !== null)
    .map(([name, value]) => `${name}="${escape(String(value))}"`)
    .join(' ');
}

function escape(text) {
  // Characters that XML forbids are left out.
  return text.replace(/[\u0000-\u0008\u000b\u000c\u000e-\u001f\ufffe\uffff]/g, '')
    .replace(/[&<>"]/g, (special) => ({'&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;'})[special]);
}
