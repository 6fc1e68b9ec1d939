// The features that draw an application's store, one per line. Each exports an `ApplicationPicture`.
export { kubernetes } from './kubernetes/renderer/picture.ts'
