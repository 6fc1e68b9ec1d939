import * as fc from 'fast-check'
import { expect, test } from 'vitest'

import { defined } from '../../../base/assert.ts'
import { withHashParams } from '../../../base/hash-params.ts'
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

/** Returns each entry's labels, with `: no link` for a student without one. `LINK` is a new link each time, and `SAME` always one. */
async function listLabels(text: string): Promise<readonly string[]> {
  let seed = 0
  const { entries } = await parse(
    text.replaceAll(/LINK|SAME/g, (word) => linkOf(word === 'SAME' ? 0 : ++seed)),
  )
  return entries.map(({ labels, link }) => labels.join(' / ') + (link === '' ? ': no link' : ''))
}

/** The lines above the students, and the text for one student. */
const FORMS: Readonly<
  Record<string, readonly [top: string, format: (name: string, link: string, i: number) => string]>
> = {
  'a plain list': ['', (name, link) => `${name} ${link}`],
  'names after the links': ['', (name, link) => `${link} ${name}`],
  'a title and empty rows': ['Homework 3\n\n', (name, link) => `  ${name}\u00a0 ${link} \n`],
  'a title with a date': ['Raft, due 2027-01-05 10:00\n', (name, link) => `${name} ${link}`],
  'a dash and a period': ['', (name, link) => `${name} - ${link}.`],
  'wrapped and quoted lines': [
    '',
    (name, link) => `> ${name} ${wrap(link).replaceAll('\n', '\n> ')}\nThanks`,
  ],
  'quoted cells without a header': ['', (name, link) => `"${name}","${link}"`],
  'Markdown links': ['', (name, link) => `- [${name}](${link})`],
  'links that are their own label': ['', (name, link) => `${name}: [${link}](${link})`],
  'a Markdown table': ['| Name | Link |\n|---|---|\n', (name, link) => `| ${name} | ${link} |`],
  'Chinese punctuation': ['', (name, link) => `${name}：（${link}）。`],
  'no space around the link': ['', (name, link) => `${name}${link}`],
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
  'a cell with several lines': [
    'Student ID,Student Name,Comment\n',
    (name, link, i) => `s${i},${name},"Hello,\nsee ""${link}"" please"`,
  ],
  'a table whose title has a time': [
    'Exported 2027-01-05 10:32\nName,Link\n',
    (name, link) => `${name},${link}`,
  ],
  'mail with redirects': [
    '',
    (name, link) => `${name} https://safe.example/?url=${encodeURIComponent(link)}&data=05`,
  ],
  'spaces for plus signs': ['', (name, link) => `${name} ${link.replace('+', ' ')}`],
}

test.each(Object.entries(FORMS))('a class is read from %s', async (_, [top, format]) => {
  const text = top + CLASS.map(({ name, link }, i) => format(name, link, i)).join('\n')
  expect((await parse(text)).entries).toMatchObject(CLASS.map(({ name, link }) => ({ labels: [name], link })))
})

test.each([
  ['Ada LINK Bo LINK', ['Ada', 'Bo']],
  ['LINK Ada LINK Bo', ['Ada', 'Bo']],
  ['Ada,LINK,Bo,LINK', ['Ada', 'Bo']],
  ['Ada LINK,LINK', ['Ada', 'Ada']],
  ['Ada L. LINK', ['Ada L.']],
  ['Jo (TA) (LINK)', ['Jo (TA)']],
  ["Ala' LINK\nAla',LINK", ["Ala'", "Ala'"]],
  ['"Lovelace, Ada",LINK', ['Lovelace, Ada']],
  ['2027001\tLINK', ['2027001']],
  ['hw-solved LINK\nAnna Link LINK', ['hw-solved', 'Anna Link']],
  ['[10:32] Ada: see LINK, thanks!', ['[10:32] Ada: see thanks!']],
  ['张三LINK谢谢', ['张三 谢谢']],
  ['From: Ada <a@x.example>\nAda\nLINK', ['']],
  ['Hi, my name is Ada\nHere, LINK\nBye, all', ['Here']],
  ['Teacher: post your link, with your name\nAda: LINK, thanks\nBo: still working', ['Ada thanks']],
  ['Ada file:///C:/作业/index.html#exercise=a\nBo x.example/raft/#exercise=b', ['Ada', 'Bo']],
  ['Ada LINK\nhttps://x.example/sheet#gid=0 #general', ['Ada']],
  ['Ada SAME\n> Ada SAME\nSAME', ['Ada']],
  ['Ada SAME\nBo SAME', ['Ada / Bo']],
])('the rest of its line labels a link: %j', async (text, labels) => {
  expect(await listLabels(text)).toEqual(labels)
})

test.each([
  [
    'Name,Link\nAda,\nZoe,no submission\nBob,LINK\nCy',
    ['Ada: no link', 'Zoe: no link', 'Bob', 'Cy: no link'],
  ],
  ['Name,Link\nAda,\nBo,', ['Ada: no link', 'Bo: no link']],
  ['Last name,First name,Link\nLovelace,Ada,LINK', ['Lovelace Ada']],
  ['Course name,Raft\nLink,Name\nLINK,Ada', ['Ada']],
  [
    'Name,Link,Note\nAl,,my name is Al\nAda,LINK,\nBo,,forgot my name\nCy,LINK,',
    ['Al: no link', 'Ada', 'Bo: no link', 'Cy'],
  ],
  ['Name,Link,Note\nAda,LINK\nBo Nameth,sick\nCy,LINK', ['Ada', 'Bo Nameth: no link', 'Cy']],
  ['Name,Link with your name\nAda,LINK\nBo,sick', ['Ada', 'Bo: no link']],
  ['Name,Link\n\nAda,LINK\n\nBo,\n\nName,Link\nCy,LINK', ['Ada', 'Bo: no link', 'Cy']],
  ['Name,Link\nAda,LINK\nName,Link\nCy,LINK', ['Ada', 'Cy']],
  ['Name,Link\nAda,LINK\nID;Link;Name\n7;LINK;Cy', ['Ada', 'Cy']],
  [
    'Name,Link,Note\nZed,,\nAl,none,I could not enter my name\nAda,LINK,easy',
    ['Zed: no link', 'Al: no link', 'Ada'],
  ],
  ['Name,Link,Note\nAl,lost it, my name too, sorry\nAda,LINK,easy', ['Al: no link', 'Ada']],
  ['Name,Link,Note\nAda,LINK,ok\nBo Li,lost it, my name was rejected, sorry', ['Ada', 'Bo Li: no link']],
  ['Name,Link,Note\nAda,LINK,ok\n\nBo,none,forgot my name\nCy,LINK,easy', ['Ada', 'Bo: no link', 'Cy']],
  ['Name\tLink\tNote\nAda\tLINK\tok\n\nBo', ['Ada', 'Bo: no link']],
  ['Name\tLink\tNote\nAda\tLINK\tok\n\nBo\nCy\tLINK', ['Ada', 'Bo: no link', 'Cy']],
  ['Name,Link\nAda,LINK\n\nBo\n\nCy: hi\nCy: LINK', ['Ada', 'Bo: no link', 'Cy']],
  ['Name,Link\nAda,LINK\n\nName,Link\nBo,', ['Ada', 'Bo: no link']],
  ['Name,Link\nAda,LINK\n\nLink,Name\nLINK,Bo', ['Ada', 'Bo']],
  ['Name, Link\nAda, see LINK\nBo, LINK\nCy,', ['Ada', 'Bo', 'Cy: no link']],
  ['Name,ID,Link\n,7,LINK', ['7']],
  ['Name,Link,Note\nAda,LINK,"oops\nBob,LINK,ok\nCy,LINK,ok', ['Ada', 'Bob', 'Cy']],
  ['Name,Link,Note\nAda,LINK,"oops\nBob,,"ok"\nCy,LINK,ok"', ['Ada', 'Bob: no link', 'Cy']],
  ['Name,Link,Note\nAda,LINK,"oops\nBob,LINK,ok"\nCy,,', ['Ada', 'Bob', 'Cy: no link']],
  ['Name,Link,Note\nAda,LINK,"Hi,\nFrom: Tom"\nCy,,', ['Ada', 'Cy: no link']],
  ['"Your name\n(in full)",Link\nAda,LINK\nCy,', ['Ada', 'Cy: no link']],
  ['Name,Link\nAda,SAME\nBo,SAME', ['Ada / Bo']],
])('the name columns label a link, and a student without one has an entry: %j', async (text, labels) => {
  expect(await listLabels(text)).toEqual(labels)
})

const SOURCES = [
  ['Time,Name,Link\n1/5/2027 10:00,Ada,LINK\n1/5/2027 10:01,Al,', 'Ada', 'Al: no link'],
  ['Link;Group;Name\nLINK;B;Bob', 'Bob'],
  ['[10:31] Cy: hi\n[10:32] Cy: done, see LINK', '[10:32] Cy: done, see'],
  ['From: Di <d@x.example>\nHi,\nLINK', ''],
]

test('spreadsheets, a chat and mail can be joined in any order', () =>
  fc.assert(
    fc.property(fc.shuffledSubarray(SOURCES), async (sources) => {
      expect(await listLabels(sources.map(([text]) => text).join('\n\n'))).toEqual(
        sources.flatMap(([, ...labels]) => labels),
      )
    }),
  ))

test('any name stays inside its link, in which no chat or spreadsheet finds punctuation to act on', () =>
  fc.assert(
    fc.property(
      fc.string({ unit: fc.constantFrom(...'a 李\'"()[]<>.,;:!?*_~@=&#+/-'.split('')), minLength: 1 }),
      async (by) => {
        const link = withHashParams(linkOf(1, '&by='), { by })
        expect(link).toMatch(/&by=[a-zA-Z\d%]+&/)
        expect((await parse(`Name,Link\nAda,(${link}).`)).entries).toMatchObject([{ link }])
      },
    ),
  ))

test.each(["Ala'%20Haddad", 'Li,%20Bo!', 'Ada Lovelace', '张三'])(
  'the name %s, as an earlier release or a browser wrote it, does not end its link',
  async (by) => {
    const link = linkOf(1, `&by=${by}`)
    expect((await parse(`Ada ${link}.`)).entries).toMatchObject([{ labels: ['Ada'], link }])
  },
)

test('links are identical whatever their site and their escaping, also across files', async () => {
  const link = linkOf(1)
  const [site, hash = ''] = link.split('#')
  const list = await parseClassList(
    link,
    `#${hash}`,
    link.replaceAll('&', '&amp;'),
    `${site}#${encodeURIComponent(hash)}`,
  )
  expect(list).toMatchObject({ value: { entries: [{ link }] } })
})

test.each([`${linkOf(1)}%5F`, '#exercise=a&expect=n3,2,15,solved', linkOf(1).replaceAll('&', '&amp;')])(
  'a link is found whole: %#',
  async (link) => {
    for (const text of [`Ada (${link}).`, `"${link}","Ada"`, `${link},Ada`])
      expect((await parse(text)).entries).toMatchObject([{ labels: ['Ada'], link }])
  },
)

test('every other line is reported', async () => {
  expect(await parse(`Week 3\nName,Link\nCy,\nAda,${linkOf(1)}\n\nBo was sick\n${linkOf(2)}`)).toMatchObject({
    entries: [{ line: 3 }, { line: 4 }, { line: 7 }],
    skipped: [
      { line: 1, text: 'Week 3' },
      { line: 2, text: 'Name,Link' },
      { line: 6, text: 'Bo was sick' },
    ],
  })
})

test('a link of a million characters is found', async () => {
  const link = `https://x.example/#story=${'aB-_'.repeat(250_000)}`
  expect((await parse(`Ada ${link}`)).entries[0]?.link).toHaveLength(link.length)
})

test('a parameter of many megabytes does not overflow the stack', async () => {
  expect((await parse(`#v=1&a=${'a'.repeat(16_000_000)}`)).entries).toHaveLength(1)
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
  expect(entries).toMatchObject(CLASS.map(({ link }) => ({ link })))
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
