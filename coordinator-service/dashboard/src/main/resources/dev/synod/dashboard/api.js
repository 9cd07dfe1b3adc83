// Requests to the REST API of the instance that served this page.

const BASE = new URL('../', import.meta.url);
const TOKEN = 'synod.token';
export const RETRY_MILLIS = 2000;

/** Whether an application serves this page, behind its own login. A server takes a token instead. */
export const isOfApplication = globalThis.document?.documentElement.dataset.host === 'application';

/** An answer other than 2xx, or none: then the status is 0. */
export class ApiError extends Error {
  /** @param {object} problem as in RFC 9457: type, title, detail */
  constructor(status, problem) {
    super(problem.detail ?? problem.title ?? problem.error ?? `status ${status}`);
    this.status = status;
    this.problem = problem;
  }

  /** Such as `lock-unavailable`. */
  get type() {
    return (this.problem.type ?? '').split(':').pop();
  }

  /** Whether the same request may succeed later. */
  get isPassing() {
    return this.status === 0 || this.status === 429 || this.status >= 500;
  }
}

/** The operator's token. It is stored until the tab is closed, and is never part of an address. */
export const token = {
  get: () => sessionStorage.getItem(TOKEN),
  set: (text) => sessionStorage.setItem(TOKEN, text),
  clear: () => sessionStorage.removeItem(TOKEN),
};

/** Reads an object, such as `get('/v1/locks/ledger')`. Throws an ApiError. */
export function get(path, options = {}) {
  return request('GET', path, undefined, options);
}

/** Sends a change. Returns the answer's body, or null if it has none. Throws an ApiError. */
export async function send(method, path, body, headers = {}) {
  // A login in another tab replaces the application's CSRF token, so each change asks for it.
  const {csrf} = isOfApplication ? await get('/caller') : {csrf: {}};
  const query = String(new URLSearchParams(csrf.query));
  return request(method, query ? `${path}${path.includes('?') ? '&' : '?'}${query}` : path, body,
    {headers: {...headers, ...csrf.headers}});
}

/** Makes a path from its segments, which may contain any character. */
export function path(...segments) {
  return '/' + segments.map((name) => encodeURIComponent(name).replaceAll('%40', '@')).join('/');
}

async function request(method, path, body, {signal, headers: given}) {
  const headers = authorized({Accept: 'application/json', ...given});
  if (body !== undefined) {
    headers['Content-Type'] = 'application/json';
  }
  const response = await answer(path, {
    method, headers, signal, body: body === undefined ? undefined : JSON.stringify(body)});
  return response.status === 204 ? null : parseAnswer(await response.text().catch(noAnswer));
}

/**
 * Keeps the numbers in the data of events as they were published, for JSON.stringify: a double rounds 9007199254740993.
 * A reviver is slow, so it only runs if some number is long or has an exponent.
 */
function parseAnswer(text) {
  const body = JSON.parse(text);
  if (JSON.rawJSON && Array.isArray(body.events) && /[:,[]\s*-?([\d.]{16}|[\d.]+e)/i.test(text)) {
    const exact = JSON.parse(text, (_, value, {source}) =>
      (typeof value === 'number' && String(value) !== source ? JSON.rawJSON(source) : value));
    body.events.forEach((event, i) => {
      event.data = exact.events[i].data;
    });
  }
  return body;
}

function authorized(headers) {
  if (isOfApplication) {
    return {...headers, 'X-Requested-With': 'XMLHttpRequest'};
  }
  const text = token.get();
  return text ? {...headers, Authorization: `Bearer ${text}`} : headers;
}

function noAnswer(failure) {
  throw failure.name === 'AbortError' ? failure
    : new ApiError(0, {title: 'No answer', detail: 'This instance does not answer.'});
}

async function answer(path, options) {
  const sentToken = token.get();
  const response = await fetch(new URL(path.replace(/^\//, ''), BASE),
    {cache: 'no-store', redirect: 'manual', ...options}).catch(noAnswer);
  if (response.ok) {
    return response;
  }
  if (response.type === 'opaqueredirect' || (isOfApplication && response.status === 401)) {
    const problem = await response.json().catch(() => ({}));
    // The cluster may have refused the application's own token.
    throw problem.type ? new ApiError(503, problem)
      : new ApiError(401, {detail: 'Your login has ended. Reload the page.'});
  }
  const problem = await response.json().catch(() => ({title: response.statusText}));
  if (response.status === 401 && sentToken === token.get()) { // the user may have signed in meanwhile
    dispatchEvent(new CustomEvent('synod:unauthenticated', {detail: problem}));
  }
  throw new ApiError(response.status, problem);
}
