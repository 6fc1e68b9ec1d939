/** A class of 30, whose submissions come from a form, a chat and mail. All names are made up. */
import { getSubmissionLink } from '../../../../tests/support/released.ts'
import { withHashParams } from '../../../base/hash-params.ts'

const SITE = 'https://etcdscope.example/'
const SOLVED = SITE + getSubmissionLink('a3395b0f', 'n3-leads')

/** Returns the link of a student who has solved the exercise. A name goes before the recording, as the page writes it. */
function solved(name: string): string {
  return withHashParams(SOLVED.replace('&t=', '&by=&t='), { by: name })
}

/** Returns the link of a student who has stopped before the goal. */
function unsolved(name: string): string {
  return (
    SITE +
    withHashParams(getSubmissionLink('a3395b0f', 'rejected-vote-unsolved').replace('&t=', '&by=&t='), {
      by: name,
    })
  )
}

/** Returns a link of an earlier release, which has no name. Each number gives another link. */
const nameless = (n: number): string => withHashParams(SOLVED, { t: `${n}s` })

const wrap = (text: string): string => text.replaceAll(/.{72}(?=.)/g, '$&\n')
const quote = (text: string): string => text.replaceAll(/^/gm, '> ')

const FORM = `Timestamp,What is your name?,Paste your submission link,Comments
2027/01/08 10:01,Ada Lovelace,"${solved('Ada Lovelace')}",
2027/01/08 10:02,"Núñez, José","${solved('Jose Nunez')}","Hello,
my name is José"
2027/01/08 10:03,王 小明,"${solved('王小明')}",补交
2027/01/08 10:04,Ala' Haddad,"${solved("Ala' Haddad")}",
2027/01/08 10:05,Anna Link,"${nameless(1)}",
2027/01/08 10:06,Bo Li,"${unsolved('Bo Li')}",
2027/01/08 10:07,Cy Young,,I was sick
2027/01/08 10:08,Di Wu,"${solved('Eve Adams')}",
2027/01/08 10:09,Fay Ito,"${solved('Fay Ito').slice(0, -40)}",
2027/01/08 10:10,Gus Roy,"${solved('Gus Roy')}",
2027/01/08 10:11,Gus Roy,"${solved('Gus Roy')}",sent it twice
2027/01/08 10:12,=Hal,"${solved('=Hal')}",
`

const CHAT = `[10:31] Ivy: here is mine ${solved('Ivy Chen')}, thanks!
[10:32] jo99: (${solved('Jo (TA)')}).
[10:33] 李雷：做完了${solved('李雷')}谢谢老师
[10:34] Kim: ${solved('Kim Jr.')}
[10:35] Lou: > ${solved('Kim Jr.')}
wow, how did you do it?
[10:36] Max: ${unsolved('Max *_*')}
[10:37] Ned: for us both ${solved('Ned')} and ${solved('Oda!')}
[10:38] Pam: ${solved('Pam').replace(/&r=.*/, '')}
hw-solved ${nameless(2)}
[Quin](${nameless(3)})
`

function mail(from: string, body: string, headers = 'Content-Type: text/plain; charset=utf-8'): string {
  return `From: ${from} <s@school.example>\nMIME-Version: 1.0\n${headers}\n\n${body}\n`
}

const MAIL = [
  mail('Rae', `Hi,\n\n${wrap(solved('Rae'))}\nThanks`),
  mail('Sam', `I could not do it.\n\nOn Friday, Rae wrote:\n${quote(wrap(solved('Rae')))}`),
  mail('Tia', `${unsolved('Tia')}\n\nRae wrote:\n${quote(quote(solved('Rae')))}`),
  mail('Tom', `---------- Forwarded message ---------\nFrom: Uma <u@school.example>\n\n<${solved('Uma')}>`),
  mail(
    'Tom',
    `--b\nContent-Type: message/rfc822\nContent-Disposition: attachment; filename=vic.eml\n\n${mail('Vic', solved('Vic'))}--b--`,
    'Content-Type: multipart/mixed; boundary=b',
  ),
  mail(
    'Wen',
    wrap(Buffer.from(`老师好：${solved('文静')}`).toString('base64')),
    'Content-Transfer-Encoding: base64',
  ),
  mail(
    'Xan',
    wrap(solved("Xan O'Neil")).replaceAll('=', '=3D').replaceAll('\n', '=\n'),
    'Content-Transfer-Encoding: quoted-printable',
  ),
  mail(
    'Yao',
    `<p>See <a href="${solved('Yao').replaceAll('&', '&amp;')}">my run</a></p>`,
    'Content-Type: text/html',
  ),
  mail('Zed', `https://safe.example/?url=${encodeURIComponent(solved('[Zed]'))}&data=05`),
  mail('Abe', solved('Abe').slice(0, -100)),
  mail('Bea', nameless(4)),
]
  .map((message) => `From s@school.example Fri Jan  8 10:32:00 2027\n${message}\n`)
  .join('')

export const CLASS_FILES = { 'form.csv': FORM, 'chat.txt': CHAT, 'mail.mbox': MAIL }

/** The name, the status and the reasons for review of each row. */
export const CLASS_ROWS: readonly (readonly [who: string, status: string, ...review: string[]])[] = [
  ['Ada Lovelace', 'solved'],
  ['Jose Nunez', 'solved'],
  ['王小明', 'solved'],
  ["Ala' Haddad", 'solved'],
  ['Anna Link', 'solved'],
  ['Bo Li', 'unsolved'],
  ['Cy Young', 'missing'],
  ['Eve Adams', 'review', 'two-names'],
  ['Fay Ito', 'review', 'cut-off'],
  ['Gus Roy', 'solved'],
  ['=Hal', 'solved'],
  ['Ivy Chen', 'solved'],
  ['Jo (TA)', 'solved'],
  ['李雷', 'solved'],
  ['Kim Jr.', 'review', 'two-labels'],
  ['Max *_*', 'unsolved'],
  ['Ned', 'solved'],
  ['Oda!', 'solved'],
  ['Pam', 'review', 'cut-off'],
  ['hw-solved', 'solved'],
  ['Quin', 'solved'],
  ['Rae', 'solved'],
  ['Tia', 'unsolved'],
  ['Uma', 'solved'],
  ['Vic', 'solved'],
  ['文静', 'solved'],
  ["Xan O'Neil", 'solved'],
  ['Yao', 'solved'],
  ['[Zed]', 'solved'],
  ['Abe', 'review', 'cut-off'],
  ['', 'solved'],
]
