const HUES = 8
/** Only this many characters at the end of a key count, since some views have just those of a long key. */
const HASHED_LENGTH = 6

/**
 * Returns a key's hue, from 1 to 8. It depends on nothing but the name, so it is the same in every view and at every
 * time. Two keys may share one, but the sample keys do not.
 */
export function keyHue(key: string): number {
  const letters = Array.from(key).slice(-HASHED_LENGTH)
  return 1 + (letters.reduce((sum, letter) => (21 * sum + letter.charCodeAt(0)) % 317, 0) % HUES)
}
