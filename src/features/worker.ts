// The features that add queries to the worker, one per line. Each exports a `WorkerFeature`.
export { inspect } from './inspect/worker.ts'
