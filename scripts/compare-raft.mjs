import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

const pathOf = (file) => fileURLToPath(new URL(file, import.meta.url))
const LIBRARY = pathOf('raft-library')

/** Why etcd's raft library cannot be asked here; null when it can. */
export function whyNoLibrary() {
  const { error, status, stderr } = spawnSync('go', ['mod', 'download'], { cwd: LIBRARY, encoding: 'utf8' })
  if (error !== undefined) return 'there is no Go'
  return status === 0 ? null : `Go cannot fetch it: ${stderr.trim().split('\n').at(-1)}`
}

/** Random scripts are answered by etcd's raft library, then by ours. Gives the number of directives, and what ours said otherwise. */
export function compareRaft({ scripts, seed }) {
  const dir = mkdtempSync(join(tmpdir(), 'etcdscope-raft-'))
  try {
    run(process.execPath, [pathOf('raft-scripts.mjs'), dir, String(scripts), String(seed)])
    const asked = run('go', ['test', '-count=1', '.', '-rewrite'], {
      cwd: LIBRARY,
      env: { ...process.env, RAFT_SCRIPTS: dir },
    })
    if (asked.status !== 0) return { directives: 0, same: false, said: asked.said }
    const answered = readdirSync(dir).map((file) => readFileSync(join(dir, file), 'utf8'))
    const directives = answered.reduce((sum, text) => sum + (text.match(/^----$/gm)?.length ?? 0), 0)
    const ours = run(process.execPath, [pathOf('devtool.mjs'), 'raft-transcript', dir])
    return { directives, same: ours.status === 0, said: ours.said }
  } finally {
    rmSync(dir, { recursive: true, force: true })
  }
}

function run(command, args, options = {}) {
  const { status, stdout, stderr } = spawnSync(command, args, {
    encoding: 'utf8',
    maxBuffer: 1 << 28,
    ...options,
  })
  return { status, said: `${stdout}${stderr}` }
}
