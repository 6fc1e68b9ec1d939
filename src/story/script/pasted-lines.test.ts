import { expect, test } from 'vitest'

import { commandName } from '../../etcd/etcdctl/command-spec.ts'
import { getEtcdctl } from '../../etcd/etcdctl/etcdctl.ts'
import { StoryError } from '../page/page.ts'
import { parseStoryLine } from '../page/script-line.ts'
import { splitLabCommands } from './lab-commands.ts'
import { parseLabLine, type LabScriptAction } from './lab-script.ts'
import { parseTerminalLine, validateCommands } from './terminal-line.ts'

/** Returns a line's action or error in a script, in the console and in a story. */
function parseEverywhere(text: string): readonly (LabScriptAction | string | undefined)[] {
  const inStory = (): LabScriptAction | string | undefined => {
    try {
      const action = parseStoryLine({ text, line: 1 })?.action
      return action?.kind === 'lab' ? action.line.action : action?.kind
    } catch (error) {
      if (error instanceof StoryError) return error.message
      throw error
    }
  }
  const lines = [parseLabLine(text, 1), parseTerminalLine(text)]
  return [...lines.map((line) => (line.ok ? line.value.action : line.error)), inStory()]
}

const CLEAN = ['etcdctl put city "new york"', 'wait until leader', 'wait 1s # soon', 'cut n1 -> n2']

test.each([
  '$ ',
  '  $\u00a0',
  '% ',
  '> ',
  '❯ ',
  '~/etcd $ ',
  '/ # ',
  'bash-5.2$ ',
  'root@cp-1:~# ',
  'ana@laptop:~/my-etcd$ ',
  '(base) ana@mac etcd % ',
  '[root@cp-1 ~]# ',
  'PS C:\\Users\\Ana Lee> ',
])('the prompt "%s" is ignored', (prompt) => {
  for (const line of CLEAN) expect(parseEverywhere(prompt + line)).toEqual(parseEverywhere(line))
  expect(parseTerminalLine(`${prompt}get a`)).toMatchObject({ value: { action: { argv: [['get'], ['a']] } } })
  expect(parseTerminalLine(prompt)).toMatchObject({ value: { action: { kind: 'nothing' } } })
})

test.each(['\t', '  ', '\u00a0', '\u2009', '\u202f', '\u3000'])('%j separates words', (space) => {
  for (const line of CLEAN) {
    const pasted = space + line.replaceAll(/ (?!york)/g, space) + space
    expect(parseEverywhere(pasted)).toEqual(parseEverywhere(line))
  }
})

test.each([
  ['etcdctl put city “new york”', '“ is a curly or typographic quote: type a straight'],
  ['etcdctl put city ‘new york’', '‘ is a curly'],
  ['etcdctl put city "new york”', '” is a curly'],
  ['set logs=“a: 1; b: 1”', '“ is a curly'],
  ['etcdctl put a 1; etcdctl put b 2', '";" is not supported: write each command on its own line'],
  ['set members=3; crash n1', '";" is not supported'],
  ['etcdctl put a 1 && etcdctl get a', '"&&" is not supported'],
  ['etcdctl get a > out.txt', '">" is not supported: remove the redirection'],
  ['etcdctl get a 2>&1', '">" is not supported'],
  ['etcdctl put a < in.txt', "give input with <<< 'text'"],
  ['etcdctl member remove <ID>', 'replace a <placeholder>'],
  ['etcdctl get color -w json | jq .kvs', 'remove "| jq" and all that follows'],
  ['etcdctl put a $(date)', '"$(" is not supported'],
  ['etcdctl put a `date`', '"`" is not supported'],
  ['etcdctl member remove ${n1}', 'without braces'],
  ['partition n1 ｜ n2 n3', '"｜" is a full-width character: type "|" instead'],
  ['etcdctl watch a ＆', 'type "&" instead'],
  ['etcdctl put a 1；', 'in straight quotes'],
  ['etcdctl get a –prefix', '"–" is a typographic dash'],
  ['etcdctl put a\u200b 1', 'invisible character U+200B'],
  ['Etcdctl put a 1', 'Did you mean "etcdctl"?'],
])('%s is refused by name', (text, error) => {
  expect(parseEverywhere(text)).toEqual(
    Array.from({ length: 3 }, () => expect.stringContaining(error) as string),
  )
})

test.each(['"', "'"])('between %s, everything is text', (quote) => {
  const value = '$ “a”;\t<b> | c\u00a0＆\u3000–d # $(e) &&  f'
  const action = { argv: [['put'], ['k'], [value]] }
  const line = `etcdctl put k ${quote}${value}${quote}`
  expect(parseEverywhere(line)).toMatchObject([action, action, action])
  expect(parseStoryLine({ text: `after 1s ${line}`, line: 1 })).toMatchObject({
    action: { line: { action } },
  })
})

test('a story’s conditions and tables of logs keep their own syntax', () => {
  const parse = (text: string) => parseStoryLine({ text, line: 1 })?.action
  expect(parse('$ check\trevision\u00a0> 3')).toMatchObject({ kind: 'check' })
  expect(parse('set logs=a: 1 2; b: 1')).toEqual({ kind: 'set', assignment: 'logs=a: 1 2; b: 1' })
})

test.each([
  ['if etcdctl get lock\nthen\netcdctl put city oslo\nelse\netcdctl put pet owl\nfi', 1],
  ['put a 1\nfor i in 1 2\ndo\netcdctl put k v\ndone', 2],
  ['kubectl exec etcd-0 -- etcdctl put a 1\netcdctl del a', 1],
  ['ectdctl put a 1\netcdctl put b 2', 1],
  ['del a\n  --prefix', 2],
])('the paste %j has no known command in line %i', (text, line) => {
  expect(validateCommands(splitLabCommands(text), true)).toContain(
    `because of line ${line}: there is no verb`,
  )
})

test.each(['3.4', '3.5', '3.6', '3.7'] as const)(
  'a paste may omit etcdctl before each command of %s',
  (release) => {
    const lines = [
      ...getEtcdctl(release).commands().map(commandName),
      '$ -w json get a',
      '',
      '# note',
      'heal',
    ]
    expect(validateCommands(splitLabCommands(lines.join('\n')), true)).toBeNull()
  },
)
