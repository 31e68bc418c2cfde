// The two kinds of pipecat's protobuf `Frame` that the voice socket uses: audio and RTVI messages.

export const INPUT_RATE = 16000;
const FRAME = { audio: 2, message: 4 },
  AUDIO = { samples: 3, rate: 4, channels: 5 },
  MESSAGE = { data: 1 };
const LENGTH_DELIMITED = 2;

/** @type {(value: number) => number[]} */
const varint = value => (value < 128 ? [value] : [(value & 127) | 128, ...varint(value >>> 7)]);
/** @param {number} field @param {number} value */
const numberField = (field, value) => [field << 3, ...varint(value)];
/** @param {number} field @param {number[] | Uint8Array} bytes */
const bytesField = (field, bytes) => [(field << 3) | LENGTH_DELIMITED, ...varint(bytes.length), ...bytes];

/** @param {ArrayBuffer} pcm */
export const audioFrame = pcm =>
  Uint8Array.from(
    bytesField(FRAME.audio, [
      ...bytesField(AUDIO.samples, new Uint8Array(pcm)),
      ...numberField(AUDIO.rate, INPUT_RATE),
      ...numberField(AUDIO.channels, 1),
    ]),
  );

/** @param {string} type @param {object} [data] */
export function messageFrame(type, data) {
  const json = JSON.stringify({ label: "rtvi-ai", id: crypto.randomUUID(), type, data });
  return Uint8Array.from(bytesField(FRAME.message, bytesField(MESSAGE.data, new TextEncoder().encode(json))));
}

/** @param {Uint8Array} bytes */
function readFields(bytes) {
  /** @type {Record<number, any>} */
  const fields = {};
  let at = 0;
  /** @returns {number} */
  const readVarint = () => {
    const byte = bytes[at++];
    return byte & 128 ? (byte & 127) + 128 * readVarint() : byte;
  };
  while (at < bytes.length) {
    const tag = readVarint(),
      value = readVarint();
    const hasBytes = (tag & 7) === LENGTH_DELIMITED;
    fields[tag >> 3] = hasBytes ? bytes.slice(at, at + value) : value;
    if (hasBytes) at += value;
  }
  return fields;
}

/** A frame as `{type, data}`. Audio has the type "audio"; unknown frames have none. @param {ArrayBuffer} buffer */
export function readFrame(buffer) {
  const frame = readFields(new Uint8Array(buffer));
  if (frame[FRAME.message]) return JSON.parse(new TextDecoder().decode(readFields(frame[FRAME.message])[MESSAGE.data]));
  const audio = readFields(frame[FRAME.audio] ?? []);
  if (!audio[AUDIO.samples]) return {};
  return { type: "audio", data: { samples: new Int16Array(audio[AUDIO.samples].buffer), rate: audio[AUDIO.rate] } };
}
