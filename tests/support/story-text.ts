/** Builds the Markdown of a test's story. */
export const page = (...parts: readonly string[]): string => ['# Title', ...parts].join('\n\n')
export const lab = (...lines: readonly string[]): string => ['```lab', ...lines, '```'].join('\n')
export const playground = (...lines: readonly string[]): string =>
  lab(...lines).replace('lab', 'lab playground')

/** Returns a list item: an answer such as `[x] Yes`, or a follow-up question. */
export const branch = (label: string, ...parts: readonly string[]): string =>
  [`- ${label}`, ...parts.map((part) => part.replaceAll(/^/gm, '  '))].join('\n\n')

/** Returns the parts of a story on the playground. Each step is its lines, separated by semicolons. */
export const plainSteps = (...steps: readonly string[]): readonly string[] =>
  steps.flatMap((step, i) => [(i === 0 ? playground : lab)(...step.split('; ')), 'Text.'])
