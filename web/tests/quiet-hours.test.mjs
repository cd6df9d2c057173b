// Quiet hours in the TypeScript SDK: the offsets of zones, and the check that pages make.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { isQuiet } from '../sdk/dist/index.js';
import { closeAll, connect, live, next } from './sdkclient.mjs';
import { Server } from './server.mjs';

const server = await Server.start();
after(() => closeAll().then(() => server.stop()));

test('for two years a time is quiet exactly if the clocks of the zone show a quiet one', async () => {
  const [phone, laptop] = [await connect(server, 'anna', 'phone', { encryption: false }), await connect(server, 'anna', 'laptop', { encryption: false })];
  await Promise.all([live(phone), live(laptop)]);
  const spans = [
    { day: 'saturday', from: '22:00', until: '02:30' },
    { day: 'sunday', from: '23:00', until: '23:00' },
  ];
  for (const zone of ['Europe/Berlin', 'America/St_Johns', 'Australia/Lord_Howe', 'UTC']) {
    const told = next(laptop, 'settings');
    await phone.quietHours.schedule(spans, zone);
    await told;
    const hours = await laptop.quietHours.read();
    assert.deepEqual([hours.spans, hours.zone], [spans, zone]);
    const clock = new Intl.DateTimeFormat('en-GB', { timeZone: zone, weekday: 'short', hour: '2-digit', minute: '2-digit' });
    for (let time = hours.at; time < hours.at + 730 * 86_400_000; time += 47 * 60_000) {
      const [day, shown] = clock.format(time).replace(',', '').split(' ');
      const expected = { Sat: shown >= '22:00', Sun: shown < '02:30' || shown >= '23:00', Mon: shown < '23:00' }[day] ?? false;
      assert.equal(isQuiet(hours, time), expected, `${day} ${shown} in ${zone}`);
    }
  }
  await assert.rejects(phone.quietHours.schedule([{ day: 'monday', from: '24:00', until: '07:00' }]), /from: a time from 00:00 to 23:59/);
});
