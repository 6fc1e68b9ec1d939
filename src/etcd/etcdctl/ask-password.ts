import type { Effect, Resumed, CommandShell } from './program.ts'

/** As at a terminal that does not show what is typed. '' at the end of the input. */
export function* askPassword(shell: CommandShell, prompt: string): Generator<Effect, string, Resumed> {
  shell.out(prompt)
  const resumed = yield { kind: 'listen', stdin: true, patience: null, unseen: true }
  shell.out('\n')
  const typed = resumed.kind === 'heard' && resumed.heard.kind === 'line' ? resumed.heard.text : null
  return (typed ?? '').replace(/\n$/, '')
}
