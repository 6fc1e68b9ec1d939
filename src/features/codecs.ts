// The features that decode an application's store, one per line. Each exports an `ApplicationCodec`.
export { kubernetes } from './kubernetes/worker/codec.ts'
