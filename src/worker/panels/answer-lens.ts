import { ok, refuse, type Result } from '../../base/result.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { LensQuestion, LensAnswer } from '../../model/protocol/view/lens.ts'
import type { Name } from '../../model/input/input.ts'
import type { Refusal } from '../../model/recording/refusal.ts'
import type { Pos } from '../../model/position.ts'
import type { RevisionMade } from '../views/history.ts'
import { completionView } from './completion.ts'
import { consoleView } from './console.ts'
import { dataDirView } from './data-dir.ts'
import { diskView } from './disk.ts'
import { drillView } from './drill.ts'
import { keysView } from './keys.ts'
import { lifeView } from './life.ts'
import type { RunAtMoment } from './run-at-moment.ts'
import { membersView } from './members.ts'
import { metricsView, scrapeView } from './metrics.ts'
import { pagesView } from './pages.ts'
import { powerView } from './power.ts'
import { replayView } from './replay.ts'
import { whyView } from './why.ts'
import { RevisionsMade } from './revisions-made.ts'

/**
 * Answers a lens's question about the simulation as it stands. Reads only. `past` gives the simulation at an earlier moment, good
 * until it is called again. `made`: which entries made the revisions of the whole run.
 */
export function answerLens(
  sim: Simulation,
  question: LensQuestion,
  past: (pos: Pos) => Simulation,
  made: readonly RevisionMade[] = [],
  run: RunAtMoment | null = null,
): Result<LensAnswer, Refusal> {
  switch (question.about) {
    case 'disk':
      return ofMember(sim, question.member, (member) => ({
        about: 'disk',
        disk: diskView(sim, member, question),
      }))
    case 'power':
      return ofMember(sim, question.member, (member) => ({ about: 'power', power: powerView(sim, member) }))
    case 'replay':
      return ofMember(sim, question.member, (member) => ({
        about: 'replay',
        replay: replayView(sim, member, question, past),
      }))
    case 'keys':
      return ofMember(sim, question.member, (member) => ({
        about: 'keys',
        keys: keysView(sim, member, question, new RevisionsMade(made)),
      }))
    case 'pages':
      return ofMember(sim, question.member, (member) => ({
        about: 'pages',
        pages: pagesView(member, question, new RevisionsMade(made)),
      }))
    case 'completion':
      return ok({ about: 'completion', completion: completionView(sim, question.text, question.caret) })
    case 'console':
      return run === null
        ? refuse({ why: 'no-run' })
        : ok({ about: 'console', console: consoleView(run, sim) })
    case 'life':
      return run === null
        ? refuse({ why: 'no-run' })
        : ok({ about: 'life', steps: lifeView(run, question.line, question.until) })
    case 'members':
      return ok({ about: 'members', members: membersView(sim) })
    case 'metrics':
      return run === null
        ? refuse({ why: 'no-run' })
        : ok({ about: 'metrics', metrics: metricsView(run, question.until) })
    case 'scrape':
      return run === null
        ? refuse({ why: 'no-run' })
        : ofMember(sim, question.member, ({ name }) => ({
            about: 'scrape',
            text: scrapeView(run, sim, name),
          }))
    case 'drill':
      return ok({ about: 'drill', drill: drillView(sim) })
    case 'why':
      return run === null ? refuse({ why: 'no-run' }) : ok({ about: 'why', ...whyView(run, sim, question) })
    case 'data-dir':
      if (question.member === null) return ok({ about: 'data-dir', dataDir: dataDirView(sim, sim.members) })
      return ofMember(sim, question.member, (member) => ({
        about: 'data-dir',
        dataDir: dataDirView(sim, [member]),
      }))
  }
}

function ofMember(
  sim: Simulation,
  name: Name,
  look: (member: SimMember) => LensAnswer,
): Result<LensAnswer, Refusal> {
  const member = sim.members.find((one) => one.name === name)
  return member === undefined ? refuse({ why: 'no-member', member: name }) : ok(look(member))
}
