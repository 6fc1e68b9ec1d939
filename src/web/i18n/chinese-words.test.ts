import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'

const read = (path: string): string => readFileSync(fileURLToPath(new URL(path, import.meta.url)), 'utf8')

/** The words of one cell, without what is said of them in brackets. */
const wordsOf = (cell: string): readonly string[] =>
  cell
    .replaceAll(/（[^）]*）/g, '')
    .split('、')
    .map((word) => word.trim())
    .filter((word) => word !== '')

const rows = read('../../../docs/chinese.md')
  .split('\n')
  .filter((line) => line.startsWith('| ') && !line.startsWith('| English'))
  .map((line) => line.split('|').slice(1, -1))
const right = rows.flatMap(([, cell = '']) => wordsOf(cell))
const wrong = rows.flatMap(([, , cell = '']) => wordsOf(cell))

/** Every place of a wrong word. A right one may hold it (修订号), and a number in it stands for any number. */
function misused(text: string): readonly string[] {
  return wrong.flatMap((word) => {
    const holders = right.filter((one) => one.includes(word))
    const rest = holders.reduce((left, one) => left.replaceAll(one, ''), text)
    return [...rest.matchAll(new RegExp(word.replace(/\d+/, String.raw`(\d|\$\{)`), 'g'))].map(
      ({ index }) => `${word}: ${rest.slice(Math.max(0, index - 12), index + 12)}`,
    )
  })
}

test('the glossary is read, and finds what it forbids', () => {
  expect(wrong.length).toBeGreaterThan(30)
  expect(misused('修订号 9，条目 13，日志到 13')).toEqual([])
  expect(misused('修订 9')).toHaveLength(1)
  expect(misused('{n2} 宕机了，它的磁盘坏了')).toEqual([])
  expect(misused('{n2} 坏了')).toHaveLength(1)
  expect(misused('日志 7 已提交')).toHaveLength(1)
  expect(misused('`日志 ${p.index} 已提交`')).toHaveLength(1)
})

test('no text of the page uses a word that the Chinese glossary forbids', () => {
  const under = (folder: string): readonly string[] =>
    readdirSync(fileURLToPath(new URL(folder, import.meta.url)), { recursive: true, encoding: 'utf8' })
      .filter((file) => /(?<!\.test)\.(tsx?|md)$/.test(file))
      .map((file) => folder + file)
  // Not what people type: who looks for something, or names a number in a story's script.
  const texts = [...under('../../'), ...under('../../../guide/zh/')]
    .filter((file) => !file.startsWith('../../model/search/') && file !== '../../model/story/figures.ts')
    .map((file) => [file, read(file).replace(/^search: .*/m, '')] as const)
  expect(texts.filter(([, text]) => /[\u4e00-\u9fff]/.test(text)).length).toBeGreaterThan(150)
  expect(texts.flatMap(([file, text]) => misused(text).map((place) => `${file}: ${place}`))).toEqual([])
})
