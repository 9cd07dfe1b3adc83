// The frame around all pages: which page an address shows, navigation, colours, and who is signed in.

import * as api from './api.js';
import {script, style} from './assets.js';
import {identify, label, signIn, toggle} from './caller.js';
import {element, replace} from './dom.js';
import {start} from './live.js';

/** The pages by their name in the address. A page's module, libraries and styles are loaded when it is first shown. */
const PAGES = {
  '': {title: 'Overview', module: './overview.js'},
  locks: {title: 'Locks', module: './locks.js'},
  elections: {title: 'Elections', module: './elections.js'},
  partitions: {title: 'Partitions', module: './partitions.js'},
  sessions: {title: 'Sessions', module: './sessions.js'},
  jobs: {title: 'Jobs', module: './jobs.js'},
  topics: {title: 'Topics', module: './topics.js'},
  listeners: {title: 'Listeners', module: './listeners.js'},
  'dead-letters': {title: 'Dead letters', module: './dead-letters.js'},
  diagram: {title: 'Diagram', module: './diagram.js', scripts: ['lib/d3.js'], styles: ['diagram.css']},
};

const main = document.getElementById('main');
let end = () => {};
let shown = 0;
let isWatching = false;

/** Reads an address such as `#/locks/ledger?tab=history`. */
function parse(hash) {
  const [place, query = ''] = hash.replace(/^#?\/?/, '').split('?', 2);
  const [page, ...name] = place.split('/');
  return {page, name: decode(name.join('/')), query: new URLSearchParams(query)};
}

function decode(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

async function navigate() {
  const turn = ++shown;
  const route = parse(location.hash);
  const page = PAGES[route.page];
  end();
  end = () => {};
  document.title = [route.name, page?.title, 'Synod'].filter(Boolean).join(' · ');
  mark(route.page);
  if (!page) {
    main.replaceChildren(element('h1', {}, 'There is no such page'), element('a', {href: '#/'}, 'Go to the overview'));
    return;
  }
  try {
    await Promise.all([...(page.styles ?? []).map(style), ...(page.scripts ?? []).map(script)]);
    const module = await import(page.module);
    if (turn === shown) {
      main.replaceChildren();
      main.className = `page-${route.page || 'overview'}`;
      end = module.show(main, route, api) ?? (() => {});
      if (turn > 1) {
        scrollTo(0, 0);
        main.focus({preventScroll: true});
      }
    }
  } catch (failure) {
    console.warn(failure);
    if (turn === shown) {
      main.replaceChildren(element('h1', {}, page.title),
        element('p', {}, 'This page could not be loaded. If the instance is away, it loads when that is back.'),
        element('button', {type: 'button', onclick: () => location.reload()}, 'Try again'));
    }
    reloadAfterOutage();
  }
}

/** A browser never asks again for a module that it could not load, unless the whole page is reloaded. */
async function reloadAfterOutage() {
  if (isWatching) {
    return;
  }
  isWatching = true;
  let wasAway = false;
  while (!await fetch('dashboard/icon.svg', {cache: 'no-store'}).then(({ok}) => ok, () => false)) {
    wasAway = true;
    await new Promise((resolve) => {
      setTimeout(resolve, api.RETRY_MILLIS);
    });
  }
  isWatching = false;
  if (wasAway) {
    location.reload();
  }
}

function mark(current) {
  const links = Object.entries(PAGES).map(([name, page]) =>
    element('a', {href: `#/${name}`, 'aria-current': name === current ? 'page' : null}, page.title));
  replace(document.getElementById('pages'), ...links);
}

function showTheme() {
  const button = document.getElementById('theme');
  button.textContent = window.synodTheme.isDark() ? '☀' : '☾';
  button.setAttribute('aria-label', window.synodTheme.isDark() ? 'Use light colours' : 'Use dark colours');
  button.title = button.getAttribute('aria-label');
}

function showCaller() {
  document.getElementById('caller').textContent = label();
}

document.getElementById('theme').addEventListener('click', () => window.synodTheme.toggle());
document.getElementById('caller').addEventListener('click', toggle);
addEventListener('synod:theme', showTheme);
addEventListener('synod:unauthenticated', (event) => signIn(event.detail.detail));
addEventListener('synod:caller', () => {
  showCaller();
  navigate();
});
addEventListener('hashchange', navigate);
document.querySelector('.skip').addEventListener('click', (event) => {
  event.preventDefault();
  main.focus();
});
showTheme();
start();
await identify();
showCaller();
navigate();
