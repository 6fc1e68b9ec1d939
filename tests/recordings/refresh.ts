import { writeFileSync } from 'node:fs'

import { RECORDING_VERSION } from '../../src/model/recording/recording.ts'
import { drawn } from './draw.ts'
import { FILE, played, recorded } from './play.ts'

/**
 * `npx tsx tests/recordings/refresh.ts`: plays the recordings and writes down the hashes that they have now.
 *
 * Allowed when a run is *meant* to take another course, and then only with a new version of recordings: raise
 * `RECORDING_VERSION` in `src/model/recording/recording.ts` first. Without that it refuses.
 *
 * `--draw` draws the recordings themselves anew, for a version with new kinds of Inputs. `--same-runs` is for a change of the
 * hash function alone: say in the commit how you know that the runs are the same.
 */
const [flag] = process.argv.slice(2)
const before = recorded()
const now = (flag === '--draw' ? drawn() : before.map(({ recording }) => recording)).map(played)
const changed = now.filter(({ hash }, i) => hash !== before[i]?.hash).length
const raised = before.every(({ recording }) => recording.version < RECORDING_VERSION)
if (changed > 0 && !raised && flag !== '--same-runs') {
  console.error(
    `${changed} recordings play otherwise than they did, and are of version ${RECORDING_VERSION} already: ` +
      'raise RECORDING_VERSION in src/model/recording/recording.ts, or mend the change.',
  )
  process.exitCode = 1
} else {
  writeFileSync(FILE, now.map((line) => `${JSON.stringify(line)}\n`).join(''))
  console.log(`${now.length} recordings of version ${RECORDING_VERSION}, ${changed} with another hash.`)
}
