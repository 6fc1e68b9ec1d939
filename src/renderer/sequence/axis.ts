/**
 * Returns the length of the timeline in playback milliseconds. It starts at 30 s and grows by a quarter
 * whenever the played part nears its end, so that marks do not drift continuously.
 */
export function timelineOverviewLengthMs(seenMs: number): number {
  let total = 30_000
  while (seenMs > total * 0.94) total *= 1.25
  return total
}
