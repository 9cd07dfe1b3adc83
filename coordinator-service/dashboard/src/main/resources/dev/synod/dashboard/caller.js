// Who uses the page. It only shows, until its user turns on the operator's buttons. Where callers are known, that needs
// a token.

import {get, isOfApplication, send, token} from './api.js';
import {element, filled, replace} from './dom.js';
import {refresh} from './live.js';

const OPERATES = 'synod.operates';

let dialog = null;

/** What an application says about its user: `user`, and the `refusal` of changes. */
let login = {user: null, refusal: null};

/** Asks an application who uses the page. */
export async function identify() {
  if (isOfApplication) {
    login = await get('/caller').catch(() => login);
  }
}

/** Whether the buttons that change something are shown. The API checks each change, whatever this says. */
export function operates() {
  return !login.refusal && (token.get() !== null || sessionStorage.getItem(OPERATES) !== null);
}

export async function toggle() {
  if (login.refusal) {
    open('Read-only', 'Close', [element('p', {}, login.refusal)], () => {});
    return;
  }
  if (operates()) {
    token.clear();
    sessionStorage.removeItem(OPERATES);
    changed();
    return;
  }
  const needsToken = !isOfApplication
    && await get('/v1/cluster').then(() => false, (failure) => failure.status === 401);
  if (!needsToken) {
    sessionStorage.setItem(OPERATES, 'true');
    changed();
  }
}

export function label() {
  const text = login.refusal ? 'Read-only' : token.get() ? 'Sign out' : operates() ? 'Only read' : 'Operate';
  return login.user && text === 'Operate' ? `Operate as ${login.user}` : text;
}

function changed() {
  dispatchEvent(new Event('synod:caller'));
}

/** @param {string} why what the instance said */
export function signIn(why) {
  const field = element('input', {
    type: 'password', id: 'token', name: 'token', required: true, autocomplete: 'off', spellcheck: 'false'});
  open('Sign in', 'Sign in', [
    element('p', {}, why),
    element('label', {for: 'token'}, 'Token'),
    field,
    element('p', {class: 'muted'},
      'You see and do what its rights allow. The command "synod token" makes one. This page forgets it when you close '
      + 'the tab.'),
  ], async () => {
    if (/[^ -\xff]/.test(field.value.trim())) {
      throw new Error('This token has a character that a browser cannot send. Copy it again.');
    }
    token.set(field.value.trim());
    changed();
  });
}

/**
 * A button for operators that asks for a reason, then changes something.
 *
 * @param {string} text the button's text, such as "Break the lock"
 * @param {string} effect what happens then
 * @param {function(string, AbortSignal, string): unknown} change called with the reason, a signal that the dialog was
 *     closed, and an idempotency key for this dialog; a function without a parameter needs no reason
 * @param {string} [confirmation] what the user must tick first, if the change is seldom right
 * @param {string} [key] equal for buttons that replace each other, so that the focus stays
 */
export function operation(text, effect, change, confirmation = '', key = text) {
  const onclick = () => ask(text, effect, change, confirmation);
  return operates() ? element('button', {type: 'button', 'data-key': key, onclick}, text) : null;
}

function ask(text, effect, change, confirmation) {
  const field = element('input', {
    id: 'reason', name: 'reason', required: true, maxlength: 256, autocomplete: 'off', pattern: '.*\\S.*',
    title: 'A reason needs more than blanks.'});
  const reason = [element('label', {for: 'reason'}, 'Reason, which others can read in the history'), field];
  const box = element('label', {class: 'warning'}, element('input', {type: 'checkbox', required: true}), confirmation);
  const key = crypto.getRandomValues(new Uint32Array(4)).join('-');
  open(text, text, [element('p', {}, effect), change.length > 0 ? reason : [], confirmation ? box : []],
    (signal) => change(field.value.trim(), signal, key).finally(refresh));
}

/** Sends a change for {@link operation}, with the reason in its query. */
export function remove(path, reason, conditions = {}) {
  return send('DELETE', `${path}?${new URLSearchParams({reason, ...conditions})}`);
}

function open(title, confirm, content, onConfirm) {
  if (dialog) {
    return;
  }
  const failed = element('p', {class: 'bad', role: 'alert'});
  const button = element('button', {class: 'primary'}, confirm);
  const closed = new AbortController();
  const around = document.activeElement.parentElement?.closest('[tabindex]');
  const submit = async (event) => {
    event.preventDefault();
    button.disabled = true;
    try {
      await onConfirm(closed.signal);
      button.closest('dialog').close();
    } catch (failure) {
      replace(failed, failure.message);
      button.disabled = false;
      button.focus();
    }
  };
  dialog = element('dialog', {'aria-labelledby': 'dialog-title'},
    element('form', {onsubmit: submit}, element('h2', {id: 'dialog-title'}, title), content, failed,
      element('div', {class: 'buttons'},
        element('button', {type: 'button', onclick: () => dialog.close()}, 'Cancel'),
        button)));
  dialog.addEventListener('close', () => {
    closed.abort();
    dialog.remove();
    dialog = null;
    if (document.activeElement === document.body) { // the button that opened it is gone
      (around?.isConnected ? filled(around) : document.getElementById('main')).focus({preventScroll: true});
    }
  });
  window.addEventListener('hashchange', () => dialog.close(), {signal: closed.signal}); // it belongs to this page
  document.body.append(dialog);
  dialog.showModal();
  dialog.querySelector('input, .primary').focus();
}
