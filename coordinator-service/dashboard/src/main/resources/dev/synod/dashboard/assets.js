// Loads classic scripts and style sheets, each once, when a page first needs them.

import {element} from './dom.js';

const loaded = new Map();

/** @param {string} file below `dashboard/` */
export function script(file) {
  return once(file, () => element('script', {src: `dashboard/${file}`}));
}

/** @param {string} file below `dashboard/` */
export function style(file) {
  return once(file, () => element('link', {rel: 'stylesheet', href: `dashboard/${file}`}));
}

function once(file, create) {
  if (!loaded.has(file)) {
    loaded.set(file, new Promise((resolve, reject) => {
      const tag = create();
      tag.addEventListener('load', resolve);
      tag.addEventListener('error', () => {
        loaded.delete(file); // the next page that needs it tries again
        tag.remove();
        reject(new Error(`${file} cannot be loaded`));
      });
      document.head.append(tag);
    }));
  }
  return loaded.get(file);
}
