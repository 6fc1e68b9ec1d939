import { runCliAsProcess } from '../src/node/cli/program.ts'
import { runDevtoolCli } from '../tests/support/devtool.ts'

await runCliAsProcess(runDevtoolCli)
