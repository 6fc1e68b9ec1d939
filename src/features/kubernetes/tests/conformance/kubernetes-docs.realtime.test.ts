import { expect as expectSoon, type Page } from '@playwright/test'
import { once } from 'node:events'
import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, test, vi } from 'vitest'

import { spawnTracked } from '../../../../../tests/conformance/child-processes.mjs'
import { chromiumBinary } from '../../../../../tests/conformance/chromium.ts'
import { installBinaryOrSkip } from '../../../../../tests/conformance/install.ts'
import {
  KUBERNETES_VERSION,
  kubernetesBinaries,
  systemBinary,
} from '../../../../../tests/conformance/programs.ts'
import { scratchDir } from '../../../../../tests/conformance/scratch.ts'

const ROOT = fileURLToPath(new URL('../../../../..', import.meta.url))
const PAGE = readFileSync(`${ROOT}/docs/kubernetes.md`, 'utf8')
/** A `bash` block is typed into a shell and a `lab` block into `serve`. A `text` block after one is how its output ends. */
const BLOCKS = Array.from(
  PAGE.matchAll(/^```(bash|lab)\n([^]*?)^```$(?:[^`]*^```text\n([^]*?)^```$)?/gm),
  ([, language, code = '', expected = '']) => ({ language, code, expected }),
)
const TIMEOUT_MILLIS = 10 * 60_000
/** The two ways in which a read times out. The page shows one, and mentions the other. */
const TIMEOUT_ERROR = /^Error from server \(Timeout\).*/m.exec(PAGE)?.[0] ?? ''
const STREAM_ERROR = /^Unable to connect to the server: stream error: .*INTERNAL_ERROR.*/m
const BLOCK_END = 'END OF BLOCK'
const FAILED = 'COMMAND FAILED'

test('the page installs the pinned Kubernetes, and each output on it follows a command', () => {
  expect(PAGE).toContain(`kubernetes-server=${KUBERNETES_VERSION} kubernetes-client=${KUBERNETES_VERSION}`)
  expect(BLOCKS.filter(({ expected }) => expected !== '')).toHaveLength(PAGE.split('```text').length - 1)
})

test('the steps of docs/kubernetes.md work as written', async (context) => {
  for (const name of ['bash', 'openssl'] as const) await installBinaryOrSkip(context, systemBinary(name))
  await installBinaryOrSkip(context, kubernetesBinaries)
  const browser = await installBinaryOrSkip(
    context,
    chromiumBinary((launched) => context.onTestFinished(() => launched.close())),
  )
  const scratch = scratchDir(context)
  const [first, ...steps] = BLOCKS
  const serve = new Shell(['-c', first?.code ?? ''], {})
  context.onTestFinished(() => serve.kill())
  const shell = new Shell([], { TMPDIR: scratch })
  context.onTestFinished(() => shell.kill())
  const url = /Watch it: +(\S+)/.exec(await serve.type('', 'To break it'))?.[1] ?? ''
  await shell.type(`trap 'echo ${FAILED}' ERR\n`, '')

  for (const { language, code, expected } of steps) {
    if (language === 'lab') {
      for (const line of code.split(/(?<=\n)/)) await serve.type(line, line)
      continue
    }
    const output = await shell.type(`{\n${code}} < /dev/null; echo ${BLOCK_END}\n`, BLOCK_END)
    expect(output.includes(FAILED), `${code}${output}`).toBe(expected.startsWith('Error'))
    const ending = maskPods(expected).trim()
    const actual = maskPods(output.replaceAll(FAILED, '').replace(STREAM_ERROR, TIMEOUT_ERROR)).trim()
    expect(actual.slice(actual.length - ending.length), `${code}${output}`).toBe(ending)
    if (code.startsWith('kubectl apply')) await expectObjects(await browser.newPage(), url, output)
    // The page says that only the API server survives the outage.
    if (code.includes('custom-columns')) {
      const running = await shell.type(`jobs -r; echo ${BLOCK_END}\n`, BLOCK_END)
      expect(running.match(/kube-[\w-]+/g)).toEqual(['kube-apiserver'])
    }
  }
  expect(readdirSync(scratch)).toEqual([])
})

/** Checks that the live page shows the Deployment, its ReplicaSet, and the Pods that kubectl listed. */
async function expectObjects(page: Page, url: string, listing: string): Promise<void> {
  page.setDefaultTimeout(TIMEOUT_MILLIS)
  await page.goto(url)
  await page.getByText('Live', { exact: true }).waitFor()
  await page.getByRole('tab', { name: 'Revisions' }).click()
  // The stage is a canvas while it plays, and SVG when it is paused.
  await page.getByRole('button', { name: 'Pause', exact: true }).click()
  const pods = listing.match(/(?<=^web-\w+-)\w+/gm) ?? []
  for (const text of ['Deployment', 'ReplicaSet', ...pods])
    await expectSoon(page.getByRole('main')).toContainText(text, { timeout: TIMEOUT_MILLIS })
  await page.close()
}

function maskPods(text: string): string {
  return text.replace(/^web-\w+-\w+( .* )\w+$/gm, 'POD$1AGE')
}

/** Bash in the checkout, in its own process group. */
class Shell {
  private readonly child
  private output = ''

  constructor(args: readonly string[], env: NodeJS.ProcessEnv) {
    this.child = spawnTracked('bash', ['-c', 'exec bash "$@" 2>&1', 'bash', ...args], {
      cwd: ROOT,
      env: { ...process.env, ...env },
      detached: true,
      stdio: ['pipe', 'pipe', 'ignore'],
    })
    this.child.stdout.setEncoding('utf8').on('data', (text: string) => (this.output += text))
  }

  /** Types `input`, waits until `marker` is printed, and returns the output before it. */
  async type(input: string, marker: string): Promise<string> {
    this.output = ''
    this.child.stdin.write(input)
    const hasEnded = (): boolean => this.output.includes(marker) || this.child.exitCode !== null
    await vi.waitUntil(hasEnded, { timeout: TIMEOUT_MILLIS }).catch(() => null)
    expect(this.output, input).toContain(marker)
    return this.output.slice(0, this.output.indexOf(marker))
  }

  async kill(): Promise<void> {
    if (this.child.pid === undefined || this.child.exitCode !== null) return
    process.kill(-this.child.pid, 'SIGKILL')
    await once(this.child, 'close')
  }
}
