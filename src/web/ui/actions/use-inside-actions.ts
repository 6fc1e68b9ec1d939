import { USER_CLIENT_NAME } from '../../../model/input/client-name.ts'
import { type ClientRequest, samplePair } from '../../../model/input/client-request.ts'
import type { Name } from '../../../model/name.ts'
import type { Input } from '../../../model/input/input.ts'
import type { StorageAction } from '../../../model/steps/plan.ts'
import { isKeyComplete } from '../../../model/frames/storage.ts'
import { shorten } from '../../../base/text.ts'
import { useT } from '../kit/use-t.ts'
import { selectStorage } from '../../session/inside-member.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import type { AppState } from '../../session/store/app-state.ts'
import { startRevisionLine } from '../stage/inside/revision-line.ts'
import { selectedKeyText } from '../stage/inside/inside-selection.ts'
import { playAction } from '../shared/session-actions.ts'
import { type BarAction } from './use-bar-actions.ts'
import { isObjectKey } from '../../../model/stored-objects.ts'
import { chooseContact } from '../../session/sample-write.ts'

/** The bar has no room for more of an object's name. */
const MAX_OBJECT_NAME_LENGTH = 5
/** A longer key is left out of a button on a phone. */
const MAX_SHORT_KEY_LENGTH = 6

/** Returns the action bar's actions on the opened member. Those that need its process are disabled while it has none. */
export function useInsideActions(name: Name) {
  const t = useT('actions')
  const session = useSession()
  const { status, isNew, isLearner, key, watch, hasRevisions, compacted, isCompacted, line } = useApp(
    (state) => {
      const member = state.moment?.world.members.find((one) => one.name === name)
      const { memory, db, revisions } = selectStorage(state) ?? {}
      return {
        status: member?.status,
        isNew: member?.unstarted,
        isLearner: member?.isLearner === true,
        compacted: db?.compacted ?? 0,
        isCompacted: (db?.compacted ?? 0) >= (memory?.revision ?? 0),
        key: selectTargetKey(state),
        watch: revisions?.watches.find((one) => one.client === USER_CLIENT_NAME)?.request,
        hasRevisions: (db?.rowCount ?? 0) > 0,
        line: state.view.line?.kind,
      }
    },
  )
  const isStopped = status !== 'running'
  const act = (input: Input): void => playAction(session, () => session.act(input))
  const send = (request: ClientRequest, to: Name): void =>
    act({ kind: 'client', client: USER_CLIENT_NAME, request, to: [to] })
  const write = (id: string, label: string, request: () => ClientRequest): BarAction => ({
    id,
    label,
    run: () => {
      const state = session.store.getState()
      send(request(), chooseContact(name, state.moment?.world) ?? name)
    },
  })
  const ask = (label: string, request: ClientRequest): BarAction => ({
    id: request.verb,
    label,
    isDisabled: isStopped || isLearner,
    run: () => {
      // Only the revisions close-up draws a watch.
      if (request.verb === 'watch') session.setView({ focus: 'revisions' })
      send(request, name)
    },
  })
  const watchFrom = (revision: number): ClientRequest => ({
    verb: 'watch',
    key,
    revision,
    prevKv: false,
    filters: [],
    progressNotify: false,
  })
  const plan = (id: StorageAction): BarAction => ({
    id,
    label: t(id),
    isDisabled: isStopped && id !== 'write-ten',
    run: () => void session.actOnStorage(id, name),
  })
  const drag = (id: 'read' | 'compact'): BarAction => ({
    id,
    label: t(id),
    hint: t(`${id}Hint`),
    isDisabled: isStopped || !hasRevisions || (id === 'compact' && isCompacted),
    isPressed: line === id,
    run: () => (line === id ? session.setView({ line: null }) : startRevisionLine(session, id)),
  })
  const writeTen = { ...plan('write-ten'), hint: t('writeTenHint') }
  const [read, compact] = [drag('read'), drag('compact')]
  const deleteKey = {
    ...write('delete', t('delete', { key: labelKey(key) }), () => ({ verb: 'del', key })),
    shortLabel: key.length > MAX_SHORT_KEY_LENGTH ? t('deleteShort') : undefined,
  }
  const [tornWrite, fillPage] = [plan('torn-write'), plan('fill-page')]
  const { lookUp, compactAll, defragment } = useDbActions(name, ask)
  return {
    power: {
      id: 'power',
      label: t(status === 'down' ? 'restartMember' : 'crashMember', { name }),
      run: () =>
        act({ kind: status !== 'down' ? 'crash' : isNew === true ? 'start' : 'restart', member: name }),
    },
    writeTen,
    compact,
    deleteKey,
    /** The actions that get buttons in each view. A phone has room for the first. The rest are in the menu's groups. */
    featured: {
      overview: [writeTen, read, compact],
      wal: [writeTen, tornWrite],
      revisions: [deleteKey, read, compact],
      db: [fillPage, lookUp, compactAll, defragment],
    } as const,
    keys: [
      writeTen,
      read,
      compact,
      deleteKey,
      write('txn', t('txn'), () => sampleTxn(session.recording().inputs.length)),
      watch === undefined
        ? ask(t('watch', { key: labelKey(key) }), watchFrom(0))
        : {
            id: 'watch',
            label: t('stopWatch'),
            run: () => act({ kind: 'interrupt', client: USER_CLIENT_NAME, request: watch }),
          },
      ...(compacted > 1 ? [ask(t('watchCompacted'), watchFrom(compacted - 1))] : []),
      plan('lease'),
    ],
    files: [fillPage, lookUp, compactAll, defragment, tornWrite],
  }
}

/** Returns the requests that the db close-up shows. Each opens it first. */
function useDbActions(name: Name, ask: (label: string, request: ClientRequest) => BarAction) {
  const t = useT('actions')
  const session = useSession()
  const { key, revision, isCompacted } = useApp((state) => {
    const { memory, db } = selectStorage(state) ?? {}
    const newest = memory?.revision ?? 0
    return { key: selectLookupKey(state), revision: newest, isCompacted: (db?.compacted ?? 0) >= newest }
  })
  const inCloseUp = (action: BarAction, isPointless = false): BarAction => ({
    ...action,
    isDisabled: action.isDisabled === true || isPointless,
    run: () => {
      session.lookInside(name, 'db')
      action.run()
    },
  })
  return {
    lookUp: inCloseUp(ask(t('lookUp', { key: labelKey(key) }), { verb: 'get', key, serializable: true })),
    compactAll: inCloseUp(
      ask(t('compactAll'), { verb: 'compaction', revision, physical: false }),
      isCompacted,
    ),
    defragment: inCloseUp(ask(t('defragment'), { verb: 'defragment' })),
  }
}

/** Returns the listed rows whose keys a request can name. */
function selectNameableRows(state: AppState) {
  return selectStorage(state)?.db?.rows.filter(({ key }) => isKeyComplete(key)) ?? []
}

/** Returns a key as a button names it, which for a stored object is the start of its name. */
function labelKey(key: string): string {
  return isObjectKey(key) ? shorten(key.slice(key.lastIndexOf('/') + 1), MAX_OBJECT_NAME_LENGTH) : key
}

/** Returns the selected key, or the one that the user wrote last, or else the listed one that has not changed for longest. */
function selectLookupKey(state: AppState): string {
  const rows = selectNameableRows(state)
  const oldest = rows.find((row) => row.value !== null && rows.findLast(({ key }) => key === row.key) === row)
  return selectedKeyText(state.view.selection) ?? selectWrittenKey(state) ?? oldest?.key ?? samplePair(0).key
}

/** Returns the key of the user's last put up to the displayed moment. */
function selectWrittenKey({ run, moment }: AppState): string | undefined {
  const keys = run.recording?.inputs.flatMap(({ pos, input }) =>
    input.kind === 'client' &&
    input.client === USER_CLIENT_NAME &&
    input.request.verb === 'put' &&
    pos.at <= (moment?.pos.at ?? 0)
      ? input.request.key
      : [],
  )
  return keys?.at(-1)
}

/** Returns the selected key, or else the first that exists, so that background writes do not change the choice. */
function selectTargetKey(state: AppState): string {
  const selected = selectedKeyText(state.view.selection)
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

/** Returns a transaction that puts the n-th sample and the next one with another key. */
function sampleTxn(n: number): ClientRequest {
  const [first, second] = [samplePair(n), samplePair(n + 1)]
  const pairs = [first, second.key === first.key ? samplePair(n + 2) : second]
  return { verb: 'txn', compare: [], success: pairs.map((pair) => ({ verb: 'put', ...pair })), failure: [] }
}
