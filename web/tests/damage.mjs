// A server whose disk has lost a part of a history, for pages of the web client.

const READ_HISTORY = 0x06;
const REFUSED = 0x83;
const GAP = 0x87;
const PAGE_END = 0x88;
const BATCH = 0xa0;
const DATA_CORRUPT = 502;
const HEADER_BYTES = 3;

/**
 * Refuses a profile's requests for pages with the message `lost`, of a conversation with `count` messages. The inbox has that
 * message too, so its first page is replaced by a gap.
 */
export function loseMessage(profile, { lost, count }) {
  let isFirstPage = true;
  return profile.routeWebSocket(/\/ws$/, (page) => {
    const server = page.connectToServer();
    server.onMessage((message) => {
      for (const frame of framesOf(message)) {
        if (isFirstPage && frame[0] === PAGE_END) {
          page.send(gapBefore(frame));
          isFirstPage = false;
        }
        if (!isFirstPage || frame[0] !== BATCH) page.send(frame);
      }
    });
    page.onMessage((message) => {
      for (const frame of framesOf(message)) {
        if (frame[0] === READ_HISTORY && includes(frame, lost, count)) page.send(refusal(frame));
        else server.send(frame);
      }
    });
  });
}

function* framesOf(message) {
  for (let at = 0; at < message.length; ) {
    const end = at + HEADER_BYTES + message.readUInt16BE(at + 1);
    yield message.subarray(at, end);
    at = end;
  }
}

/** The end of the frame is `from` (1 byte), `seq` (8) and `limit` (2). */
function includes(frame, lost, count) {
  const [from, seq, limit] = [frame.at(-11), Number(frame.readBigUInt64BE(frame.length - 10)), frame.readUInt16BE(frame.length - 2)];
  if (from === 2) return seq < lost && lost <= seq + limit;
  const end = from === 1 ? seq : count + 1;
  return end - limit <= lost && lost < end;
}

/** Returns a gap from the first offset to the last one of a page. The fields of PageEnd begin with `request` (4) and `last` (8). */
function gapBefore(pageEnd) {
  const gap = Buffer.alloc(HEADER_BYTES + 16);
  gap[0] = GAP;
  gap.writeUInt16BE(16, 1);
  gap.writeBigUInt64BE(1n, HEADER_BYTES);
  pageEnd.copy(gap, HEADER_BYTES + 8, HEADER_BYTES + 4, HEADER_BYTES + 12);
  return gap;
}

function refusal(frame) {
  const refused = Buffer.alloc(HEADER_BYTES + 19);
  refused[0] = REFUSED;
  refused.writeUInt16BE(19, 1);
  frame.copy(refused, HEADER_BYTES, HEADER_BYTES, HEADER_BYTES + 4);
  refused.writeUInt16BE(DATA_CORRUPT, HEADER_BYTES + 4);
  return refused;
}
