import * as fc from 'fast-check'
import { expect, test } from 'vitest'

import { defined } from '../../../base/assert.ts'
import { err } from '../../../base/result.ts'
import { encodeRecording } from '../../../model/recording/recording-link.ts'
import { DEFAULT_RECORDING } from '../../../model/recording/default-recordings.ts'
import { CLASS_LIST_LIMITS, MAX_CLASS_LIST_BYTES, parseClassList, type ClassList } from './class-list.ts'

const linkOf = (seed: number, keys = ''): string =>
  `https://x.example/#v=1&exercise=n3-leads${keys}&t=0.296736s+1&expect=n3,2,15,solved&r=${encodeRecording({ ...DEFAULT_RECORDING, seed })}`

const CLASS = ['José Müller', '张三', 'Seán O’Brien-Li'].map((name, i) => ({ name, link: linkOf(i + 1) }))

async function parse(text: string): Promise<ClassList> {
  const list = await parseClassList(text)
  return defined(list.ok ? list.value : null, 'a list within the limits')
}

const wrap = (link: string): string => link.replaceAll(/.{72}(?=.)/g, '$&\n')

/** The lines above the students, and the text for one student. */
const FORMS: Readonly<
  Record<string, readonly [top: string, format: (name: string, link: string, i: number) => string]>
> = {
  'a plain list': ['', (name, link) => `${name} ${link}`],
  'names after the links': ['', (name, link) => `${link} ${name}`],
  'names above the links': ['', (name, link) => `${name}\n${link}`],
  'a title and empty rows': ['Homework 3\n\n', (name, link) => `  ${name}\u00a0 ${link} \n`],
  'a title with a date': ['Raft, due 2027-01-05 10:00\n', (name, link) => `${name} ${link}`],
  'a numbered list': ['', (name, link, i) => `${i + 1}. ${name} - ${link}.`],
  'Markdown links': ['', (name, link) => `- [${name}](${link})`],
  'links that are their own label': ['', (name, link) => `${name}: [${link}](${link})`],
  'a Markdown table': ['| Name | Link |\n|---|---|\n', (name, link) => `| ${name} | ${link} |`],
  'Chinese punctuation': ['', (name, link) => `${name}：（${link}）。`],
  'no space around the link': ['', (name, link) => `${name}${link}谢谢`],
  'commas without quotes': ['', (name, link) => `${name},${link}`],
  'the link first': ['', (name, link) => `${link},${name}`],
  'quoted cells': ['"name","link"\n', (name, link) => `"${name}","${link}"`],
  'semicolons under a title': [
    'Raft, week 3;;\n;;\nLink;Name;Group\n',
    (name, link) => `${link};${name};B\n;;`,
  ],
  'tabs and Chinese headings': [
    '学号\t姓名\t作业链接\t备注\n',
    (name, link, i) => `202700${i}\t${name}\t${link}\t补交`,
  ],
  'a form without its header': [
    '',
    (name, link, i) => `1/5/2027 10:3${i}:00 AM,s${i}@x.example,${name},"${link}",7`,
  ],
  'a cell with several lines': [
    'Student ID,Student Name,Comment\n',
    (name, link, i) => `s${i},${name},"Hello,\nsee ""${link}"" please"`,
  ],
  'a chat': ['', (name, link) => `[10:32] ${name}: here is mine ${link}, thanks!\n[10:33] ${name}: see you`],
  'an exported chat': ['', (name, link) => `1/5/27, 10:32 PM - ${name}: ${link}`],
  'a chat with headings': ['', (name, link) => `${name} 2027/1/5 10:32:05\n老师好\n做完了${link}\n`],
  'a chat with times below the names': ['', (name, link) => `${name}\n  2:00 PM\nHi\n2:01\nSorry! ${link}`],
  'a chat with dates below the names': ['', (name, link) => `${name}\n2027年01月05日 14:00\n做完了${link}\n`],
  'a chat without times': ['', (name, link) => `${name}:\nHi professor\nSorry! ${link}\n`],
  'mail with dates below the names': [
    '',
    (name, link) =>
      `${name} <s@x.example>\nJan 5, 2027, 2:00 PM (1 day ago)\nto me\n\n${link}\n\nOn Mon, Jan 4, 2027 at 9:00 AM Jo wrote:`,
  ],
  'a table whose title has a time': [
    'Exported 2027-01-05 10:32\nName,Link\n',
    (name, link) => `${name},${link}`,
  ],
  'links with a label in angle brackets': ['', (name, link) => `${name}: <${link}|my run>`],
  mail: [
    '',
    (name, link) =>
      `From: ${name} <s@x.example>\nDate: 5 Jan 2027 10:32\nSubject: Raft\n\nHi,\nsee <${link}>.\n\n${name}\nhttps://x.example/me`,
  ],
  'wrapped mail': ['', (name, link) => `From: "${name}" <s@x.example>\n\n${wrap(link)}\nThanks`],
  'mail with redirects': [
    '',
    (name, link) => `${name} https://safe.example/?url=${encodeURIComponent(link)}&data=05`,
  ],
  'spaces for plus signs': ['', (name, link) => `${name} ${link.replace('+', ' ')}`],
}

test.each(Object.entries(FORMS))('a class is read from %s', async (_, [top, format]) => {
  const text = top + CLASS.map(({ name, link }, i) => format(name, link, i)).join('\n')
  expect((await parse(text)).entries.map(({ name, link, fault }) => ({ name, link, fault }))).toEqual(
    CLASS.map((student) => ({ ...student, fault: null })),
  )
})

test.each([
  ['Ada A Bo B', ['Ada', 'Bo']],
  ['A Ada B Bo', ['Ada', 'Bo']],
  ['Ada,A,Bo,B', ['Ada', 'Bo']],
  ['Ada A,B', ['Ada', 'Ada']],
  ['Ada A Bo A', ['Ada', 'Bo']],
  ['Last name,First name,Link\nLovelace,Ada,A', ['Lovelace Ada']],
  ['"Lovelace, Ada",A', ['Lovelace, Ada']],
  ['2027001\tA', ['2027001']],
  ['"Ada,A\nBo,B', ['Ada', 'Bo']],
])('every link of %j becomes an entry', async (text, names) => {
  const { entries } = await parse(text.replaceAll(/\b[AB]\b/g, (letter) => linkOf(letter === 'A' ? 1 : 2)))
  expect(entries.map(({ name }) => name)).toEqual(names)
})

test.each([
  ['Name,Link\nAda,\nZoe,no submission\nBob,LINK', ['Ada: no-link', 'Zoe: no-link', 'Bob']],
  ['Zoe,no submission\nBob,LINK', ['Zoe: no-link', 'Bob']],
  ['2021001,Ada,\n2021002,Bob,LINK', ['Ada: no-link', 'Bob']],
  ['2021001 Ada\n2021002 Bob LINK', ['2021001 Ada: no-link', '2021002 Bob']],
  [
    'Ada 2027-01-05 LINK\nCy 2027-01-05\nBob 2027-01-05 LINK\nDi',
    ['Ada', 'Cy: no-link', 'Bob', 'Di: no-link'],
  ],
  ['姓名：张三 链接：LINK\n姓名：李四，链接：LINK', ['张三', '李四']],
  ['Name: Ada Lovelace, link: LINK', ['Ada Lovelace']],
  ['Name: Ada\nLink: LINK', ['Ada']],
  ['Group 1: Ada LINK', ['Group 1: Ada']],
  ['Name,Link,Comment\nAda,LINK,"oops\nBob,LINK,ok\nCy,LINK,ok', ['Ada', 'Bob', 'Cy']],
  ['Name,Link,Comment\nAda,LINK,"oops\nBob,,"ok"\nCy,LINK,ok"', ['Ada', 'Bob: no-link', 'Cy']],
  ['ada@x.edu,LINK', ['ada@x.edu']],
  ['2021-01-001 LINK', ['2021-01-001']],
  ['Bob  10:33 AM\nsee you at 11:00\nLINK', ['Bob']],
  ['Bob  10:33 AM\nLINK\nsorry, fixed LINK', ['Bob', 'Bob: sorry, fixed']],
  ['Bob  10:33 AM\nOops\n10:34\nLINK', ['Bob']],
  ['Bob  10:33 AM\nLINK\n10:34\nLINK\nBob LINK\nBY-Bob', ['Bob', 'Bob: unknown-owner', 'Bob', 'Bob']],
  ['Ada:\nLINK\nBob: LINK\nCy\nDi:\nLINK', ['Ada', 'Bob', 'Cy: no-link', 'Di']],
  ['Ada LINK\nCy\n2027-01-05 10:32\nDi LINK', ['Ada', 'Cy: no-link', '2027-01-05 10:32: no-link', 'Di']],
  ['2027-01-05 10:32 Ada <a@x.example>\nLINK\n2027-01-05 10:33 Bob\nhi', ['Ada', 'Bob: no-link']],
  ['Ada <a@x.example>\nTuesday\nLINK\nBob <b@x.example>\nAttachments\n14:05\nLINK', ['Ada', 'Bob']],
  ['From: Ada\nLINK\n2027-01-05 10:33:05 Bob\nLINK', ['Ada', 'Bob']],
  ['From: Ada <a@x.example>\nLINK\nFrom: Ada <A@x.example>\nHi\nFrom: Ada\nHi', ['Ada']],
  ['From: Bob\nI was sick\nFrom: Ada\nName,Link\nAda,LINK', ['Bob: no-link', 'Ada']],
  ['Ada <a@x.example> LINK\nBob <b@x.example>\nCy <c@x.example> LINK', ['Ada', 'Bob: no-link', 'Cy']],
  ['Name,Link,Note\nAda,LINK,"Hi\nFrom: Tom"\nBob,LINK,\nCy,,', ['Ada', 'Bob', 'Cy: no-link']],
  ['Ada <a@x.example>\n10:32 AM\nSick\nBob 7 <b@x.example>\n10:33 AM\nLINK', ['Ada: no-link', 'Bob 7']],
  ['Ada <a@x.example>\n10:32 AM\nto me\nSick\nBob\n10:33 AM\nLINK', ['Ada: no-link', 'Bob']],
  ['Ada:\nLINK\n\nBob:\nI was sick\nCy:\nLINK', ['Ada', 'Bob: no-link', 'Cy']],
  ['Ada\n10:32\nLINK\nBob\n10:33\nLINK', ['Ada', 'Bob']],
  ['[10:32] Cy: late\nBob\n10:33 AM\nLINK', ['Cy: no-link', 'Bob']],
  ['[10:32] Tom: Ada LINK Bob LINK', ['Tom: Ada', 'Tom: Bob']],
  ['[10:32] Tom: all\nAda BY-Tom\nBob BY-Bob', ['Tom: Ada', 'Bob']],
  ['From: TA Tom\nAda: LINK\nBob: LINK\nAda: LINK', ['TA Tom: Ada', 'TA Tom: Bob', 'TA Tom: Ada']],
  ['From: TA Tom\nAda: BY-Ada\nBob: BY-Bob', ['Ada', 'Bob']],
  ['From: Ada\nFirst try: BY-Ada\nSecond try: BY-Ada', ['Ada', 'Ada']],
  ['From: Ada\n10:30 works for me\nLINK', ['Ada']],
  ['From: Wei <a@x.example>\nLINK\nFrom: Wei <b@x.example>\nI was sick.', ['Wei', 'Wei: no-link']],
  ['[10:32] Cy: LINK\nAda BY-Ada\nBob LINK', ['Cy', 'Ada', 'Cy: Bob']],
  ['Exported 10:32\nName,Link\nAl,\nAda,LINK\nCy,', ['Al: no-link', 'Ada', 'Cy: no-link']],
  ['Name,Link,Note\nAda,LINK,"Hi,\nsent 10:32 again"\nCy,,', ['Ada', 'Cy: no-link']],
  ['Late:\nAda LINK\nBob LINK\nCy', ['Late: no-link', 'Ada', 'Bob', 'Cy: no-link']],
  [
    'From: TA Tom\nSubject: Hi\nAda: BY-Ada\nCy:\nBob: BY-Bob\nDi:',
    ['Ada', 'TA Tom: Cy: no-link', 'Bob', 'TA Tom: Di: no-link'],
  ],
  ['From: Cy\nLINK\nFrom: TA Tom\nAda: LINK\nBob: LINK', ['Cy', 'TA Tom: Ada', 'TA Tom: Bob']],
  ['From: TA Tom\nAda\nBY-Ada\nBob\nBY-Bob\nBest, Tom', ['Ada', 'Bob']],
  ['From: Ada\nDone: LINK\nFrom: Bob\nI was sick.', ['Ada', 'Bob: no-link']],
  ['[10:31] Cy: hi\n[10:32] Ada: hi\n[10:33] Ada: LINK\n[10:34] Cy: sorry', ['Cy: no-link', 'Ada']],
  ['Ada 10:32 LINK\nCy 10:33\nBob 10:34 LINK', ['Ada', 'Cy: no-link', 'Bob']],
  ['Ada LINK\nFrom: Bob\nLINK\n[10:32] Cy: LINK', ['Ada', 'Bob', 'Cy']],
  ['Homework 3\nAda\nLINK\nBob\nLINK', ['Ada', 'Bob']],
  ['Ada\nLINK\nCy\nBob\nLINK', ['Ada', 'Cy: no-link', 'Bob']],
  ['Ada file:///C:/raft/index.html#exercise=a\nBob LINK', ['Ada', 'Bob']],
  ['Homework exercise=a\nBob LINK', ['Homework exercise=a: no-link', 'Bob']],
])('no student of %j is dropped or misnamed', async (text, names) => {
  const { entries } = await parse(
    text.replaceAll('LINK', linkOf(1)).replaceAll(/BY-(\w+)/g, (_, name) => linkOf(1, `&by=${name}`)),
  )
  expect(entries.map(({ name, fault }) => (fault === null ? name : `${name}: ${fault}`))).toEqual(names)
})

const SOURCES = [
  'Time,Name,Link\n1/5/2027 10:00,Ada,LINK',
  'Link;Group;Name\nLINK;B;Bob',
  '[10:32] Cy: done, see LINK',
  'From: Di <d@x.example>\nDate: 5 Jan 2027 10:32\n\nHi,\nLINK',
]

test('spreadsheets, a chat and mail can be joined in any order', () =>
  fc.assert(
    fc.property(fc.shuffledSubarray([...SOURCES.keys()]), async (order) => {
      const { entries } = await parse(
        order
          .map((i) => SOURCES[i])
          .join('\n')
          .replaceAll('LINK', linkOf(1)),
      )
      expect(entries.map(({ name }) => name)).toEqual(order.map((i) => ['Ada', 'Bob', 'Cy', 'Di'][i]))
    }),
  ))

test('a remark does not replace the name in the link', async () => {
  expect((await parse(`Here is my solution: ${linkOf(1, '&by=Ada')}`)).entries).toMatchObject([
    { name: 'Ada' },
  ])
})

test.each([`${linkOf(1)}%5F`, '#exercise=a&expect=n3,2,15,solved', linkOf(1).replaceAll('&', '&amp;')])(
  'a link is found whole: %#',
  async (link) => {
    for (const text of [`Ada (${link}).`, `"${link}","Ada"`, `${link},Ada`])
      expect((await parse(text)).entries).toMatchObject([{ name: 'Ada', link }])
  },
)

test('a student without a link gets an entry, and a title or a header is reported', async () => {
  expect(await parse(`Week 3\nName,Link\nCy,\nAda,${linkOf(1)}\nBo,sick`)).toMatchObject({
    entries: [
      { line: 3, name: 'Cy', fault: 'no-link' },
      { line: 4, name: 'Ada', fault: null },
      { line: 5, name: 'Bo', fault: 'no-link' },
    ],
    skipped: [
      { line: 1, text: 'Week 3' },
      { line: 2, text: 'Name,Link' },
    ],
  })
  expect((await parse(`Cy\nAda ${linkOf(1)}`)).entries).toMatchObject([{ name: 'Cy', fault: 'no-link' }, {}])
})

test('a link whose recording is split off is not graded as an empty run', async () => {
  expect((await parse(`Ada ${linkOf(1, '&by=Ada Lovelace')}`)).entries).toMatchObject([
    { fault: 'split-link' },
  ])
})

test('a link of a million characters is found', async () => {
  const link = `https://x.example/#story=${'aB-_'.repeat(250_000)}`
  expect((await parse(`Ada ${link}`)).entries[0]?.link).toHaveLength(link.length)
})

test.each([
  ['megabytes', 'a'.repeat(MAX_CLASS_LIST_BYTES + 1)],
  ['lines', '\n'.repeat(CLASS_LIST_LIMITS.lines)],
  ['rows', '#exercise=a '.repeat(CLASS_LIST_LIMITS.rows + 1)],
])('a list with too many %s is refused', async (limit, text) => {
  expect(await parseClassList(text)).toEqual(err(limit))
})

const toBase64 = (text: string): string => Buffer.from(text).toString('base64')

test.each([
  ['text/plain', 'base64', (link: string) => wrap(toBase64(`老师好：${link}`))],
  [
    'text/plain',
    'quoted-printable',
    (link: string) => link.replaceAll(/.{20}/g, '$&\0').replaceAll('=', '=3D').replaceAll('\0', '=\n'),
  ],
  ['text/html', '8bit', (link: string) => `<p>See <a href="${link}">my run</a></p>`],
])('an mbox file of %s in %s is decoded', async (type, encoding, encode) => {
  const messages = CLASS.map(
    ({ name, link }) =>
      `From s@x.example Tue Jan  5 10:00:00 2027\nFrom: =?utf-8?B?${toBase64(name)}?= <s@x.example>\n` +
      `Content-Type: ${type}; charset=utf-8\nContent-Transfer-Encoding: ${encoding}\n\n${encode(link)}\n\n`,
  )
  const { entries } = await parse(messages.join(''))
  expect(entries).toMatchObject(CLASS)
  expect(entries[1]?.line).toBe(messages[0]?.split('\n').length)
})

test('the source of a mail among other text is refused', async () => {
  expect(
    await parseClassList(`Ada ${linkOf(1)}\n\nFrom: Bob <b@x.example>\nMIME-Version: 1.0\n\nHi`),
  ).toEqual(err('broken-mail'))
})

test('the joined sources of several mails are refused', async () => {
  const source = `From: Bob <b@x.example>\nMIME-Version: 1.0\n\n${linkOf(1)}\n`
  expect(await parseClassList(source + source)).toEqual(err('broken-mail'))
})

test('a wrapped link is joined, whichever characters its name has', async () => {
  const link = linkOf(1, `&by=${'a'.repeat(60)}%20O'Brien!`)
  expect((await parse(`From: Sean\n${wrap(link)}`)).entries).toMatchObject([{ link }])
})

test('a reply that quotes the assignment has one row, and the assignment alone is still a row', async () => {
  const assignment = 'https://x.example/#exercise=n3-leads'
  const { entries, skipped } = await parse(
    `From: Ada <a@x.example>\n\n${linkOf(1)}\n\n> ${assignment}\n\nFrom: Bob <b@x.example>\n\n${assignment}`,
  )
  expect(entries.map(({ name, link }) => [name, link])).toEqual([
    ['Ada', linkOf(1)],
    ['Bob', assignment],
  ])
  expect(skipped).toEqual([{ line: 5, text: `> ${assignment}` }])
})
