import { spawn } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'

/** Attaches `strace` to a process and returns the tracer. Throws if tracing is not permitted. */
export async function attach(strace, pid, args) {
  const tracer = spawn(strace, [...args, '-p', String(pid)], { stdio: ['ignore', 'ignore', 'pipe'] })
  let output = ''
  await new Promise((resolve, reject) => {
    tracer.stderr.on('data', (text) => /attached/.test((output += text)) && resolve(null))
    tracer.once('error', reject).once('close', () => reject(new Error(output)))
  })
  return tracer
}

/** The disk of a real server that takes its time: strace holds up each call that concerns its log. The server is as it was released. */
export class HeldDisk {
  #tracer
  #calls

  constructor(tracer, calls) {
    this.#tracer = tracer
    this.#calls = calls
  }

  /** `calls`: `fdatasync,fsync`, or `write,pwrite64` when nothing shall reach the kernel meanwhile. Throws when strace may not trace. */
  static async hold(strace, pid, dataDir, millis, calls = 'fdatasync,fsync') {
    const dir = join(dataDir, 'member/wal')
    const newest = readdirSync(dir).findLast((name) => name.endsWith('.wal')) ?? ''
    const log = `${dataDir}.calls`
    const held = [`--trace=${calls}`, `--inject=${calls}:delay_enter=${millis * 1000}`, '--signal=none']
    const tracer = await attach(strace, pid, ['-f', '-o', log, '-P', join(dir, newest), ...held])
    return new HeldDisk(tracer, log)
  }

  /** A call that has begun takes all of its time, as in the simulation. */
  async letGo() {
    const told = () => readFileSync(this.#calls, 'utf8')
    const before = told()
    const isHeld = before !== '' && !before.endsWith('\n')
    while (isHeld && this.#tracer.exitCode === null && !this.#tracer.killed && told() === before)
      await sleep(10)
    this.#tracer.kill()
  }

  close() {
    this.#tracer.kill('SIGKILL')
  }
}
