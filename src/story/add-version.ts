/** Returns a story's Markdown with `version` in its front matter. A story that names its version is returned unchanged. */
export function addStoryVersion(text: string, version: number): string {
  const lines = text.replace(/^\uFEFF/, '').split('\n')
  const isFence = (line: string): boolean => line.trimEnd() === '---'
  const end = isFence(lines[0] ?? '') ? lines.findIndex((line, i) => i > 0 && isFence(line)) : -1
  if (end < 0) return ['---', `version: ${version}`, '---', ...lines].join('\n')
  if (lines.slice(0, end).some((line) => line.startsWith('version:'))) return text
  return lines.toSpliced(end, 0, `version: ${version}`).join('\n')
}
