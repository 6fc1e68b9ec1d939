import { Star } from 'lucide-react'

import { toBinaryString } from '../../../base/binary-string.ts'
import { encodeUtf8 } from '../../../base/bytes.ts'
import { termAtIndex } from '../../../model/explain/term-at-index.ts'
import type { World } from '../../../model/protocol/view/world.ts'
import { useT } from '../../i18n/use-t.ts'
import { truncateText } from '../../renderer/text-width.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import type { ReaderWord } from '../../session/store/app-state.ts'
import { selectWord } from '../../session/tour.ts'
import { useWorkerQuery } from '../kit/use-worker-query.ts'
import styles from './WordLabel.module.css'

const REFRESH_MS = 500
/** The room for the word in pixels, with which the label stays in its box on the stage (`useReservedBoxes`). */
const MAX_WORD_WIDTH = 70

/** Counts the disks that hold the word that the reader wrote in the tour. Renders nothing without one. */
export function WordLabel({ className = '' }: { readonly className?: string | undefined }) {
  const t = useT('tour')
  const word = useApp(selectWord)
  const disks = useApp(({ moment }) =>
    word === null || moment === null ? 0 : countDisks(moment.world, word),
  )
  const isDeleted = useIsDeleted(word)
  if (word === null) return null
  const shown = truncateText(word.key, MAX_WORD_WIDTH, 14)
  return (
    <p className={`${styles.label} ${className}`} data-word="">
      <Star size={14} fill="currentColor" aria-hidden />
      <span key={disks}>
        {isDeleted ? t('deleted', { word: shown }) : t('onDisks', { word: shown, n: disks })}
      </span>
    </p>
  )
}

/** Counts the members, running or not, that have the word's entry in their WAL, or a snapshot that includes it. */
function countDisks({ members }: World, { index, term }: ReaderWord): number {
  return members.filter(
    (member) => member.durable >= index && (index < member.firstIndex || termAtIndex(member, index) === term),
  ).length
}

/** Returns whether the leader has applied the word and no longer has it. */
function useIsDeleted(word: ReaderWord | null): boolean {
  const session = useSession()
  const member = useApp(({ moment, view }) => {
    const { members = [], cluster } = moment?.world ?? {}
    const contact = members.find(({ name }) => name === cluster?.contactMember)
    // Nothing is deleted during the tour.
    return word !== null && !view.isInTour && contact !== undefined && contact.applied >= word.index
      ? contact.name
      : null
  })
  const key = toBinaryString(encodeUtf8(word?.key ?? ''))
  const { data } = useWorkerQuery(
    member === null ? null : ({ about: 'keys', member, prefix: key, read: 0, key } as const),
    async (query) => {
      const response = await session.queryPanel(query)
      return response.ok ? response.value.view.keys.space : null
    },
    {
      refresh: { key: () => session.store.getState().moment?.world.cluster.revision, throttleMs: REFRESH_MS },
    },
  )
  return data !== null && data.selected?.read == null
}
