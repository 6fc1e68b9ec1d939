import { spawn as spawnProcess } from 'node:child_process'

const running = new Map()

/**
 * Node's `spawn`, but it also tracks the process so that `killChildProcesses` can kill it.
 * @type {typeof spawnProcess}
 */
export const spawnTracked = /** @type {any} */ (
  (command, args, options) => {
    const child = spawnProcess(command, args, options)
    // A detached child leads a process group, which a negative ID addresses.
    if (child.pid !== undefined) running.set(child, options?.detached === true ? -child.pid : child.pid)
    child.once('close', () => running.delete(child))
    return child
  }
)

/** Kills every process that is still running, such as the servers of a test that timed out. */
export function killChildProcesses() {
  for (const pid of running.values()) {
    try {
      process.kill(pid, 'SIGKILL')
    } catch {
      // The process has already exited.
    }
  }
}
