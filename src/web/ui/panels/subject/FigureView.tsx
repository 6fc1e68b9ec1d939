import { START_POS } from '../../../../model/position.ts'
import type { World } from '../../../../model/frames/world.ts'
import { storyFigureTexts } from '../../../../i18n/story-figure-texts.ts'
import { useT } from '../../kit/use-t.ts'
import {
  appendRequests,
  type FigureBuilder,
  type FigureMoment,
} from '../../../../renderer/figures/build-figure.ts'
import { drawFigure, type FigureDrawing } from '../../../../renderer/figures/draw-figure.ts'
import { figureHeading, listFigureLines, type FigureRequest } from '../../../../renderer/figures/figure.ts'
import { getStoryCaptionAt, getStoryMoment } from '../../../session/machines/story-state.ts'
import { useApp, useStorySelector } from '../../../session/session-context.tsx'
import controls from '../../kit/controls.module.css'
import { formatFlightLabel } from '../../kit/flight-label.ts'
import { useEmphasis } from '../../kit/use-emphasis.ts'
import { useElementSize } from '../../kit/use-size.ts'
import { SvgMarks } from '../../kit/SvgMarks.tsx'
import { usePanelQuery } from '../use-panel-query.ts'
import styles from './StoryFigure.module.css'

interface FigureViewProps {
  readonly build: FigureBuilder
  readonly world: World
  /** Whether the figure replaces the stage, and so lists the messages that the caption mentions. */
  readonly replacesStage: boolean
}

/** Draws a figure at the playhead, as wide as its container. Screen readers get the same content as a list. */
export function FigureView({ build, world, replacesStage }: FigureViewProps) {
  const t = useT(storyFigureTexts)
  const { ref, size } = useElementSize<HTMLDivElement>()
  const messages = useHighlightedMessages()
  const figure = appendRequests(build(useFigureMoment(world), t), replacesStage ? messages : [])
  return (
    <div
      ref={ref}
      className={styles.figure}
      data-drawn="figure"
      tabIndex={0}
      role="group"
      aria-label={t('figure')}
    >
      {size.width > 0 && <FigureImage drawing={drawFigure(figure, size.width)} />}
      <div className={controls.srOnly}>
        {figure.title !== '' && <h3>{figureHeading(figure)}</h3>}
        <ul>
          {listFigureLines(figure).map((line, i) => (
            <li key={i}>{line}</li>
          ))}
        </ul>
      </div>
    </div>
  )
}

export function FigureImage({ drawing: { marks, width, height } }: { readonly drawing: FigureDrawing }) {
  return (
    <svg className={styles.image} width={width} height={height} aria-hidden>
      <SvgMarks marks={marks} />
    </svg>
  )
}

function useFigureMoment(world: World): FigureMoment {
  const response = usePanelQuery({ about: 'leases-and-watchers' })
  const lines = useStorySelector(({ context }) => context.story && getStoryMoment(context).run.lines)
  const since = useStorySelector(({ context }) => context.story && getStoryMoment(context).from?.at)
  const caption = useStorySelector(({ context }) => getStoryCaptionAt(context.story, context))
  const isAtStep = useStorySelector((state) => state.matches('here'))
  const [shown, isPresenting] = useApp(
    ({ moment, view }) => [moment?.pos ?? START_POS, view.present] as const,
  )
  return {
    world,
    // Use the step's position, because the displayed moment is that of the last change, which may be earlier.
    pos: isAtStep && caption !== null ? caption.pos : shown,
    leasesAndWatchers: typeof response === 'string' ? undefined : response?.view.leasesAndWatchers,
    script: { lines: lines ?? [], line: caption?.line ?? 0 },
    responsesSince: isPresenting ? null : (since ?? 0),
  }
}

function useHighlightedMessages(): readonly FigureRequest[] {
  const t = useT()
  const flights = useApp(({ run }) => run.flights)
  return useEmphasis()
    .targets.flatMap((one) => (one.kind === 'message' ? (flights.get(one.id) ?? []) : []))
    .map((flight) => ({
      sender: flight.from,
      command: `→ ${flight.to}`,
      output: formatFlightLabel(t, flight),
      status: '',
    }))
}
