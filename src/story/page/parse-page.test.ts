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
