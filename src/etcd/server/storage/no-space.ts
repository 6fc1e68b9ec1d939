/** How a process dies that cannot write a file because the disk is full: `<msg>: <error>`, as etcd logs it. */
export function noSpace(message: string, path: string): string {
  return `${message}: write ${path}: no space left on device`
}

/** How older releases die behind a defragmentation on a full disk. */
export const DB_IS_GONE = 'panic: runtime error: invalid memory address or nil pointer dereference'

export function isNoSpace(text: string): boolean {
  return text === DB_IS_GONE || text.endsWith(': no space left on device')
}
