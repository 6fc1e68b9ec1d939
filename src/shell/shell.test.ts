import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'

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

const SCRIPTS = [
  `for i in 1 2; do echo $i; done 2>&1 | wc -l; for i in 1; do echo $i; done >/dev/null`,
  `printf '[%s]' a"b c"'d e' f\\ g "" '' "\\$x \\" \\n" # no word`,
  `A="x  y"; E=; printf '[%s]' $A "$A" p$A"q" $E "$E" \${A}z \${NONE:-other way} $ a#b`,
  `A=1 B=2; export C=$A$B D="$(echo 3  4)"; echo "$C $D" \`echo 5\` $((16*1024-A+2))`,
  `echo one \\\n  two | \n cut -d' ' -f2`,
  `false && echo no || echo yes; true || echo no && echo yes; false; echo $?`,
  `for i in {1..3} $(seq 4 5); do\n echo -n $i\ndone; while true; do echo once; break; done`,
  `A=1; cat <<EOF | grep -c .\n$A\n\n"x"\nEOF\ncat <<'END'\n$A\nEND\ncat <<< "$A"`,
  `echo '{"a":12,"revision":34}' | egrep -o '"revision":[0-9]*' | egrep -o '[0-9].*'`,
  `printf 'a+b\\nAB\\nc|d\\n' | grep -i 'a+\\|^ab'; echo x | grep y || echo none; echo a.b | grep -Fv a.`,
  `echo a,b,c,d | cut -d, -f1,3-; echo 'x  y z' | awk '{print $2}'; seq 5 | head -3 | tail -n 2 | wc -l`,
  `A=$(false) || echo failed; A=$(true) && echo fine; false; B=1 && echo set; [ "" ] || echo empty`,
  `echo a | grep -c b || echo none; cat <<EOF\n{"a":"x\\"y\\$"}\nEOF`,
  `echo -n föö | base64; echo Zm9v | base64 -d; echo -e 'a\\tb' >/dev/null 2>&1`,
]

test.skipIf(process.platform !== 'linux').each(SCRIPTS)('as bash: %s', (script) => {
  expect(run(script)).toEqual({
    out: spawnSync('bash', ['--norc', '-c', script], { encoding: 'utf8' }).stdout,
    lacks: [],
  })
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
