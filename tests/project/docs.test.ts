/** Runs the example commands of the documentation. Its text is checked in `tests/conventions`. */
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { main } from '../../src/node/cli/main.ts'
import { labWordToLiteral, tokenizeLabLine } from '../../src/story/script/lab-words.ts'
import { runDevtoolCli } from '../support/devtool.ts'
import { DOCUMENTS, read, ROOT } from '../support/repository.ts'

describe('every example command runs successfully:', () => {
  const here = process.cwd()
  const dir = mkdtempSync(join(tmpdir(), 'etcdscope-docs-'))
  beforeAll(() => {
    for (const folder of ['src', 'tests']) symlinkSync(join(ROOT, folder), join(dir, folder), 'junction')
    for (const text of DOCUMENTS.flatMap((file) => blocks(file, 'lab')))
      writeFileSync(join(dir, /^# ([\w-]+\.lab)\n/.exec(text)?.[1] ?? 'unnamed.lab'), text)
    process.chdir(dir)
  })
  afterAll(() => {
    process.chdir(here)
    rmSync(dir, { recursive: true })
  })

  const commands = DOCUMENTS.flatMap((file) => blocks(file, 'sh').flatMap((text) => text.trim().split('\n')))
  test.each([...new Set(commands)])('%s', async (command) => {
    const [, tool, line = ''] =
      /^(?:node bin\/etcdscope\.js|npm run -s (devtool) --) (.+)$/.exec(command) ?? []
    const words = tokenizeLabLine(line)
    const argv = words.ok
      ? words.value.map((token) =>
          token.kind === 'word' ? (labWordToLiteral(token.word) ?? '') : token.text,
        )
      : []
    let [out, err] = ['', '']
    const run = tool === 'devtool' ? runDevtoolCli : main
    const exit = await run(argv, { out: (text) => void (out += text), err: (text) => void (err += text) })
    expect({ exit, err: exit === 0 ? '' : err }).toEqual({ exit: 0, err: '' })
    expect(out).not.toBe('')
    // `run` prints this for a lab script line that failed.
    expect(out).not.toMatch(/\(exit \d+\)/)
  })
})

/** Returns the contents of a file's fenced code blocks in the given language. */
function blocks(file: string, language: string): readonly string[] {
  return [...read(file).matchAll(/^```(\w*)\n([^]*?)^```$/gm)].flatMap(([, of, text = '']) =>
    of === language ? [text] : [],
  )
}
