import { useEffect, useEffectEvent, useMemo, useRef, useState } from 'react'

import { useT } from '../../i18n/use-t.ts'
import type { ArmedTool } from '../../session/machines/mode-events.ts'
import { armedTool, playbackOf } from '../../session/machines/modes.ts'
import { useApp, useMode, useSession, useStillWorld, useStory } from '../../session/session-context.tsx'
import { speaking } from '../../session/machines/story-machine.ts'
import { mannerOf } from '../../session/machines/story-state.ts'
import { isWhole } from '../../../model/protocol/view/signs.ts'
import type { World } from '../../../model/protocol/view/world.ts'
import { missingRules } from '../../../model/recording/missing-rules.ts'
import type { EntryAt } from '../../scene/entry-at.ts'
import type { StageSize } from '../../scene/free-space.ts'
import type { StageTarget } from '../../scene/selection.ts'
import { drawnScene, flightInput, planStage, type StillInput } from '../../scene/stage-scene.ts'
import { asLessonsShow } from '../../scene/writes.ts'
import type { Selection } from '../../session/store/app-state.ts'
import { entryKey } from '../../session/store/entry-texts.ts'
import { localPoint } from '../kit/local-point.ts'
import { useLight } from '../kit/use-light.ts'
import { HAND, useMedia } from '../kit/use-media.ts'
import { useSize } from '../kit/use-size.ts'
import { ArmedBar } from './ArmedBar.tsx'
import { targetAt } from './hit.ts'
import { ActionRow } from './late-parts.ts'
import { DiscButtons } from './DiscButtons.tsx'
import { MovingCanvas } from './MovingCanvas.tsx'
import { isDocked } from './narrow.ts'
import { sceneTexts } from './scene-words.ts'
import { isRush } from './rush.ts'
import { offerScene } from './shown-scene.ts'
import styles from './Stage.module.css'
import { StageFoot, stageTarget } from './StageFoot.tsx'
import { MessageButtons, StageTargets } from './StageTargets.tsx'
import { StageTools, toolBoxes } from './StageTools.tsx'
import { StillLayers } from './StillLayers.tsx'
import { useGlide } from './use-glide.ts'
import { useStageKeys } from './use-stage-keys.ts'

/** Width of the embed's own link at the top right corner. */
const EMBED_CORNER = 154

/** The cluster, as large as its container. `isHalf`: one of two that are to look alike, so no corner of it is taken by other things. */
export function Stage({ isHalf = false }: { readonly isHalf?: boolean }) {
  const hall = useApp(({ view }) => view.present)
  const { ref, size: own } = useSize<HTMLDivElement>()
  const size = useMemo(() => (hall ? { ...own, hall } : own), [own, hall])
  const embed = useApp(({ view }) => view.embed !== null)
  const world = useShownWorld()
  const selected = useApp(({ view }) => view.selection)
  // A selection keeps its row where it is: the picture moves for it, and must not move back.
  const [docked, dock] = useState<Selection | null>(null)
  const low = size.width > 0 && world !== null && isDocked(size.width, world.members.length)
  const apart = useMedia(HAND) && !embed
  const under = apart || low || (docked !== null && docked === selected)
  return (
    <div className={styles.frame}>
      <div ref={ref} className={styles.stage} data-testid="stage">
        {world !== null && size.width > 80 && size.height > 40 && (
          <Picture
            world={world}
            size={size}
            isHalf={isHalf}
            docked={under}
            onCrowded={() => dock(selected)}
          />
        )}
      </div>
      {!apart && <StageFoot docked={under} />}
    </div>
  )
}

/** A story does without the reader's own client until it has asked for something. */
function useShownWorld(): World | null {
  const still = useStillWorld()
  const shown = useApp(({ view }) => view.shown)
  const world = useMemo(() => (still === null ? null : asLessonsShow(still, shown)), [still, shown])
  const told = useStory(({ context }) => mannerOf(context) === 'story')
  return useMemo(
    () =>
      world === null || !told
        ? world
        : { ...world, clients: world.clients.filter(({ requests }) => requests.length > 0) },
    [world, told],
  )
}

function Picture({
  world,
  size,
  isHalf,
  docked,
  onCrowded,
}: {
  readonly world: World
  readonly size: StageSize
  readonly isHalf: boolean
  /** The selection's row stands under the picture. */
  readonly docked: boolean
  readonly onCrowded: () => void
}) {
  const t = useT()
  const session = useSession()
  const [shown, entries] = useApp(({ view, run }) => [view.shown, run.entries])
  const entryAt = useMemo<EntryAt>(
    () => (index, term, member) => entries.get(entryKey(index, term), member),
    [entries],
  )
  const [selected, hovered, motion, embed, present] = useApp(({ view }) => [
    view.selection,
    view.hover,
    view.motion,
    view.embed,
    view.present,
  ])
  const isLed = useApp(({ view }) => view.opening !== null)
  const armed = useMode(armedTool)
  const mode = useMode(playbackOf)
  const locked = embed?.lock === 'act' || embed?.lock === 'all'
  // While a story speaks, or a whole room looks on, there is the picture, and what was selected.
  const speaks = useStory(speaking)
  const whole = isWhole(shown)
  const tools = whole && !present && !speaks && !locked && (embed === null || embed.controls === 'full')
  const config = useApp(({ run }) => run.recording?.config ?? null)
  const texts = useMemo(
    () => sceneTexts(t, config === null || isHalf ? [] : missingRules(config), shown),
    [t, config, isHalf, shown],
  )
  const corner = !present && !isHalf && embed !== null && embed.controls !== 'none' ? EMBED_CORNER : 0
  const touch = useMedia('(pointer: coarse)')
  const reserved = useMemo(
    () => (tools ? toolBoxes(size, t, corner, touch) : cornerBox(size, corner)),
    [tools, size, t, corner, touch],
  )
  const planned = useMemo(() => plannedGroups(armed, world), [armed, world])
  const selection = useMemo(() => stageTarget(selected), [selected])
  const hover = useMemo(() => stageTarget(hovered) ?? memberOf(selected), [hovered, selected])
  const light = useLight()
  const rush = useApp(({ moment }) =>
    moment === null ? false : isRush(moment.events, moment.pos.at, session),
  )
  const input = useMemo<StillInput>(
    () => ({ world, size, reserved, planned, selection, hover, light, rush, texts, shown, entryAt }),
    [world, size, reserved, planned, selection, hover, light, rush, texts, shown, entryAt],
  )
  const plan = useGlide(
    useMemo(() => planStage(input), [input]),
    motion === 'reduced',
  )
  useStageKeys(world, armed, selected, locked, whole)
  const section = useRef<HTMLElement>(null)
  const drawnNow = useEffectEvent(() => {
    const element = section.current
    if (element === null) return null
    const { moment, run } = session.store.getState()
    const moving = {
      // With the timers as they are.
      world: moment?.world ?? world,
      flights: [...run.flights.values()],
      at: session.playhead(),
      electionMicros: (run.recording?.config.electionMs ?? 1000) * 1000,
      viewMs: (time: number) => session.viewMs(time),
    }
    return { marks: drawnScene({ ...input, ...moving }, plan), size, element }
  })
  useEffect(() => offerScene(() => drawnNow()), [])

  const choose = (event: React.MouseEvent<HTMLElement>): void => {
    if (event.target !== event.currentTarget || !whole) return
    const point = localPoint(event, event.currentTarget)
    const all = [...session.store.getState().run.flights.values()]
    const moving = {
      world,
      flights: all,
      at: session.playhead(),
      electionMicros: 0,
      viewMs: (time: number) => session.viewMs(time),
      selection: null,
      hover: null,
      light: null,
      texts,
    }
    session.select(targetAt(point, plan, all, flightInput(moving, plan)))
  }
  const targets = { world, plan, selection: selected, armed }
  return (
    <section
      ref={section}
      className={`${styles.layer} ${styles.ground} ${embed === null ? '' : styles.left} ${isLed ? styles.grows : ''}`}
      aria-label={t('stage.picture')}
      onClick={choose}
    >
      <StillLayers input={input} plan={plan}>
        <MovingCanvas plan={plan} selection={selection} hover={hover} light={light} texts={texts} />
      </StillLayers>
      {whole || armed !== null ? (
        <StageTargets {...targets} />
      ) : (
        !locked && <DiscButtons world={world} layout={plan.layout} />
      )}
      {whole && mode === 'paused' && <MessageButtons {...targets} input={input} />}
      {tools && <StageTools world={world} selection={selected} armed={armed} size={size} />}
      {armed !== null && !docked && embed !== null && <ArmedBar world={world} armed={armed} place="armed" />}
      {selection !== null && armed === null && !locked && !docked && (
        <ActionRow world={world} plan={plan} target={selection} texts={texts} onCrowded={onCrowded} />
      )}
    </section>
  )
}

/** An entry or a file that is looked at elsewhere links to its member here. */
function memberOf(selection: Selection | null): StageTarget | null {
  return selection?.kind === 'entry' || selection?.kind === 'file'
    ? { kind: 'member', member: selection.member }
    : null
}

/** The groups that an armed partition tool would draw; null while nobody is picked. */
function plannedGroups(armed: ArmedTool | null, world: World): StillInput['planned'] {
  if (armed?.kind !== 'partition' || armed.side.length === 0) return null
  const rest = world.members.map((member) => member.name).filter((name) => !armed.side.includes(name))
  return [rest, armed.side]
}

/** The link out of an embed; on a narrow one it is a sign. */
function cornerBox(size: StageSize, corner: number): StillInput['reserved'] {
  if (corner === 0) return []
  return size.width < 400 || size.height < 220
    ? [{ x: size.width - 50, y: 6, width: 44, height: 44 }]
    : [{ x: size.width - corner - 12, y: 10, width: corner, height: 34 }]
}
