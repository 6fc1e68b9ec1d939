/** The installed application pictures. The page reads this list without loading the close-up that uses it. */
import type { ApplicationPicture } from './picture.ts'

let applicationPictures: readonly ApplicationPicture[] = []

/** Installs the pictures that a registry exports. Until then, the close-up of an application's store is empty. */
export function installPictures(registry: Readonly<Record<string, ApplicationPicture>>): void {
  applicationPictures = Object.values(registry)
}

export function findApplicationPicture(name: string | undefined): ApplicationPicture | undefined {
  return applicationPictures.find((picture) => picture.name === name)
}
