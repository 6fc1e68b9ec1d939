import { expect, test } from 'vitest'

import { SHELL_TEST_CASES } from '../../tests/shell-scripts.ts'
import { isIncompleteShellCommand, parseShellScript } from './parse.ts'
import { ShellLimitError, Shell, ShellState } from './shell.ts'
import { UnsupportedShellError } from './syntax.ts'

function run(script: string): { out: string; lacks: string[] } {
  const result = { out: '', lacks: [] as string[] }
  const shell = new Shell(new ShellState(), {
    program: () => null,
    spawn: (one) => void Array.from(one),
    reportUnsupported: (what) => result.lacks.push(what),
  })
  Array.from(
    shell.run(parseShellScript(script), {
      stdin: null,
      out: (text) => (result.out += text),
      err: () => undefined,
    }),
  )
  return result
}

test.each(SHELL_TEST_CASES)('matches bash’s output: %s', (script, out) => {
  expect(run(script)).toEqual({ out, lacks: [] })
})

test('an unsupported program or flag is reported, and its input is passed through', () => {
  expect(run('echo a | jq . | base64 -d; echo b | grep -P b; docker ps')).toEqual({
    out: 'a\nb\n',
    lacks: ['jq', 'grep -P', 'docker'],
  })
})

test('a long-running command streams through its filters, printing each line once', () => {
  const through = (filters: string): string[] => {
    const result: string[] = []
    const shell = new Shell(new ShellState(), {
      program: ([name], _, { out }) =>
        name !== 'watch'
          ? null
          : (function* () {
              for (const line of ['a\n', 'b\n', 'a\n']) yield (out(line), 'open' as const)
              return 0
            })(),
      spawn: () => undefined,
      reportUnsupported: () => undefined,
    })
    Array.from(
      shell.run(parseShellScript(`watch | ${filters}`), {
        stdin: null,
        out: (text) => result.push(text),
        err: () => undefined,
      }),
    )
    return result.filter(Boolean)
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
])('%s is rejected as unsupported', (script) => {
  expect(() => run(script)).toThrow(UnsupportedShellError)
})

test('an endless loop is aborted', () => {
  expect(() => run('while true; do true; done')).toThrow(ShellLimitError)
})

test.each(['a \\', 'a "b', "a 'b", 'a |', 'a &&', 'a $(b', 'a <<EOF\nb', 'for i in 1; do a'])(
  '%s continues on the next line',
  (text) => {
    expect(isIncompleteShellCommand(text)).toBe(true)
  },
)
