/** Faults of one client in the page's menu and console. */
import { expect, it } from 'vitest';
import { addressWith, goTo, Opener, press } from './opener.ts';

it('cuts a client off with a click, and lists sessions in the console', async () => {
  const opener = await Opener.start();
  await opener.onPage('#story=session-survives&traffic=1', async (page) => {
    await goTo(page, Math.floor(Number(await page.locator('#scrubber').getAttribute('max')) * 0.8));
    await page.locator('.faultMenuButton button').click();
    await page.locator('#target').selectOption('s4');
    await page.locator('details.commands summary').click();
    await page.locator('.console input').fill('sessions');
    await page.keyboard.press('Enter');
    await expect
      .poll(() => page.locator('.console .output').textContent())
      .toMatch(/client alice, session 0x/);
    await press(page, 'Cut off for 10 s');
    expect(await addressWith(page, /isolate alice for 10s/)).toContain('isolate');
  });
});
