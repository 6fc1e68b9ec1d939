import { expect, test } from 'vitest'

import { FILES, read } from '../support/repository.ts'

/** Returns the terms in a glossary table cell, without parenthesized remarks. */
const termsInCell = (cell: string): readonly string[] =>
  cell
    .replaceAll(/（[^）]*）/g, '')
    .split('、')
    .map((word) => word.trim())
    .filter((word) => word !== '')

const rows = read('src/i18n/zh/README.md')
  .split('\n')
  .filter((line) => line.startsWith('| ') && !line.startsWith('| English'))
  .map((line) => line.split('|').slice(1, -1))
const approved = rows.flatMap(([, cell = '']) => termsInCell(cell))
const forbidden = rows.flatMap(([, , cell = '']) => termsInCell(cell))

/** Finds each use of a forbidden term, except inside an approved one (修订号). A number in a term matches any number. */
function findForbiddenTerms(text: string): readonly string[] {
  return forbidden.flatMap((word) => {
    const holders = approved.filter((one) => one.includes(word))
    const rest = holders.reduce((left, one) => left.replaceAll(one, ''), text)
    return [...rest.matchAll(new RegExp(word.replace(/\d+/, String.raw`(\d|\$\{)`), 'g'))].map(
      ({ index }) => `${word}: ${rest.slice(Math.max(0, index - 12), index + 12)}`,
    )
  })
}

test('the glossary is parsed and its forbidden terms are detected', () => {
  expect(forbidden.length).toBeGreaterThan(30)
  expect(findForbiddenTerms('修订号 9，条目 13，日志到 13')).toEqual([])
  expect(findForbiddenTerms('修订 9')).toHaveLength(1)
  expect(findForbiddenTerms('{n2} 宕机了，它的磁盘坏了')).toEqual([])
  expect(findForbiddenTerms('{n2} 坏了')).toHaveLength(1)
  expect(findForbiddenTerms('日志 7 已提交')).toHaveLength(1)
  expect(findForbiddenTerms('`日志 ${p.index} 已提交`')).toHaveLength(1)
})

test('no UI or guide text uses a term that the Chinese glossary forbids', () => {
  // Skip vocabulary that users type: metric names in story scripts, and the words of a class list.
  const texts = FILES.filter((file) => /^(src|guide\/zh)\/.*(?<!\.test|\.spec|README)\.(tsx?|md)$/.test(file))
    .filter((file) => !/\/(metric-names|teacher-words)\.ts$/.test(file))
    .map((file) => [file, read(file)] as const)
  expect(texts.filter(([, text]) => /[\u4e00-\u9fff]/.test(text)).length).toBeGreaterThan(100)
  expect(
    texts.flatMap(([file, text]) => findForbiddenTerms(text).map((match) => `${file}: ${match}`)),
  ).toEqual([])
})
