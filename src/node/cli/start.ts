import { runCliAsProcess } from './program.ts'
import { main } from './main.ts'

/** Entry point of the `etcdscope` process. */
export function start(): Promise<void> {
  return runCliAsProcess(main)
}
