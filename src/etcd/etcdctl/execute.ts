/**
 * Simulates the command that `etcdctl lock` executes, and returns its output.
 * DIFF(etcd): no other programs exist here. `echo` and `sh -c 'echo …'` print their arguments; any other command prints
 * the environment variables it would get.
 */
export function simulateLockExecCommand(
  command: readonly string[],
  variables: ReadonlyMap<string, string>,
): string {
  const [program, option, script = ''] = command
  if (program === 'echo') return `${command.slice(1).join(' ')}\n`
  const words =
    program === 'sh' && option === '-c' ? /^\s*echo\s+([^|;&><`()]*)$/.exec(script)?.[1] : undefined
  if (words !== undefined) {
    const output = words
      .replace(/["']/g, '')
      .trim()
      .replace(/\$\{?(\w+)\}?/g, (_, name: string) => variables.get(name) ?? '')
    return `${output}\n`
  }
  return [...variables].map(([name, value]) => `${name}=${value}\n`).join('')
}
