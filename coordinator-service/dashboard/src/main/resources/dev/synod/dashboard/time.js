// Wall-clock times as text. All are in UTC, as those in the explanations and of the command line. Pure: no page.

/**
 * Such as `10:52:20`.
 *
 * @param {string | number} instant ISO-8601, or milliseconds since 1970
 */
export function timeOfDay(instant) {
  return new Date(instant).toISOString().slice(-13, -5);
}

/**
 * Such as `2027-01-09`; empty for today.
 *
 * @param {string | number} instant
 */
export function otherDay(instant) {
  const [day, today] = [new Date(instant), new Date()].map((time) => time.toISOString().split('T')[0]);
  return day === today ? '' : day;
}

/**
 * Such as `10:52:20 UTC`, with the date if that is not today.
 *
 * @param {string | number} instant
 */
export function moment(instant) {
  return `${otherDay(instant)} ${timeOfDay(instant)} UTC`.trimStart();
}

/**
 * The same time in the reader's zone, which it names.
 *
 * @param {string | number} instant
 */
export function localTime(instant) {
  return new Date(instant).toLocaleString('en-GB', {dateStyle: 'medium', timeStyle: 'long'});
}
