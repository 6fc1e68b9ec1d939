import { spawn } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'

/** Attaches `strace` to a process and returns the tracer. Throws if tracing is not permitted. */
export async function attachStrace(strace, pid, args) {
  const tracer = spawn(strace, [...args, '-p', String(pid)], { stdio: ['ignore', 'ignore', 'pipe'] })
  let output = ''
  await new Promise((resolve, reject) => {
    tracer.stderr.on('data', (text) => /attached/.test((output += text)) && resolve(null))
    tracer.once('error', reject).once('close', () => reject(new Error(output)))
  })
  return tracer
}

/**
 * Simulates a slow disk for an unmodified etcd server, by using strace to delay system calls on its current WAL
 * segment.
 */
export class StraceSlowDisk {
  #tracer
  #calls

  constructor(tracer, calls) {
    this.#tracer = tracer
    this.#calls = calls
  }

  /**
   * Starts delaying `calls` by `millis`: `fdatasync,fsync` by default, or `write,pwrite64` to keep the data from
   * reaching the kernel. Throws if tracing is not permitted.
   */
  static async hold(strace, pid, dataDir, millis, calls = 'fdatasync,fsync') {
    const dir = join(dataDir, 'member/wal')
    const newest = readdirSync(dir).findLast((name) => name.endsWith('.wal')) ?? ''
    const log = `${dataDir}.calls`
    const held = [`--trace=${calls}`, `--inject=${calls}:delay_enter=${millis * 1000}`, '--signal=none']
    const tracer = await attachStrace(strace, pid, ['-f', '-o', log, '-P', join(dir, newest), ...held])
    return new StraceSlowDisk(tracer, log)
  }

  /** Stops delaying, after letting a call in progress take its full time, as in the simulation. */
  async letGo() {
    const readTrace = () => readFileSync(this.#calls, 'utf8')
    const before = readTrace()
    const isHeld = before !== '' && !before.endsWith('\n')
    while (isHeld && this.#tracer.exitCode === null && !this.#tracer.killed && readTrace() === before)
      await sleep(10)
    this.#tracer.kill()
  }

  close() {
    this.#tracer.kill('SIGKILL')
  }
}
