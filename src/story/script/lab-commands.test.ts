import { expect, test } from 'vitest'

import { playLabScript } from '../../../tests/support/play.ts'
import { playStoryOrThrow } from '../../../tests/support/play-story.ts'
import { defaultClusterConfig } from '../../model/recording/config.ts'
import { splitLabCommands } from './lab-commands.ts'
import { parseLabLine, parseLabScript } from './lab-script.ts'
import { parseLabScriptHeader } from './script-header.ts'

test.each([
  ["a 'b\n\nc'\nd", ["a 'b\n\nc'", 'd']],
  ['a "b\\"\nc"\nd', ['a "b\\"\nc"', 'd']],
  ['a \\\r\n b\r\nc', ['a \\\n b', 'c']],
  ['a \\\\\nb', ['a \\\\', 'b']],
  ["a # it's \\\nb", ["a # it's \\", 'b']],
  ["root@cp-1:~# a 'b\nc'", ["root@cp-1:~# a 'b\nc'"]],
  ["a <<EOF # x\nit's\n  EOF\nb", ["a <<EOF # x\nit's\n  EOF", 'b']],
  ["a '<<EOF' <<<EOF\nb", ["a '<<EOF' <<<EOF", 'b']],
])('splits %j', (text, commands) => {
  expect(splitLabCommands(text)).toMatchObject(commands.map((one) => ({ text: one, isOpen: false })))
})

test.each(["a 'b\nc", 'a "b', 'a \\', 'a <<EOF', 'a <<EOF\nb'])('%j is one open command', (text) => {
  expect(splitLabCommands(text)).toEqual([{ text, lineNumber: 1, isOpen: true }])
})

test.each([
  ['etcdctl put k a\\\nb', 'ab'],
  ['etcdctl put k "a\\\nb"', 'ab'],
  ["etcdctl put k 'a\\\nb'", 'a\\\nb'],
  ['etcdctl put k "a\n # b"', 'a\n # b'],
  ['etcdctl put k <<EOF\n\\$rev is $rev; "a\\b"\nEOF', '$rev is 1; "a\\b"\n'],
  ["etcdctl put k << 'EOF'\n$rev $(a)\nEOF", '$rev $(a)\n'],
  ['etcdctl put k <<-EOF\n\ta\n\tEOF', 'a\n'],
  ['$ etcdctl put k "a\n> b"', 'a\nb'],
  ['% etcdctl put k "a\ndquote> > b"', 'a\n> b'],
  ['$ etcdctl put k \\\n> a', 'a'],
  ['$ etcdctl put k <<EOF\n> a\n>\n> > b\n> EOF', 'a\n\n> b\n'],
  ['etcdctl put k "a\n> b"', 'a\n> b'],
  ['cat <<EOF | sudo etcdctl put k\na\nEOF', 'a\n'],
  ['export ETCDCTL_API=3\nsudo -E ETCDCTL_API=3 /usr/local/bin/etcdctl put k a', 'a'],
])('%j stores %j', (command, value) => {
  const { out } = playLabScript(`wait until leader\n${command}\netcdctl get k --print-value-only`, 1, 1)
  expect(out.slice(1)).toEqual(['OK\n', `${value}\n`])
})

test.each([
  ['export ETCDCTL_ENDPOINTS=n2', 'like this: ETCDCTL_ENDPOINTS=… etcdctl …'],
  ['export ETCDCTL_API=2', 'only the v3 API exists'],
  ['sudo reboot', 'usage: sudo etcdctl'],
  ['cat file | etcdctl put k', 'usage: cat <<EOF'],
  ['etcdctl put k <<EOF\n$(date)\nEOF', '"$(" is not supported in a here-document'],
  ['etcdctl put k <<A <<B\nA', 'at most one here-document'],
  ['etcdctl put k <<', 'usage: <<EOF'],
  ['etcdctl put k v\ncrash n1', 'expected one command'],
])('rejects %j', (text, error) => {
  expect(parseLabLine(text, 1)).toEqual({ ok: false, error: expect.stringContaining(error) as unknown })
})

test('an error names the first line of its command', () => {
  expect(parseLabScript("etcdctl put a 'x\ny'\netcdctl put b 'z\nwait 1s")).toEqual({
    ok: false,
    error: "line 3: a ' is not closed",
  })
})

test.each(['', '---\nversion: 4\n---\n'])(
  'a story with the front matter %j continues its commands',
  (front) => {
    const story = playStoryOrThrow(`${front}# Title

\`\`\`lab
wait until leader
export ETCDCTL_API=3
etcdctl put city \\
  rome
etcdctl txn <<EOF
mod("city") > "0"

put city oslo

put city lima

EOF
etcdctl get city
check "get city" says "oslo"
$ etcdctl put pet <<EOF
> owl
> EOF
\`\`\`

The transaction succeeded.
`)
    expect(story.steps).toHaveLength(1)
  },
)

test('settings may follow an export', () => {
  const header = parseLabScriptHeader('export ETCDCTL_API=3\nset members=5\nheal', defaultClusterConfig(3))
  expect(header).toMatchObject({ value: { config: { initialCluster: { length: 5 } }, lines: 2 } })
})
