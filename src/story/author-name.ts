export const MAX_AUTHOR_NAME_LENGTH = 60

/** Returns the front matter line that names a page's author, or no line for a blank name. */
export function formatAuthorName(name: string): readonly string[] {
  const clean = cleanName(name)
  return clean === '' ? [] : [`by: ${clean}`]
}

/** Returns the name that a page gives for its author, or null. Anyone can claim any name. */
export function parseAuthorName(page: string): string | null {
  const [, head = ''] = /^---\r?\n([^]*?)\n---/.exec(page) ?? []
  return cleanName(/^by:(.*)$/m.exec(head)?.[1] ?? '') || null
}

function cleanName(name: string): string {
  return name
    .trim()
    .slice(0, MAX_AUTHOR_NAME_LENGTH)
    .replaceAll(/[\s\p{Cc}\p{Cf}\p{Cs}]+/gu, ' ')
    .trim()
}

/** The maximum length of a student's name. */
export const MAX_STUDENT_NAME_LENGTH = 80
