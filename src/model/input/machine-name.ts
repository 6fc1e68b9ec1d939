import { isClientName } from './client-name.ts'
import type { Name } from '../name.ts'

const MACHINE_NAME = /^[A-Za-z][\w.-]{0,31}$/

export function isMachineName(name: Name): boolean {
  return MACHINE_NAME.test(name) && !isClientName(name)
}

/**
 * What the machine of a new member is called. etcd takes any name, also one that another member has; machines need one of their own: the
 * second `n1` runs on `n1-2`.
 */
export function machineName(wanted: Name, isTaken: (name: Name) => boolean): Name {
  if (isMachineName(wanted) && !isTaken(wanted)) return wanted
  const stem = MACHINE_NAME.test(wanted) ? wanted.slice(0, 28) : 'member'
  for (let nth = 2; ; nth++) if (!isTaken(`${stem}-${nth}`)) return `${stem}-${nth}`
}
