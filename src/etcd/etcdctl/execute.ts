/**
 * DIFF(etcd): there is no other program here. `echo`, and one in a shell that names variables, prints its words; of any other command
 * what it would find is printed.
 */
export function execute(command: readonly string[], variables: ReadonlyMap<string, string>): string {
  const [program, option, script = ''] = command
  if (program === 'echo') return `${command.slice(1).join(' ')}\n`
  const words =
    program === 'sh' && option === '-c' ? /^\s*echo\s+([^|;&><`()]*)$/.exec(script)?.[1] : undefined
  if (words !== undefined) {
    const said = words
      .replace(/["']/g, '')
      .trim()
      .replace(/\$\{?(\w+)\}?/g, (_, name: string) => variables.get(name) ?? '')
    return `${said}\n`
  }
  return [...variables].map(([name, value]) => `${name}=${value}\n`).join('')
}
