import { setTimeout as sleep } from 'node:timers/promises'

import type { CommandResult, ControlPlane } from './control-plane.ts'

/** A terminal on a control plane. Its commands go into the transcript, while those of `plane` do not. */
export interface Terminal {
  readonly plane: ControlPlane
  /** Runs a shell command, and resolves to its output. */
  readonly type: (command: string) => Promise<string>
  /** Runs a lab-script line, such as `crash leader`, on the etcd cluster. */
  readonly inject: (line: string) => Promise<unknown>
  readonly restartApiServer: (...flags: string[]) => Promise<unknown>
}

/** Runs one entry of the transcript, and returns its result. */
export type Transcriber = (text: string, run: () => Promise<CommandResult>) => Promise<CommandResult>

/** Prepares the etcd cluster for the scenarios. */
export const FIRST_LEADER_LINE = 'transfer n1'
/** The pause after each command, in which its effects settle. */
const PAUSE_MILLIS = 1000

export function openTerminal(
  plane: ControlPlane,
  inject: (line: string) => Promise<unknown>,
  transcribe: Transcriber,
): Terminal {
  const enter: Transcriber = async (text, run) => {
    const result = await transcribe(text, run)
    await sleep(PAUSE_MILLIS)
    return result
  }
  const silently = (action: Promise<unknown>): Promise<CommandResult> =>
    action.then(() => ({ output: '', exit: 0 }))
  return {
    plane,
    type: async (command) => (await enter(command, () => plane.run(command))).output.trim(),
    // The next command follows at once, so that it meets the failure.
    inject: (line) => transcribe(line, () => silently(inject(line))),
    restartApiServer: (...flags) =>
      enter(['restart kube-apiserver', ...flags].join(' '), () => silently(plane.restartApiServer(flags))),
  }
}

const COMPACTION_SECONDS = 15
/** The time in which the last member notices that it has no leader. */
const LEADERLESS_MILLIS = 5000
const RESOURCE_VERSION = '-o jsonpath={.metadata.resourceVersion}'

/**
 * The scenarios, by the name of the story in `guide/` that replays them. They also work one after another on a single
 * control plane, in this order.
 */
export const SCENARIOS: Readonly<Record<string, (terminal: Terminal) => Promise<void>>> = {
  async 'kubernetes-apply'({ type, plane }) {
    await type('kubectl apply -f web.yaml')
    await plane.waitForControllers('kubectl get pods -o wide | grep -c node-1 | grep -x 3')
    await plane.waitForControllers(
      'kubectl get deployment web -o jsonpath={.status.updatedReplicas} | grep -x 3',
    )
    await type('kubectl get pods')
    await type('kubectl apply -f web.yaml')
  },

  async 'kubernetes-resource-version'({ type, plane }) {
    const edit = (name: string, color: string): string =>
      `sed 's/color: .*/color: ${color}/' app.yaml > ${name}.yaml`
    const read = (alice: string, bob: string): Promise<void> =>
      plane.waitFor(`kubectl get cm app -o yaml > app.yaml && ${edit('alice', alice)} && ${edit('bob', bob)}`)
    const replace = (name: string): string => `kubectl replace -f ${name}.yaml --field-manager=${name}`
    await type('kubectl create cm app --from-literal=color=red')
    await type(`kubectl get cm app ${RESOURCE_VERSION}`)
    await read('blue', 'green')
    await type(replace('alice'))
    await type(replace('bob'))
    await read('pink', 'gold')
    await type(`for who in alice bob; do ${replace('$who')} & done; wait`)
  },

  async 'kubernetes-too-old'({ type, restartApiServer }) {
    const version = await type(`kubectl create cm theme --from-literal=color=red ${RESOURCE_VERSION}`)
    for (const color of ['blue', 'green']) await type(`kubectl patch cm theme -p 'data: {color: ${color}}'`)
    await type(`watch-from ${version}`)
    await restartApiServer(`--etcd-compaction-interval=${COMPACTION_SECONDS}s`)
    await type(`watch-from ${version}`)
    await type(`list-at ${version}`)
    // Each round compacts to the revision of the round before it.
    await sleep(2 * COMPACTION_SECONDS * 1000)
    await type(`list-at ${version}`)
    const current = await type('list-version')
    await type("kubectl patch cm theme -p 'data: {color: gold}'")
    await type(`watch-from ${current}`)
  },

  async 'kubernetes-secrets'({ type, restartApiServer }) {
    await type('kubectl create secret generic db --from-literal=password=hunter2')
    await type('kubectl get secret db -o jsonpath={.data.password}')
    await restartApiServer('--encryption-provider-config=encryption.json')
    await type('kubectl get secrets --all-namespaces -o json | kubectl replace -f -')
    await type('kubectl get secret db -o jsonpath={.data.password} | base64 -d')
  },

  async 'kubernetes-quorum'({ type, inject, plane }) {
    await type('kubectl create cm one')
    await inject('crash n1')
    await type('kubectl create cm two')
    await type('kubectl create cm two')
    await inject('crash n2')
    await sleep(LEADERLESS_MILLIS)
    await type('list-cached')
    const findExits = "grep -io 'leaderelection lost' *.log"
    await plane.waitFor(`${findExits} | grep -c . | grep -x 2`)
    await type(findExits)
    await type('kubectl create cm three')
    await type('kubectl get cm')
    await type('list-cached')
    await type("kubectl get --raw /readyz 2>&1 | grep -o 'etcd failed'")
    await inject('restart n2')
    await plane.waitFor('kubectl get --raw /readyz')
    await type('kubectl create cm four')
  },
}
