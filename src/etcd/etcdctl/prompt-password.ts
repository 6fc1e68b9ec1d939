import type { CommandIoRequest, CommandIoResult, CommandShell } from './program.ts'

/** Prompts for a password without echoing it. Returns '' at end of input. */
export function* promptPassword(
  shell: CommandShell,
  prompt: string,
): Generator<CommandIoRequest, string, CommandIoResult> {
  shell.out(prompt)
  const resumed = yield { kind: 'listen', stdin: true, timeout: null, noEcho: true }
  shell.out('\n')
  const typed = resumed.kind === 'heard' && resumed.event.kind === 'line' ? resumed.event.text : null
  return (typed ?? '').replace(/\n$/, '')
}
