/** Subtitling guidelines allow about 20 characters a second in English, and 9 in Chinese. */
const MS_PER_LETTER = 50
const MS_PER_HAN_CHARACTER = 110
/** Even a very short text has to be noticed first. */
const MIN_READING_MS = 1500

/** Returns the real time, in milliseconds, for which a caption must stay on screen to be read. */
export function readingMs(text: string): number {
  const han = text.match(/\p{Script=Han}/gu)?.length ?? 0
  return Math.max(MIN_READING_MS, han * MS_PER_HAN_CHARACTER + (text.length - han) * MS_PER_LETTER)
}
