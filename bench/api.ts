/** The calls of `window.etcdscope`. */
import { buildScript, RUN_INPUT } from './support/inputs.ts'
import { openUrl, timeScript, waitForIdleBrowser, withPage } from './support/pages.ts'
import type { Trial } from './support/trial.ts'

export function run(trial: Trial): Promise<void> {
  const { browser, site, seed, scale } = trial
  const calls = {
    '`load({ script })`': `etcdscope.load({ script: ${JSON.stringify(buildScript(seed, scale))} })`,
    '`act`': `etcdscope.act('etcdctl put city oslo')`,
    '`undo`': 'etcdscope.undo()',
    '`state`, `drawn` and `link`': '[etcdscope.state(), etcdscope.drawn(), etcdscope.link()]',
    '`step(-1)`': 'etcdscope.step(-1)',
    '`seek` to a time': `etcdscope.seek('${27 * scale}s')`,
    '`seek` to an election': `etcdscope.seek('previous election')`,
    '`load({ recording })` and `seek`': `etcdscope.load({ recording: etcdscope.recording() }).then(() => etcdscope.seek('${60 * scale}s'))`,
  }
  return withPage(trial, async (page) => {
    const measure = trial.group('API', RUN_INPUT)
    await openUrl(page, `${site}#tour=0`)
    for (const [feature, script] of Object.entries(calls)) {
      await waitForIdleBrowser(browser)
      await measure(feature, () => timeScript(page, script))
    }
  })
}
