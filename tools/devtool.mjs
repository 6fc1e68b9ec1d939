import { loadAllLanguages } from '../src/i18n/translator.ts'
import { runCliAsProcess } from '../src/node/cli/program.ts'
import { runDevtoolCli } from '../tests/support/devtool.ts'

await loadAllLanguages()
await runCliAsProcess(runDevtoolCli)
