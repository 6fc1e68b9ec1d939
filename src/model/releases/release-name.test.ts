import { expect, it } from 'vitest'

import { defaultClusterConfig } from '../recording/config.ts'
import { parseClusterConfig } from '../recording/recording-parse.ts'
import { applyClusterSetting } from '../recording/settings.ts'
import { ETCD_BUGS } from './bugs.ts'
import { LOW_SEVERITY_BUGS } from './low-severity-bugs.ts'
import { allReleases, getReleaseBehavior, parseRelease } from './releases.ts'

it("a minor version resolves to its newest patch, except 3.4, which resolves to Debian's", () => {
  const named = ['3.6.8', '3.4', '3.5', '3.6', '3.7'].map((name) => parseRelease(name))
  expect(named.map((one) => one.ok && one.value)).toEqual(['3.6.8', '3.4.23', '3.5.37', '3.6.18', '3.7.5'])
  for (const none of ['3.8', '3.6.99', '3.6.08', '3.6.', '3', '4.0.0', '3.6.8 '])
    expect(parseRelease(none)).toMatchObject({
      ok: false,
      error: expect.stringContaining('3.6.0 to 3.6.18') as unknown,
    })
})

it('a minor version resolves to the same patch in a recording and in a setting', () => {
  const recorded = parseClusterConfig({ ...defaultClusterConfig(3), release: '3.6' })
  expect(recorded.ok && recorded.value.release).toBe('3.6.18')
  const typed = applyClusterSetting(defaultClusterConfig(3), 'release', '3.6')
  expect(typed.ok && typed.value).toMatchObject({ release: '3.6.18', snapshotCount: 10_000 })
})

it('every bug lists only existing releases, and only the one without a fix affects all of them', () => {
  const all = allReleases()
  for (const [name, { releases }] of Object.entries({ ...ETCD_BUGS, ...LOW_SEVERITY_BUGS })) {
    const ends = releases.split(/[ -]/)
    expect(
      ends.filter((end) => !(all as readonly string[]).includes(end)),
      name,
    ).toEqual([])
    const having = all.filter((release) => getReleaseBehavior(release).has(name as keyof typeof ETCD_BUGS))
    expect(having.length, name).toBeGreaterThan(0)
    expect(having.length === all.length, name).toBe(name === 'resurrects-truncated-entries')
  }
})
