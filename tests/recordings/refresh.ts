import { writeFileSync } from 'node:fs'

import { RECORDING_VERSION } from '../../src/model/recording/recording.ts'
import { generateGoldenRecordings } from './generate.ts'
import { GOLDEN_RECORDINGS_FILE, playAndHashRecording, readGoldenRecordings } from './play.ts'

/**
 * `node tests/recordings/refresh.ts`
 * replays the golden recordings and saves their current hashes.
 *
 * Use it only when runs are *meant* to behave differently, and raise `RECORDING_VERSION` in
 * `src/model/recording/recording.ts` first. It refuses otherwise.
 *
 * `--draw` regenerates the recordings, for a version with new kinds of inputs. `--same-runs` is for a change to the
 * hash function only: explain in the commit how you know that the runs are the same. `--unreleased` is for
 * further changes under a version that was raised after the last release.
 */
const [flag] = process.argv.slice(2)
const before = readGoldenRecordings()
const now = (flag === '--draw' ? generateGoldenRecordings() : before.map(({ recording }) => recording)).map(
  playAndHashRecording,
)
const changed = now.filter(({ hash }, i) => hash !== before[i]?.hash).length
const raised = before.every(({ recording }) => recording.version < RECORDING_VERSION)
if (changed > 0 && !raised && flag !== '--same-runs' && flag !== '--unreleased') {
  console.error(
    `${changed} recordings have a different hash, but are already at version ${RECORDING_VERSION}: ` +
      'raise RECORDING_VERSION in src/model/recording/recording.ts, or fix the regression.',
  )
  process.exitCode = 1
} else {
  writeFileSync(GOLDEN_RECORDINGS_FILE, now.map((line) => `${JSON.stringify(line)}\n`).join(''))
  console.log(`${now.length} recordings of version ${RECORDING_VERSION}, ${changed} with a changed hash.`)
}
