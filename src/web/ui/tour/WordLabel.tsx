import { Star } from 'lucide-react'

import { toBinaryString, encodeUtf8 } from '../../../base/bytes.ts'
import { termAtIndex, type World } from '../../../model/frames/world.ts'
import { useT } from '../kit/use-t.ts'
import { truncateText } from '../../../renderer/graphics/text-width.ts'
import { selectInsideMember } from '../../session/inside-member.ts'
import { useApp, useSession, useIsInTour, useReaderWord } from '../../session/session-context.tsx'
import type { ReaderWord } from '../../session/tour.ts'
import styles from './WordLabel.module.css'

/** The room for the word in pixels, with which the label stays in its box on the stage (`useReservedBoxes`). */
const MAX_WORD_WIDTH = 70

/**
 * Counts the disks that hold the word that the reader wrote in the tour. After the tour, it opens the revisions close-up.
 * Renders nothing without a word.
 */
export function WordLabel({ className = '' }: { readonly className?: string | undefined }) {
  const t = useT('tour')
  const word = useReaderWord()
  const session = useSession()
  const isInTour = useIsInTour()
  const disks = useApp(({ moment }) =>
    word === null || moment === null ? 0 : listHolders(moment.world, word).length,
  )
  if (word === null) return null
  const shown = truncateText(word.key, MAX_WORD_WIDTH, 14)
  const content = (
    <>
      <Star size={14} fill="currentColor" aria-hidden />
      <span key={disks}>{t('onDisks', { word: shown, n: disks })}</span>
    </>
  )
  const props = { className: `${styles.label} ${className}`, 'data-word': '' }
  if (isInTour) return <p {...props}>{content}</p>
  return (
    <button
      {...props}
      type="button"
      title={t('showRevisions')}
      onClick={() => {
        session.lookInside(selectInsideMember(session.store.getState()), 'revisions')
        session.select({ kind: 'key', key: toBinaryString(encodeUtf8(word.key)) })
      }}
    >
      {content}
    </button>
  )
}

/** Lists the members, running or not, that have the word's entry in their WAL, or a snapshot that includes it. */
function listHolders({ members }: World, { index, term }: ReaderWord): World['members'] {
  return members.filter(
    (member) => member.durable >= index && (index < member.firstIndex || termAtIndex(member, index) === term),
  )
}
