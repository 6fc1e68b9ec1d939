import { expect, test } from 'vitest'

import { SHELL_SCRIPTS } from '../../../tests/support/shell-scripts.ts'
import { isUnfinished, parse } from './parse.ts'
import { Endless, Shell, ShellState } from './shell.ts'
import { NotHere } from './syntax.ts'

function run(script: string): { out: string; lacks: string[] } {
  const said = { out: '', lacks: [] as string[] }
  const shell = new Shell(new ShellState(), {
    program: () => null,
    spawn: (one) => void Array.from(one),
    lacks: (what) => said.lacks.push(what),
  })
  Array.from(
    shell.run(parse(script), { stdin: null, out: (text) => (said.out += text), err: () => undefined }),
  )
  return said
}

test.each(SHELL_SCRIPTS)('prints what bash prints: %s', (script, out) => {
  expect(run(script)).toEqual({ out, lacks: [] })
})

test('a program or a flag that is not here is named, and what it was to read is shown', () => {
  expect(run('echo a | jq . | base64 -d; echo b | grep -P b; docker ps')).toEqual({
    out: 'a\nb\n',
    lacks: ['jq', 'grep -P', 'docker'],
  })
})

test('a command that stays open goes through its filters as it prints, each line once', () => {
  const through = (filters: string): string[] => {
    const said: string[] = []
    const shell = new Shell(new ShellState(), {
      program: ([name], _, { out }) =>
        name !== 'watch'
          ? null
          : (function* () {
              for (const line of ['a\n', 'b\n', 'a\n']) yield (out(line), 'open' as const)
              return 0
            })(),
      spawn: () => undefined,
      lacks: () => undefined,
    })
    Array.from(
      shell.run(parse(`watch | ${filters}`), {
        stdin: null,
        out: (text) => said.push(text),
        err: () => undefined,
      }),
    )
    return said.filter(Boolean)
  }
  expect(['grep a', 'head -1', 'grep -c a'].map(through)).toEqual([['a\n', 'a\n'], ['a\n'], ['2\n']])
})

test.each([
  'if true; then echo; fi',
  '(echo a)',
  'echo ${A%%x}',
  'echo a )',
  'echo >',
  'echo {01..03}',
  'echo k{1..3}',
  'echo {a,b}',
  'echo {3..1}',
  'echo $$',
  'echo $RANDOM',
  'V=$(echo a | jq .a)',
  'echo a | jq .a > f',
  'V=$(echo a | grep -e a -e b)',
  "V=$(echo a | awk -F'[:,]' '{print $1}')",
])('%s is refused, not guessed at', (script) => {
  expect(() => run(script)).toThrow(NotHere)
})

test('a loop without an end is ended', () => {
  expect(() => run('while true; do true; done')).toThrow(Endless)
})

test.each(['a \\', 'a "b', "a 'b", 'a |', 'a &&', 'a $(b', 'a <<EOF\nb', 'for i in 1; do a'])(
  '%s goes on in the next line',
  (text) => {
    expect(isUnfinished(text)).toBe(true)
  },
)
