/** Takes over from former devices of a user in this browser, which a sign-in with another device name leaves behind. */
import { BrowserDatabase, deleteDatabase, devicesOf } from './browser-database.js';
import { messageOf } from './types.js';
/** Sends what former devices had not sent, with the same ids, so that nothing is sent twice. Then deletes their data. */
export async function takeOver({ factory, locks, user, device, send }) {
    if (!factory || !locks)
        return;
    const former = (await devicesOf(factory, user)).filter((name) => name !== device);
    for (const name of former) {
        const database = await BrowserDatabase.open(factory, user, name, locks);
        // A tab that still runs as that device sends for itself.
        const handOver = locks.request(database.heritage.tabs, { ifAvailable: true }, async (lock) => {
            if (!lock)
                return;
            const failed = (await database.failed()).map(({ unsent }) => ({ ...unsent, id: null }));
            for (const unsent of [...(await database.unsent()), ...failed])
                await send(asCall(unsent, name));
            database.close();
            await deleteDatabase(factory, user, name);
        });
        await handOver.finally(() => database.close());
    }
}
function asCall(unsent, device) {
    const { number, id, ref } = unsent;
    return { key: ref?.key ?? `${device}:${number}`, message: messageOf(unsent), id };
}
