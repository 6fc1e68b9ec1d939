/** Returns the error in a failed line's stderr as one line, without the client's log that etcdctl prints before it. */
export function extractErrorMessage(stderr: string): string {
  const lines = stderr.split('\n').filter((line) => line.trim() !== '' && !line.startsWith('{"level"'))
  return lines.findLast((line) => line.startsWith('Error: '))?.slice('Error: '.length) ?? lines.join(' ')
}
