const MAX_TITLE_LENGTH = 60

/** A step of a generated story: its `lab` lines, then its caption and subcaption as plain text. */
export interface GeneratedStep {
  readonly lines: readonly string[]
  readonly texts: readonly string[]
}

/** Generates a story page from its steps. `head` holds the lines of its front matter. */
export function formatStoryMarkdown(
  title: string,
  steps: readonly GeneratedStep[],
  head: readonly string[] = [],
): string {
  return joinStoryBlocks([
    formatStoryHeading(title, head),
    ...steps.flatMap(({ lines, texts }) => [
      formatFencedBlock('lab', lines),
      ...texts.map((text) => escapeMarkdown(text, Infinity)),
    ]),
  ])
}

/** Formats the title of a page, after the lines of its front matter. */
function formatStoryHeading(title: string, head: readonly string[]): string {
  return `${head.length > 0 ? `---\n${head.join('\n')}\n---\n` : ''}# ${escapeMarkdown(title, MAX_TITLE_LENGTH)}`
}

/** Joins Markdown blocks into a page, skipping empty ones. */
function joinStoryBlocks(parts: readonly string[]): string {
  return `${parts.filter((part) => part !== '').join('\n\n')}\n`
}

/** Formats lines as a fenced code block. */
function formatFencedBlock(language: string, lines: readonly string[]): string {
  return ['```' + language, ...lines, '```'].join('\n')
}

/** Escapes user text as one literal paragraph, with no markup, links or placeholders. */
function escapeMarkdown(text: string, maxLength: number): string {
  return text
    .slice(0, maxLength)
    .replaceAll(/[\s\p{Cc}\p{Cs}]+/gu, ' ')
    .trim()
    .replaceAll(/[\\`*_[\]<>#&|~@]|^[-+=]|(?<=^\d+)[.)]|:(?=\/\/)|(?<=www)\./gi, '\\$&')
    .replaceAll(/[{}]+/g, '`$&`')
}
