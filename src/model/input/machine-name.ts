import { isClientName } from './client-name.ts'
import type { Name } from '../name.ts'

const MACHINE_NAME = /^[A-Za-z][\w.-]{0,31}$/

export function isMachineName(name: Name): boolean {
  return MACHINE_NAME.test(name) && !isClientName(name)
}

/**
 * Returns a unique machine name for a new member. etcd allows duplicate member names, but machines must be distinct, so
 * a second `n1` runs on `n1-2`.
 */
export function uniqueMachineName(wanted: Name, isTaken: (name: Name) => boolean): Name {
  if (isMachineName(wanted) && !isTaken(wanted)) return wanted
  const stem = MACHINE_NAME.test(wanted) ? wanted.slice(0, 28) : 'member'
  for (let nth = 2; ; nth++) if (!isTaken(`${stem}-${nth}`)) return `${stem}-${nth}`
}
