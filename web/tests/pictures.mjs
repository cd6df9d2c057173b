// Pictures for tests, drawn by a page.

/** The text that a camera's data contain here in place of a location. */
export const LOCATION = '52.5163N 13.3777E';

/** Returns a picture whose left half is red and whose right half is blue. */
export async function drawPicture(page, width, height, type) {
  const draw = async ([across, down, format]) => {
    const canvas = new OffscreenCanvas(across, down);
    const context = canvas.getContext('2d');
    for (const [half, colour] of ['red', 'blue'].entries()) {
      context.fillStyle = colour;
      context.fillRect((half * across) / 2, 0, across / 2, down);
    }
    return [...new Uint8Array(await (await canvas.convertToBlob({ type: format })).arrayBuffer())];
  };
  return Buffer.from(await page.evaluate(draw, [width, height, type]));
}

/** Returns a small picture as a file to pick, paste or drop. */
export async function pictureFile(page, name) {
  return { name, mimeType: 'image/png', buffer: await drawPicture(page, 300, 120, 'image/png') };
}

/** Adds Exif data to a JPEG: it has to be turned clockwise, and has `LOCATION` as its description. */
export function asTurnedPhoto(jpeg) {
  const text = Buffer.from(`${LOCATION}\0`);
  const description = `010e0002${text.length.toString(16).padStart(8, '0')}00000026`;
  const orientation = '011200030000000100060000';
  const exif = Buffer.concat([Buffer.from('Exif\0\0'), Buffer.from(`4d4d002a000000080002${description}${orientation}00000000`, 'hex'), text]);
  return Buffer.concat([jpeg.subarray(0, 2), Buffer.from([0xff, 0xe1, 0, exif.length + 2]), exif, jpeg.subarray(2)]);
}

/** Returns the boxes of a video that has `LOCATION` in its user data. */
export function video() {
  const box = (kind, body) => `\0\0\0${String.fromCharCode(body.length + 8)}${kind}${body}`;
  return Buffer.from(box('ftyp', 'isom') + box('moov', box('udta', box('©xyz', LOCATION))) + box('mdat', 'frames'), 'latin1');
}

/** Returns a GIF of one pixel that has `LOCATION` in a comment. */
export function commentedGif() {
  const hex = (digits) => Buffer.from(digits, 'hex');
  const comment = Buffer.from([0x21, 0xfe, LOCATION.length, ...Buffer.from(LOCATION), 0]);
  return Buffer.concat([Buffer.from('GIF89a'), hex('01000100800000000000ffffff'), comment, hex('2c00000000010001000002024401003b')]);
}

/** Returns a WebM of a second, which a page records from a canvas. */
export async function recordVideo(page) {
  const record = async () => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 320, height: 180 });
    const context = canvas.getContext('2d');
    const recorder = new MediaRecorder(canvas.captureStream(), { mimeType: 'video/webm;codecs=vp8' });
    const recorded = new Promise((resolve) => recorder.addEventListener('dataavailable', resolve));
    recorder.start();
    for (let frame = 0; frame < 60; frame += 1) {
      context.fillStyle = `hsl(${frame * 6} 70% 50%)`;
      context.fillRect(0, 0, 320, 180);
      await new Promise(requestAnimationFrame);
    }
    recorder.stop();
    return [...new Uint8Array(await (await recorded).data.arrayBuffer())];
  };
  return Buffer.from(await page.evaluate(record));
}
