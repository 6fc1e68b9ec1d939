import { spawn, type ChildProcess } from 'node:child_process'
import { generateKeyPairSync, randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { closeSync, cpSync, mkdtempSync, openSync, readFileSync, writeFileSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { text } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'

import { spawnTracked } from '../../../../tests/conformance/child-processes.mjs'
import { reserveTestPorts } from '../../../../tests/support/ports.ts'

const HOST = '127.0.0.1'
const POLL_MILLIS = 500
const MAX_POLLS = 360

type Component = 'kube-apiserver' | 'kube-controller-manager' | 'kube-scheduler'

export interface CommandResult {
  /** Standard output and standard error together. */
  readonly output: string
  readonly exit: number
}

/**
 * A real kube-apiserver, kube-controller-manager and kube-scheduler on loopback, with one Node and no kubelet. All
 * credentials are generated for this one run. docs/kubernetes.md does the same by hand.
 */
export class ControlPlane {
  private readonly programs: string
  private readonly endpoints: readonly string[]
  private readonly folder = mkdtempSync(join(tmpdir(), 'etcdscope-kubernetes-'))
  private readonly running = new Map<Component, ChildProcess>()
  private port = 0

  /**
   * @param programs The folder with the Kubernetes binaries.
   * @param endpoints `host:port` of each etcd member.
   */
  constructor(programs: string, endpoints: readonly string[]) {
    this.programs = programs
    this.endpoints = endpoints
  }

  /** Resolves once Pods can be scheduled. The caller must call `close`, also if this rejects. */
  async start(): Promise<void> {
    this.port = (await reserveTestPorts(1))[0] ?? 0
    this.writeFiles()
    await this.restartApiServer()
    // A write that times out may still be stored.
    await this.waitFor('kubectl create -f node.yaml || kubectl get node node-1')
    await this.waitForControllers('kubectl get serviceaccount/default configmap/kube-root-ca.crt')
    await this.waitForControllers('kubectl get lease kube-scheduler --namespace kube-system')
    await this.waitForControllers('kubectl get node node-1 -o json | grep -c NoSchedule | grep -x 0')
  }

  /** Starts a new API server with more flags, and resolves once it is ready. */
  async restartApiServer(flags: readonly string[] = []): Promise<void> {
    await this.stop('kube-apiserver')
    this.spawn('kube-apiserver', [
      `--etcd-servers=${this.endpoints.map((endpoint) => `http://${endpoint}`).join(',')}`,
      `--bind-address=${HOST}`,
      `--advertise-address=${HOST}`,
      `--secure-port=${this.port}`,
      '--endpoint-reconciler-type=none',
      '--cert-dir=certs',
      '--token-auth-file=tokens.csv',
      '--service-account-key-file=service-account.key',
      '--service-account-signing-key-file=service-account.key',
      '--service-account-issuer=https://kubernetes.default.svc',
      '--service-cluster-ip-range=10.0.0.0/24',
      ...flags,
    ])
    await this.waitFor('kubectl get --raw /readyz')
  }

  /** Starts a new controller manager and scheduler with empty logs, and resolves once both hold their Lease. */
  async restartControllers(): Promise<void> {
    const leases = 'lease kube-controller-manager kube-scheduler --namespace kube-system'
    await Promise.all([this.stop('kube-controller-manager'), this.stop('kube-scheduler')])
    await this.waitFor(`kubectl delete --ignore-not-found ${leases}`)
    await this.waitForControllers(`kubectl get ${leases}`)
  }

  /** Runs a shell command in the folder that has the files of `files/` and the components' logs. */
  async run(command: string): Promise<CommandResult> {
    const env = {
      PATH: [this.folder, this.programs, process.env.PATH].join(delimiter),
      HOME: this.folder,
      KUBECONFIG: 'kubeconfig',
      SERVER: this.url,
    }
    const shell = spawn('sh', ['-c', `exec 2>&1; ${command}`], { cwd: this.folder, env })
    const [output] = await Promise.all([text(shell.stdout), once(shell, 'close')])
    return { output, exit: shell.exitCode ?? 1 }
  }

  /** Repeats a command until it succeeds. Rejects with its last output after three minutes or more. */
  async waitFor(command: string, beforeEachTry?: () => void): Promise<void> {
    for (let polls = 1; ; polls++) {
      beforeEachTry?.()
      const { output, exit } = await this.run(command)
      if (exit === 0) return
      if (polls === MAX_POLLS || !this.isRunning('kube-apiserver')) {
        const log = readFileSync(join(this.folder, 'kube-apiserver.log'), 'utf8').slice(-2000)
        throw new Error(`"${command}" keeps failing: ${output}\nThe API server's log ends with:\n${log}`)
      }
      await sleep(POLL_MILLIS)
    }
  }

  /** Like `waitFor`, but keeps the controller manager and the scheduler running. On a slow machine, they lose their Lease and exit. */
  waitForControllers(command: string): Promise<void> {
    return this.waitFor(command, () => this.startControllers())
  }

  /** Returns the components that have exited by themselves. */
  listExited(): readonly Component[] {
    return [...this.running.keys()].filter((component) => !this.isRunning(component))
  }

  async close(): Promise<void> {
    await Promise.all([...this.running.keys()].map((component) => this.stop(component)))
    await rm(this.folder, { recursive: true, force: true })
  }

  private get url(): string {
    return `https://${HOST}:${this.port}`
  }

  private startControllers(): void {
    const flags = ['--kubeconfig=kubeconfig', '--secure-port=0']
    // Without a kubelet, the Node would soon be marked as not ready.
    const managerFlags = [...flags, '--node-monitor-grace-period=1h']
    if (!this.isRunning('kube-controller-manager')) this.spawn('kube-controller-manager', managerFlags)
    if (!this.isRunning('kube-scheduler')) this.spawn('kube-scheduler', flags)
  }

  private isRunning(component: Component): boolean {
    const child = this.running.get(component)
    return child?.exitCode === null && child.signalCode === null
  }

  private writeFiles(): void {
    const write = (name: string, content: string | object): void =>
      writeFileSync(join(this.folder, name), typeof content === 'string' ? content : JSON.stringify(content))
    cpSync(new URL('files', import.meta.url), this.folder, { recursive: true })
    const token = randomBytes(16).toString('hex')
    const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
    write('service-account.key', privateKey.export({ type: 'pkcs1', format: 'pem' }))
    write('tokens.csv', `${token},admin,admin,system:masters\n`)
    const cluster = { server: this.url, 'certificate-authority': 'certs/apiserver.crt' }
    write('kubeconfig', {
      clusters: [{ name: 'local', cluster }],
      users: [{ name: 'admin', user: { token } }],
      contexts: [{ name: 'local', context: { cluster: 'local', user: 'admin' } }],
      'current-context': 'local',
    })
    write('curlrc', `silent\ncacert = certs/apiserver.crt\nheader = "Authorization: Bearer ${token}"\n`)
    const secretbox = { keys: [{ name: 'key1', secret: randomBytes(32).toString('base64') }] }
    write('encryption.json', {
      apiVersion: 'apiserver.config.k8s.io/v1',
      kind: 'EncryptionConfiguration',
      resources: [{ resources: ['secrets'], providers: [{ secretbox }, { identity: {} }] }],
    })
  }

  private spawn(component: Component, flags: readonly string[]): void {
    const log = openSync(join(this.folder, `${component}.log`), 'w')
    const program = join(this.programs, component)
    this.running.set(
      component,
      spawnTracked(program, flags, { cwd: this.folder, stdio: ['ignore', log, log] }),
    )
    closeSync(log)
  }

  private async stop(component: Component): Promise<void> {
    const child = this.running.get(component)
    if (child?.kill('SIGKILL') === true) await once(child, 'close')
  }
}
