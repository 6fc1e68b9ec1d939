import { readFileSync } from 'node:fs'

import { defined } from '../../src/base/assert.ts'

/** The README's steps to embed figures in a site of one generator. */
export interface ReadmeRecipe {
  /** The arguments of `npm run embed`, for a site in `../my-site`. */
  readonly args: string
  readonly html: string
  /** The code spans in the generator's own list item. Empty if it has none. */
  readonly spans: readonly string[]
}

/** Reads the steps for a generator, such as `Hugo`, from `README.md`. Throws if one is missing. */
export function readReadmeRecipe(generator: string): ReadmeRecipe {
  const readme = readFileSync(new URL('../../README.md', import.meta.url), 'utf8')
  const section = readme.split('\n## ').find((one) => one.startsWith('Embed')) ?? ''
  const find = (pattern: RegExp): string =>
    defined(pattern.exec(section)?.[1], `the README's section on embedding matches ${pattern.source}`)
  const listItem = section.split('\n').find((line) => line.startsWith(`- **${generator}**`)) ?? ''
  return {
    args: find(/^npm run embed -- (.*)/m),
    html: find(/```html\n([^]*?)```/),
    spans: Array.from(listItem.matchAll(/`([^`]+)`/g), ([, span = '']) => span),
  }
}
