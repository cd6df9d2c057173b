/** Notices when the network or the person is back. */
/** Events of the browser after which a connection may be dead, or may be possible again. */
const RETURNS = ['online', 'focus', 'pageshow'];
/** Calls `back` when the network or the person is back, until the returned function is called. */
export function onReturn(back) {
    if (typeof document === 'undefined')
        return () => undefined;
    const shown = () => {
        if (document.visibilityState === 'visible')
            back();
    };
    for (const name of RETURNS)
        addEventListener(name, back);
    document.addEventListener('visibilitychange', shown);
    return () => {
        for (const name of RETURNS)
            removeEventListener(name, back);
        document.removeEventListener('visibilitychange', shown);
    };
}
