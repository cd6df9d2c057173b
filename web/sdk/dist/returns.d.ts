/** Notices when the network or the person is back. */
/** Calls `back` when the network or the person is back, until the returned function is called. */
export declare function onReturn(back: () => void): () => void;
