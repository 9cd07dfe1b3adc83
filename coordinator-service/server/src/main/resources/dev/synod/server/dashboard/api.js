// Requests to the REST API of the instance that served this page.

const BASE = new URL('../', import.meta.url);
const TOKEN = 'synod.token';
export const RETRY_MILLIS = 2000;

/** The cluster's stream sends once a second. A frozen instance keeps the connection open, and sends nothing. */
const SILENCE_MILLIS = 5000;

/** An answer other than 2xx, or none: then the status is 0. */
export class ApiError extends Error {
  /** @param {object} problem as in RFC 9457: type, title, detail */
  constructor(status, problem) {
    super(problem.detail ?? problem.title ?? `status ${status}`);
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
export function send(method, path, body, headers = {}) {
  return request(method, path, body, {headers});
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
  const text = token.get();
  return text ? {...headers, Authorization: `Bearer ${text}`} : headers;
}

function noAnswer(failure) {
  throw failure.name === 'AbortError' ? failure
    : new ApiError(0, {title: 'No answer', detail: 'This instance does not answer.'});
}

async function answer(path, options) {
  const sentToken = token.get();
  const response = await fetch(new URL(path.replace(/^\//, ''), BASE), {cache: 'no-store', ...options})
    .catch(noAnswer);
  if (response.ok) {
    return response;
  }
  const problem = await response.json().catch(() => ({title: response.statusText}));
  if (response.status === 401 && sentToken === token.get()) { // the user may have signed in meanwhile
    dispatchEvent(new CustomEvent('synod:unauthenticated', {detail: problem}));
  }
  throw new ApiError(response.status, problem);
}

/**
 * Reads server-sent events, and connects again if the connection ends or is silent. It is not an EventSource, because
 * that cannot send a token.
 *
 * @param {Object<string, function>} handlers by the event's name; `*` gets all others. Called with (data, name, id)
 * @param {function(string, number)} onState called with `lost`, or `refused` and the status: then nothing follows
 * @returns {function()} ends the stream
 */
export function stream(path, handlers, onState = () => {}) {
  const ended = new AbortController();
  run(path, handlers, onState, ended.signal).catch((failure) => {
    if (!ended.signal.aborted) {
      onState('refused');
      throw failure;
    }
  });
  return () => ended.abort();
}

async function run(path, handlers, onState, signal) {
  let last = '';
  while (!signal.aborted) {
    const attempt = new AbortController();
    const abort = () => attempt.abort();
    let silence = setTimeout(abort, SILENCE_MILLIS);
    signal.onabort = abort;
    try {
      const headers = authorized({Accept: 'text/event-stream'});
      const response = await answer(path, {
        signal: attempt.signal, headers: last ? {...headers, 'Last-Event-ID': last} : headers});
      for await (const event of events(response.body)) {
        clearTimeout(silence);
        silence = setTimeout(abort, SILENCE_MILLIS);
        last = event.id ?? last;
        if (event.data !== undefined && !signal.aborted) {
          (handlers[event.name] ?? handlers['*'])?.(JSON.parse(event.data), event.name, event.id);
        }
      }
    } catch (failure) {
      if (signal.aborted) {
        return;
      }
      if (failure instanceof ApiError && !failure.isPassing) {
        onState('refused', failure.status);
        return;
      }
      if (!attempt.signal.aborted && !(failure instanceof ApiError) && !(failure instanceof TypeError)) {
        console.error(failure);
      }
    }
    onState('lost');
    await new Promise((resolve) => {
      setTimeout(resolve, RETRY_MILLIS);
    });
  }
}

/** Splits the text of a stream into its events. */
async function* events(body) {
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  let text = '';
  for (;;) {
    const {done, value} = await reader.read();
    if (done) {
      return;
    }
    const parts = (text + value).split('\n\n');
    text = parts.pop();
    for (const part of parts) {
      yield parse(part);
    }
  }
}

function parse(part) {
  const event = {name: 'message'};
  for (const line of part.split('\n')) {
    const colon = line.indexOf(':');
    const value = line.slice(colon + 1).replace(/^ /, '');
    if (line.startsWith('id:')) {
      event.id = value;
    } else if (line.startsWith('event:')) {
      event.name = value;
    } else if (line.startsWith('data:')) {
      event.data = event.data === undefined ? value : `${event.data}\n${value}`;
    }
  }
  return event;
}
