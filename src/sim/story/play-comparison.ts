import { comparePos, type Pos } from '../../model/position.ts'
import type { ClusterConfig } from '../../model/recording/config.ts'
import type { Recording } from '../../model/recording/recording.ts'
import type { StoryEvalContext } from '../../story/eval-context.ts'
import type { SideBySideRun } from '../../story/side-by-side.ts'
import { RecordingPlayer } from '../cluster/player.ts'
import type { StoryWorkBudget } from './budget.ts'
import { findRunDifferences } from './differences.ts'
import { configFromSetLines } from './playthrough-config.ts'
import { StoryRunObserver } from './run-observer.ts'
import type { ParsedStoryLine } from './script-line.ts'

/** A story's own run so far. */
export interface OwnRun {
  readonly recording: Recording
  readonly now: StoryEvalContext
  /** The position of the previous story step. */
  readonly since: Pos
}

/** The run of a `lab beside` block: the story's actions on a different config. */
export class ComparisonRun {
  private readonly config: ClusterConfig
  private readonly keys: readonly string[]

  /** @param sets The story's `set` lines, of which those among the block's `lines` replace some. */
  constructor(
    sets: readonly ParsedStoryLine[],
    lines: readonly ParsedStoryLine[],
    private readonly options: Parameters<typeof configFromSetLines>[1] & { readonly budget: StoryWorkBudget },
  ) {
    const own = lines.filter(({ action }) => action.kind === 'set')
    this.keys = own.map(keyOf)
    const kept = sets.filter((set) => !this.keys.includes(keyOf(set)))
    this.config = configFromSetLines([...kept, ...own.filter((set) => !/=$/.test(set.text))], options)
  }

  /** Plays it up to the position of the story's own run. */
  play({ recording, now, since }: OwnRun): StoryEvalContext {
    const player = RecordingPlayer.start({ ...recording, config: this.config })
    const reader = new StoryRunObserver(player.sim, 0, true)
    let from = -1
    player.runTo(now.moment.pos, (sim) => {
      if (comparePos(sim.pos, since) <= 0) from = sim.trace.length - 1
      this.options.budget.spend(sim)
      reader.read(sim)
    })
    return { ...now, moment: reader.read(player.sim), since: from }
  }

  compare(own: OwnRun): SideBySideRun {
    const moments = [own.now.moment, this.play(own).moment] as const
    return {
      recording: { ...own.recording, config: this.config },
      keys: this.keys,
      differences: findRunDifferences(moments),
      violated: [moments[0].violations.length > 0, moments[1].violations.length > 0],
    }
  }
}

function keyOf({ text }: ParsedStoryLine): string {
  return text.replace(/^set\s+/, '').split('=')[0] ?? ''
}
