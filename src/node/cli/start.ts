/** Entry point of the `etcdscope` process. */
import { main } from './main.ts'
import { runCliAsProcess } from './program.ts'

await runCliAsProcess(main)
