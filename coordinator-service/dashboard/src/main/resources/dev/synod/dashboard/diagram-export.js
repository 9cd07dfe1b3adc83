// Writes a history for ShiViz, and offers texts as files.

/**
 * Returns a log for ShiViz, two lines each event, for its default expression: `(?<host>\S*) (?<clock>{.*})`, and on the
 * next line `(?<event>.*)`. ShiViz expects each process to count its events without gaps. The stamps also count events
 * of other topics, so the clocks are made again from the arrows of the diagram.
 */
export function shiviz(history) {
  const clocks = [];
  return history.events.map((event, number) => {
    const process = history.lines[number];
    const clock = new Map();
    for (const cause of history.causes[number]) {
      clocks[cause].forEach((count, other) => clock.set(other, Math.max(count, clock.get(other) ?? 0)));
    }
    clock.set(process, (clock.get(process) ?? 0) + 1);
    clocks.push(clock);
    const text = [`${event.topic}/${event.sequence}`, event.type, event.key ?? ''].join(' ').trim();
    return `${process} ${JSON.stringify(Object.fromEntries(clock))}\n${text.replace(/[\p{Cc}\u2028\u2029]/gu, ' ')}\n`;
  }).join('');
}

/** Offers a text as a file. */
export function save(name, text, type) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([text], {type}));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10000);
}
