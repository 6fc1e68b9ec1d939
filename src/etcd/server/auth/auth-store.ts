import { compareBytes, utf8 } from '../../../base/bytes.ts'
import type { AuthRole, User } from '../../../model/pb/authpb.ts'

/** Who there is, and what he may do: by the log, so every member has the same. Never changed in place. */
export interface AuthStore {
  /** Everybody has to say who he is. */
  readonly enabled: boolean
  /** Rises with every change. */
  readonly revision: number
  readonly users: ReadonlyMap<string, User>
  readonly roles: ReadonlyMap<string, AuthRole>
}

export const NO_AUTH: AuthStore = { enabled: false, revision: 1, users: new Map(), roles: new Map() }

/** The user who must be there before anybody is asked, and the role that may do everything. */
export const ROOT = 'root'

/** As the backend has them, and as Go sorts texts. */
export function inOrder(names: Iterable<string>): readonly string[] {
  return [...names].sort((a, b) => compareBytes(utf8(a), utf8(b)))
}

/** With one more, or another of that name; null: without it. */
export function changed<T>(all: ReadonlyMap<string, T>, name: string, one: T | null): ReadonlyMap<string, T> {
  const copy = new Map(all)
  if (one === null) copy.delete(name)
  else copy.set(name, one)
  return copy
}
