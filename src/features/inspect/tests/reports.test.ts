import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { main } from '../../../node/cli/main.ts'

/** Files from operators' reports. The expectations are what real servers did with them. */
const FIXTURES_DIR = new URL('../../../../tests/fixtures/inspect-reports/', import.meta.url)

async function runInspect(
  file: string,
  ...flags: string[]
): Promise<{ readonly text: string; readonly exit: number }> {
  let text = ''
  const append = (more: string): string => (text += more)
  const exit = await main(['inspect', ...flags, fileURLToPath(new URL(file, FIXTURES_DIR))], {
    out: append,
    err: append,
  })
  return { text, exit }
}

test('a-backup-cut-short: it is reported as truncated, with no advice to skip the hash check', async () => {
  const { text, exit } = await runInspect('a-backup-cut-short.db')
  expect([exit, /is truncated/.test(text), /skip-hash|copied from a data dir/.test(text)]).toEqual([
    1,
    true,
    false,
  ])
})

test('voters-that-the-db-calls-learners: the mismatch is reported, along with the fatal error on 3.6', async () => {
  const { text } = await runInspect('voters-that-the-db-calls-learners.tar.gz')
  expect(text).toContain('a3 and a2 are voters, but are still listed as learners there')
  expect(text).toMatch(/3\.6 .*\n.*too many learner members in cluster/)
})

test('torn-wal-record: 3.5.5 and 3.5.6 exit with the real error, and the advice is a newer patch', async () => {
  const { error } = JSON.parse(readFileSync(new URL('torn-wal-record.txt', FIXTURES_DIR), 'utf8')) as {
    error: string
  }
  const inspectOn = (release: string) => runInspect('torn-wal-record.tar.gz', '--release', release)
  const affected = [await inspectOn('3.5.5'), await inspectOn('3.5.6')]
  for (const { text } of affected) expect(text).toContain(error)
  for (const { text } of [...affected, await runInspect('torn-wal-record.tar.gz')]) {
    expect(text).toMatch(/3\.5\.5 and 3\.5\.6 do not start.*3\.5\.7 or newer repairs/)
    expect(text).toMatch(/cp -a .*\n.*Start a fixed patch release.*#15068/)
    expect(text).not.toMatch(/member remove|snapshot restore|--plan/)
  }
  for (const release of ['3.5.4', '3.5.7'])
    expect((await inspectOn(release)).text).toContain('3.5 and 3.6 start on this disk')
})

test.each(['torn-wal-record.txt', '../server-logs/incidents/c_slow_disk/m1.log.gz'])(
  'the log %s gets one line that points to find',
  async (file) => {
    const { text, exit } = await runInspect(file)
    expect(text).toMatch(/^etcdscope: .*find --file FILE`\n$/)
    expect(exit).toBe(1)
  },
)
