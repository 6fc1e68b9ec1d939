/** Upgrades an exercise from a table of logs that was written before the setting `manualElections`. */

/** The longest election timeout, with which such an exercise put off the first election. */
const LONGEST_TIMEOUT = /^set electionMs=50000(?:\s|$)/

/** Adds `manualElections` after the line that sets the longest timeout, under that line's number. Other stories stay as they are. */
export function stopTableExerciseTimers<Line extends { readonly text: string }>(
  blocks: readonly (readonly Line[])[],
): readonly (readonly Line[])[] {
  const has = (start: string): boolean => blocks.flat().some(({ text }) => text.startsWith(start))
  if (!has('set logs=') || !has('goal ') || has('set manualElections=')) return blocks
  return blocks.map((lines) =>
    lines.flatMap((one) =>
      LONGEST_TIMEOUT.test(one.text) ? [one, { ...one, text: 'set manualElections=true' }] : [one],
    ),
  )
}
