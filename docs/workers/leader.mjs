// Does some work while this process leads an election of Synod. Needs Node.js 20 and no package.

import console from "node:console";
import { performance } from "node:perf_hooks";
import process from "node:process";
import { setTimeout as sleep } from "node:timers/promises";

/** @typedef {{ term: number, position: number, leader?: { session: string } | null }} Election */

const endpoints = (process.env.SYNOD_ENDPOINTS ?? "http://localhost:7171").split(",");
const ELECTION = process.env.ELECTION ?? "reports";
const TTL = Number(process.env.TTL_SECONDS ?? 10) * 1000;
const PATIENCE = TTL / 5; // for one answer: there must be time to ask another node before the session ends

/** @type {string | undefined} */
let session;
/** @type {{ token: number, deadline: number } | undefined} the deadline is a time of the monotonic clock */
let lead;
let stopping = false;

/**
 * One short step. Send the token with each write, and let the receiver reject a smaller one than it has seen.
 *
 * @param {number} token
 */
async function work(token) {
  console.log(`working with token ${token}`);
}

class SessionEnded extends Error {}

/**
 * @param {string} method
 * @param {string} path
 * @param {{ body?: object, wait?: number }} [options]
 * @returns {Promise<unknown>}
 */
async function ask(method, path, { body, wait = 0 } = {}) {
  const answer = await globalThis.fetch(`${endpoints[0]}/v1/${path}`, {
    method,
    headers: { "Content-Type": "application/json" },
    body: body ? JSON.stringify(body) : null,
    signal: globalThis.AbortSignal.timeout(wait + PATIENCE),
  });
  const text = await answer.text();
  if (!answer.ok) {
    throw [404, 410].includes(answer.status) ? new SessionEnded(text) : new Error(text);
  }
  return JSON.parse(text || "null");
}

/** Enters the election, then renews the session and watches the leader until a request fails. */
async function follow() {
  const body = { process: "node-worker", ttl: `${TTL}ms` };
  session ??= /** @type {{ id: string }} */ (await ask("POST", "sessions", { body })).id;
  await ask("PUT", `elections/${ELECTION}/candidates/${session.replace("@", "-")}`, { body: { session } });
  let position = 0;
  while (!stopping) {
    // The TTL counts from before the request. A tenth of it is left for clocks of different speeds.
    const deadline = performance.now() + 0.9 * TTL;
    await ask("POST", `sessions/${session}/keep-alive`);
    const path = `elections/${ELECTION}?afterPosition=${position}&wait=${PATIENCE}ms`;
    const election = /** @type {Election} */ (await ask("GET", path, { wait: PATIENCE }));
    position = election.position;
    lead = election.leader?.session === session ? { token: election.term, deadline } : undefined;
  }
}

async function campaign() {
  while (!stopping) {
    try {
      await follow();
    } catch (failure) {
      console.error(`${endpoints[0]}: ${failure}`);
      if (failure instanceof SessionEnded) {
        session = lead = undefined;
      } else {
        endpoints.push(...endpoints.splice(0, 1));
      }
      await sleep(200);
    }
  }
}

for (const signal of ["SIGTERM", "SIGINT"]) {
  process.on(signal, () => (stopping = true));
}
void campaign();
while (!stopping) {
  if (lead && performance.now() < lead.deadline) {
    await work(lead.token);
  } else {
    console.log("standing by");
  }
  await sleep(500);
}
if (session) {
  await ask("DELETE", `sessions/${session}`); // after the last step, so that the next leader need not wait for the TTL
}
process.exit();
