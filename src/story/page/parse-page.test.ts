import { expect, test } from 'vitest'

import { parseStoryPage } from './parse-page.ts'

const parse = (...lines: readonly string[]) => parseStoryPage(lines.join('\r\n'))

test('blocks, script lines and answers have their line numbers, counting the front matter', () => {
  const head = ['---', 'next: [a, b]', '---', '# Votes', '']
  const lab = ['```lab again', 'crash n1', '', '  heal', '```', '']
  const lines = [
    { text: 'crash n1', line: 7 },
    { text: 'heal', line: 9 },
  ]
  const items = [
    { line: 12, isCorrect: false },
    { line: 13, isCorrect: true },
  ]
  expect(parse(...head, ...lab, '- [ ] No', '- [x] Yes')).toMatchObject({
    value: { title: 'Votes', next: ['a', 'b'], blocks: [{ line: 6, modifier: 'again', lines }, { items }] },
  })
})

test.each([
  ['one\ntwo &amp; <b>', [{ text: 'one two & <b>' }]],
  ['&constructor; &toString;', [{ text: '&constructor; &toString;' }]],
  ['选举\n心跳', [{ text: '选举心跳' }]],
  ['**{ leader }** wins', [{ kind: 'placeholder', text: 'leader', strong: true }, { strong: false }]],
  ['`{x}`[a](faq.md)c', [{ kind: 'code', text: '{x}' }, { href: 'faq.md' }, { href: null }]],
])('the paragraph %j is split into spans', (text, prose) => {
  expect(parse('# T', '', text)).toMatchObject({ value: { blocks: [{ prose }] } })
})

test.each([
  [['## T'], 1, 'begins with its title'],
  [['---', '', 'nxet: a', '---', '# T'], 3, 'front matter accepts'],
  [['# T', '```lab', 'heal'], 2, 'not closed'],
  [['# T', '```lab', 'heal', '```lab', 'heal', '```'], 2, 'not closed'],
  [['# T', '```lab agian', '```'], 2, 'not by "agian"'],
  [['# T', '', '- [x] a', '- b'], 3, 'every answer'],
])('%j is rejected at line %i: %s', (lines, line, text) => {
  expect(parse(...lines)).toMatchObject({ error: { line, text: expect.stringContaining(text) as unknown } })
})

test.each([
  ['a paragraph with 190,000 spaces', `a${' '.repeat(190_000)}b`],
  ['unclosed emphasis', `${'*a '.repeat(600)}b*\n\n`.repeat(40)],
  ['a URL that ends in punctuation', `http://a.b/${'.'.repeat(60_000)}`],
  ['a long list item', `- a${'\nb'.repeat(40_000)}`],
  ['a quote with lazy lines', '> a\nb\n'.repeat(10_000)],
  ['a table of a million cells', `${'a|'.repeat(1000)}\n${'-|'.repeat(1000)}${'\na'.repeat(1000)}`],
])('%s, which takes quadratic time, is rejected', (_, text) => {
  expect(parse('# T', '', text)).toMatchObject({
    error: { text: expect.stringContaining('too complex') as unknown },
  })
})

test('a page of ordinary paragraphs may fill the size limit', () => {
  const paragraph = `**A headline.** ${'Some words with `code` and a [link](faq.md), and then more words. '.repeat(15)}\n\n`
  expect(parse('# T', '', paragraph.repeat(190)).ok).toBe(true)
  expect(parse('# T', '```lab\nheal\n```\nA caption of one sentence.\n'.repeat(4000)).ok).toBe(true)
})
