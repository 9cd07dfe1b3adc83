// Makes elements, and updates a part of the page in place: what has not changed keeps its node, focus and selection.

const HANDLERS = ['onclick', 'oninput', 'onchange', 'onsubmit', 'onkeydown'];

/**
 * Makes an element.
 *
 * @param attributes a null value leaves the attribute out; a function is a handler, such as `onclick`
 * @param children elements and texts, also in arrays; null is left out
 */
export function element(tag, attributes = {}, ...children) {
  return fill(document.createElement(tag), attributes, children);
}

/** As {@link element}, for SVG. */
export function shape(tag, attributes = {}, ...children) {
  return fill(document.createElementNS('http://www.w3.org/2000/svg', tag), attributes, children);
}

function fill(node, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === 'function') {
      node[name] = (event) => {
        value(event); // a handler that returns false would cancel the key or the click
      };
      node.hasHandlers = true;
    } else if (value !== null && value !== undefined && value !== false) {
      node.setAttribute(name, value === true ? '' : value);
    }
  }
  node.append(...flat(children));
  return node;
}

function flat(children) {
  return children.flat(Infinity).filter((child) => ![null, undefined, false, ''].includes(child));
}

/**
 * Makes the children of `parent` equal to `children`, with as few changes as possible. Children with the attribute
 * `data-key` keep their node when they move. The content of an element with `data-own` is left alone, and so is
 * whether a `details` is open. If the focused element goes, the nearest part around it that can gets the focus.
 */
export function replace(parent, ...children) {
  const focused = document.activeElement;
  const around = parent.contains(focused) ? focused.parentElement.closest('[tabindex]') : null;
  merge(parent, children);
  if (around && (document.activeElement !== focused || focused.disabled)) {
    (focused.isConnected && !focused.disabled ? focused : filled(around)).focus({preventScroll: true});
  }
}

function merge(parent, children) {
  const fresh = flat(children).map((child) => (child instanceof Node ? child : document.createTextNode(child)));
  const keys = new Set(fresh.map((child) => child.dataset?.key));
  const keyed = new Map();
  for (const old of [...parent.children].filter((child) => child.dataset.key)) {
    if (keys.has(old.dataset.key)) {
      keyed.set(old.dataset.key, old);
    } else {
      old.remove(); // first, since a node that is moved loses the focus
    }
  }
  let at = parent.firstChild;
  for (const wanted of fresh) {
    const kept = keyed.get(wanted.dataset?.key) ?? (at && !at.dataset?.key && !wanted.dataset?.key ? at : null);
    if (kept && kept.nodeName === wanted.nodeName) {
      if (kept === at) {
        at = at.nextSibling;
      } else {
        parent.insertBefore(kept, at);
      }
      update(kept, wanted);
    } else {
      parent.insertBefore(wanted, at);
    }
  }
  while (at) {
    const next = at.nextSibling;
    at.remove();
    at = next;
  }
}

function update(old, wanted) {
  if (old === wanted) {
    return;
  }
  if (old.nodeType === Node.TEXT_NODE) {
    if (old.data !== wanted.data) {
      old.data = wanted.data;
    }
    return;
  }
  if (old.nodeName === 'DETAILS') {
    wanted.open = old.open;
  }
  for (const {name} of [...old.attributes]) {
    if (!wanted.hasAttribute(name)) {
      old.removeAttribute(name);
    }
  }
  for (const {name, value} of wanted.attributes) {
    if (old.getAttribute(name) !== value) {
      old.setAttribute(name, value);
    }
  }
  if (old.hasHandlers || wanted.hasHandlers) {
    HANDLERS.forEach((name) => {
      old[name] = wanted[name];
    });
    old.hasHandlers = wanted.hasHandlers;
  }
  if (!wanted.hasAttribute('data-own')) {
    merge(old, [...wanted.childNodes]);
  }
}

/**
 * The part itself or, if nothing is left in it, the nearest part around it that can have the focus.
 *
 * @param {Element} part
 * @returns {HTMLElement}
 */
export function filled(part) {
  return /** @type {HTMLElement} */ (part.closest('[tabindex]:not(:empty)') ?? part);
}
