import { ChevronDown, ChevronUp } from 'lucide-react'
import { useState, type ComponentType, type ReactNode } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import { coverOf } from '../../../session/machines/story-machine.ts'
import { saidAt } from '../../../session/machines/story-state.ts'
import { useApp, useStillWorld, useStory } from '../../../session/session-context.tsx'
import type { LensId } from '../../../session/store/lenses.ts'
import { viewBeside } from '../../../session/store/shown-beside.ts'
import type { ShownBeside } from '../../../../model/story/shown.ts'
import { Clients, LastAnswers } from './Clients.tsx'
import { Disks, Files } from './Disk.tsx'
import { Keys, Leases, Life } from './Keys.tsx'
import { Ends, Logs } from './Logs.tsx'
import { MemberRow } from './MemberRow.tsx'
import { Members, Releases } from './Members.tsx'
import { Messages } from './Messages.tsx'
import { Pages } from './Pages.tsx'
import type { FigureProps } from './parts.tsx'
import { Index, Numbers, Rows } from './Rows.tsx'
import styles from './Subject.module.css'
import { subjectTexts } from './subject-texts.ts'
import { Terminal } from './Terminal.tsx'
import { Tree } from './Tree.tsx'

interface Figure {
  readonly Draws: ComponentType<FigureProps>
  /** It looks into one member, and the reader may choose another. */
  readonly isInside?: true
  /** It shows what clients have heard, so that need not stand under it. */
  readonly hasAnswers?: true
}

/** By the words of `show`. What has no figure here is shown by its lens. */
export const FIGURES: Readonly<Record<string, Figure>> = {
  log: { Draws: Logs },
  ends: { Draws: Ends },
  keys: { Draws: Keys },
  rows: { Draws: Rows, isInside: true },
  index: { Draws: Index, isInside: true },
  numbers: { Draws: Numbers, isInside: true },
  life: { Draws: Life, isInside: true },
  pages: { Draws: Pages, isInside: true },
  tree: { Draws: Tree, isInside: true },
  leases: { Draws: Leases },
  disk: { Draws: Files, isInside: true },
  disks: { Draws: Disks },
  members: { Draws: Members },
  releases: { Draws: Releases },
  clients: { Draws: Clients, hasAnswers: true },
  'only clients': { Draws: Clients, hasAnswers: true },
  console: { Draws: Terminal, hasAnswers: true },
}

export interface SubjectProps {
  readonly shown: ShownBeside
  readonly lenses: Readonly<Record<LensId, ComponentType>>
  /** Where there is room for one of the two only: the picture, which the row of members unfolds. */
  readonly children?: ReactNode
}

/** What a story speaks of, to be read and not to be worked with: one figure, and under it what clients have just heard. */
export function Subject({ shown, lenses, children }: SubjectProps) {
  const t = useT(subjectTexts)
  const world = useStillWorld()
  const said = useStory(({ context }) => saidAt(context.story, context))
  const isReady = useStory(({ context }) => context.said !== null)
  const isCovered = useStory(coverOf) === 'picture'
  const [isWell, isHall] = useApp(({ status, view }) => [status.kind === 'ready', view.present])
  // What the reader chose holds until the story goes on.
  const [own, setOwn] = useState<{ at: typeof said; member?: string; unfolded?: boolean }>({ at: null })
  const chosen = own.at === said ? own : { at: said }
  if (world === null || !isReady || (children !== undefined && (isCovered || !isWell))) return children
  const { members } = world
  const member =
    members.find(({ name }) => name === (chosen.member ?? shown.of[0])) ??
    members.find(({ status }) => status !== 'down') ??
    members[0]
  const figure = FIGURES[shown.what]
  const Lens = lenses[viewBeside(shown).lens]
  // Two runs side by side are in the picture.
  const isUnfolded = children !== undefined && (chosen.unfolded ?? said?.beside != null)
  const isInside = figure?.isInside === true && !isUnfolded && !isHall
  const Fold = isUnfolded ? ChevronUp : ChevronDown
  return (
    <div className={styles.subject} data-subject={shown.what}>
      {(children !== undefined || isInside) && (
        <MemberRow
          world={world}
          inside={isInside ? (member?.name ?? null) : null}
          choose={(name) => setOwn({ ...chosen, member: name })}
        >
          {children !== undefined && (
            <button
              type="button"
              className={styles.fold}
              aria-expanded={isUnfolded}
              aria-label={t(isUnfolded ? 'hidePicture' : 'showPicture')}
              onClick={() => setOwn({ ...chosen, unfolded: !isUnfolded })}
            >
              {members.length < 6 && t('picture')} <Fold size={18} aria-hidden />
            </button>
          )}
        </MemberRow>
      )}
      {isUnfolded ? (
        children
      ) : figure === undefined ? (
        <div className={styles.lens}>
          <Lens />
        </div>
      ) : (
        <div className={styles.figure} tabIndex={0} role="group" aria-label={t('figure')}>
          {member !== undefined && <figure.Draws world={world} member={member} of={shown.of} />}
          {children !== undefined && <Messages />}
          {figure.hasAnswers !== true && (children !== undefined || shown.what !== 'log') && !isHall && (
            <LastAnswers world={world} />
          )}
        </div>
      )}
    </div>
  )
}
