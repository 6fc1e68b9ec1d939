// The features that add commands to `etcdscope`, one per line. Each exports a list of `CliCommandSpec`.
export { codeBlocks } from './code-blocks/cli.ts'
export { inspect } from './inspect/cli.ts'
