import { MEMBER_CHANGE_ERROR_MESSAGES } from '../../../model/events/membership.ts'
import type { Refusal } from '../../../model/frames/request-cause.ts'
import type { ServerState } from '../server-state.ts'
import { RPC_ERRORS } from './errors.ts'

/** The kind of each error, so that the compiler asks for the reason of a new one. */
const KINDS: Readonly<Record<keyof typeof RPC_ERRORS, Refusal['kind'] | null>> = {
  streamsUnsorted: 'malformed',
  streamsUnfiltered: 'malformed',
  emptyKey: 'malformed',
  valueProvided: 'malformed',
  leaseProvided: 'malformed',
  invalidSortOption: 'malformed',
  invalidMemberUrls: 'malformed',
  leaseTtlTooLarge: 'malformed',
  roleEmpty: 'malformed',
  permissionNotGiven: 'malformed',
  passwordTooLong: 'malformed',
  keyNotFound: 'key-missing',
  tooManyOps: 'too-many-ops',
  duplicateKey: 'duplicate-key',
  compacted: 'compacted',
  futureRevision: 'future-revision',
  noSpace: 'no-space',
  diskFull: 'disk-full',
  leaseNotFound: 'lease-missing',
  leaseExists: 'name-taken',
  userExists: 'name-taken',
  roleExists: 'name-taken',
  requestTooLarge: 'too-large',
  tooManyRequests: 'overloaded',
  notLeader: 'not-leader',
  badTransferee: 'bad-transferee',
  corrupt: 'corrupt',
  noLeader: 'no-leader',
  leaderChanged: 'leader-changed',
  notPrimary: 'not-primary',
  proposalDropped: null,
  stopped: 'stopping',
  timeout: null,
  timeoutLeaderFailed: null,
  timeoutConnectionLost: null,
  learner: 'learner',
  noRootUser: 'needs-root',
  noRootRole: 'needs-root',
  badManagement: 'needs-root',
  userNotFound: 'auth-missing',
  roleNotFound: 'auth-missing',
  roleNotGranted: 'auth-missing',
  permissionNotGranted: 'auth-missing',
  userEmpty: 'anonymous',
  permissionDenied: 'denied',
  authNotEnabled: 'auth-off',
  authFailed: 'bad-password',
  noPasswordUser: 'bad-password',
  badToken: 'bad-token',
  oldAuthRevision: 'bad-token',
}

/** A gRPC code or another prefix may be put before an error, but its last part stays. */
const lastPart = (error: string): string => error.split(/: | = /).at(-1) ?? error

const KIND_BY_TEXT = new Map<string, Refusal['kind'] | null>([
  ...Object.values(MEMBER_CHANGE_ERROR_MESSAGES).map((text) => [lastPart(text), 'member-change'] as const),
  ...Object.entries(RPC_ERRORS).map(
    ([key, text]) => [lastPart(text), KINDS[key as keyof typeof KINDS]] as const,
  ),
])

/** Returns why a member answers with an error. Call it at that moment, since it reads the member's values. */
export function describeRefusal(
  { kv, backend, options, committed, applied }: ServerState,
  error: string,
): Refusal | null {
  const kind = KIND_BY_TEXT.get(lastPart(error)) ?? null
  switch (kind) {
    case null:
      return null
    case 'compacted':
      return { kind, revision: kv.compactRev }
    case 'future-revision':
      return { kind, revision: kv.rev }
    case 'no-space':
      return { kind, bytes: backend.size.total, limit: options.quotaBytes }
    case 'too-many-ops':
      return { kind, limit: options.config.maxTxnOps }
    case 'too-large':
      return { kind, limit: options.config.maxRequestBytes }
    case 'overloaded':
      return { kind, unapplied: committed - applied }
    default:
      return { kind }
  }
}
