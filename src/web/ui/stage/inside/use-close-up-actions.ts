import { shorten } from '../../../../base/text.ts'
import { isKeyComplete } from '../../../../model/frames/storage.ts'
import { USER_CLIENT_NAME } from '../../../../model/input/client-name.ts'
import type { ClientRequest } from '../../../../model/input/client-request.ts'
import { samplePair } from '../../../../model/input/example-words.ts'
import type { Input } from '../../../../model/input/input.ts'
import type { Name } from '../../../../model/name.ts'
import type { CloseUpStorageAction } from '../../../../model/steps/plan.ts'
import { isObjectKey } from '../../../../model/stored-objects.ts'
import { selectChosenKey } from '../../../session/chosen-key.ts'
import { selectStorage } from '../../../session/inside-member.ts'
import { chooseContact, nextSampleTxn, selectWrittenKey } from '../../../session/sample-requests.ts'
import { useApp, useCapabilities, useSession } from '../../../session/session-context.tsx'
import type { AppState } from '../../../session/store/app-state.ts'
import { useT } from '../../kit/use-t.ts'
import { playAction } from '../../shared/session-actions.ts'
import { useHurriedLine } from '../../shared/use-hurried-line.ts'
import type { CloseUp } from '../../../../model/view.ts'

export interface CloseUpAction {
  /** Identifies the button, so that it keeps the focus when its label changes. */
  readonly id: string
  readonly label: string
  /** The label without its key, for a narrow panel. */
  readonly shortLabel?: string
  readonly isDisabled?: boolean
  readonly isInMenu?: true
  readonly run: () => void
}

/** A button has no room for more of a key. */
const MAX_KEY_LENGTH = 7

/** Returns each close-up's actions on its member. Those that need the member's process are disabled while it has none. */
export function useCloseUpActions(name: Name): Readonly<Record<CloseUp, readonly CloseUpAction[]>> {
  const t = useT('actions')
  const session = useSession()
  const runLine = useHurriedLine()
  const { hidesHints } = useCapabilities()
  const { isStopped, isLearner, key, lookupKey, watch, revision, isCompacted, hasAlarm } = useApp((state) => {
    const member = state.moment?.world.members.find((one) => one.name === name)
    const { memory, db, revisions } = selectStorage(state) ?? {}
    return {
      isStopped: member?.status !== 'running',
      isLearner: member?.isLearner === true,
      key: selectTargetKey(state),
      lookupKey: selectLookupKey(state),
      watch: revisions?.watches.find((one) => one.client === USER_CLIENT_NAME)?.request,
      revision: memory?.revision ?? 0,
      isCompacted: (db?.compacted ?? 0) >= (memory?.revision ?? 0),
      hasAlarm: db?.quota.hasAlarm === true,
    }
  })
  const act = (input: Input): void => playAction(session, () => session.act(input))
  const send = (request: ClientRequest, to: Name): void =>
    act({ kind: 'client', client: USER_CLIENT_NAME, request, to: [to] })
  const write = (request: ClientRequest): void =>
    send(request, chooseContact(name, session.store.getState().moment?.world) ?? name)
  const ask = (label: string, request: ClientRequest): CloseUpAction => ({
    id: request.verb,
    label,
    isDisabled: isStopped || isLearner,
    run: () => send(request, name),
  })
  const plan = (id: CloseUpStorageAction): CloseUpAction => ({
    id,
    label: t(id),
    isDisabled: isStopped && id !== 'write-ten',
    run: () => void session.actOnStorage(id, name),
  })
  const command = (id: 'defragmentAll' | 'disarm', line: string): CloseUpAction => ({
    id,
    label: t(id),
    isInMenu: true,
    run: () => playAction(session, () => runLine(t(id), line)),
  })
  const watchRequest: ClientRequest = {
    verb: 'watch',
    key,
    revision: 0,
    prevKv: false,
    filters: [],
    progressNotify: false,
  }
  const compact = ask(t('compactAll'), { verb: 'compaction', revision, physical: false })
  return {
    inside: [],
    wal: [plan('write-ten'), plan('torn-write')],
    revisions: [
      {
        id: 'del',
        label: t('delete', { key: labelKey(key) }),
        shortLabel: t('deleteShort'),
        run: () => write({ verb: 'del', key }),
      },
      watch === undefined
        ? { ...ask(t('watch', { key: labelKey(key) }), watchRequest), shortLabel: t('watchShort') }
        : {
            id: 'watch',
            label: t('stopWatch'),
            run: () => act({ kind: 'interrupt', client: USER_CLIENT_NAME, request: watch }),
          },
      { ...plan('lease'), shortLabel: t('leaseShort') },
      {
        id: 'txn',
        label: t('txn'),
        shortLabel: t('txnShort'),
        run: () => write(nextSampleTxn(session.store.getState())),
      },
    ],
    db: [
      plan('fill-page'),
      {
        ...ask(t('lookUp', { key: labelKey(lookupKey) }), {
          verb: 'get',
          key: lookupKey,
          serializable: true,
        }),
        shortLabel: t('lookUpShort'),
      },
      { ...compact, isDisabled: compact.isDisabled === true || isCompacted, isInMenu: true },
      // Any member whose file is still too large would raise the alarm again. An exercise leaves that to the reader.
      ...(hasAlarm && !hidesHints
        ? [command('defragmentAll', 'etcdctl defrag --cluster'), command('disarm', 'etcdctl alarm disarm')]
        : [{ ...ask(t('defragment'), { verb: 'defragment' }), isInMenu: true } as const]),
    ],
  }
}

/** Returns the listed rows whose keys a request can name. */
function selectNameableRows(state: AppState) {
  return selectStorage(state)?.db?.rows.filter(({ key }) => isKeyComplete(key)) ?? []
}

/** Returns a key as a button names it, which for a stored object is the start of its name. */
function labelKey(key: string): string {
  return shorten(isObjectKey(key) ? key.slice(key.lastIndexOf('/') + 1) : key, MAX_KEY_LENGTH)
}

/** Returns the selected key, or the one that the user wrote last if it exists, or else the listed one that has not changed for longest. */
function selectLookupKey(state: AppState): string {
  const rows = selectNameableRows(state)
  const current = rows.filter(
    (row) => row.value !== null && rows.findLast(({ key }) => key === row.key) === row,
  )
  const written = selectWrittenKey(state, USER_CLIENT_NAME)
  const row = current.find(({ key }) => key === written) ?? current[0]
  return selectChosenKey(state) ?? row?.key ?? samplePair(0).key
}

/** Returns the selected key, or else the first that exists, so that background writes do not change the choice. */
function selectTargetKey(state: AppState): string {
  const selected = selectChosenKey(state)
  if (selected !== null) return selected
  const rows = selectNameableRows(state)
  const exists = (key: string): boolean => rows.findLast((row) => row.key === key)?.value !== null
  return (
    rows
      .map(({ key }) => key)
      .sort()
      .find(exists) ?? samplePair(0).key
  )
}
