import { expect, test } from './site.ts'

test('a custom playlist is still there after a reload', async ({ page, site }) => {
  const open = () => page.getByRole('button', { name: /Custom playlist/ }).click()
  const editor = page.getByRole('dialog')
  await page.goto(`${site}#page=teach`)
  await open()
  await editor.getByRole('textbox').fill('# Mine\n\n~~~lab\nwait 1s\n~~~\n\nRead this.\n')
  await editor.getByRole('button', { name: 'Add', exact: true }).click()
  await expect(editor.getByRole('listitem')).toHaveText(['Mine'])
  await page.reload()
  await open()
  await expect(editor.getByRole('listitem')).toHaveText(['Mine'])
})
