// The microphone and the speaker.

import { INPUT_RATE } from "./frames.js";

const JITTER_SECONDS = 0.06;

/** Create this during a click, or the browser will not play sound. */
export class Devices {
  #context = new AudioContext();
  /** @type {MediaStreamTrack[]} */
  #tracks = [];
  #playing = new Set();
  #playsUntil = 0;
  closed = false;

  /** Start recording. Rejects if the microphone is refused or missing.
   * @param {(pcm: ArrayBuffer) => void} onAudio @param {() => void} onLost */
  async record(onAudio, onLost) {
    const stream = await navigator.mediaDevices.getUserMedia({ audio: { channelCount: 1, echoCancellation: true } });
    this.#tracks = stream.getTracks();
    if (this.closed) return this.close(); // stopped while the browser asked for permission
    for (const track of this.#tracks) track.onended = onLost;
    await this.#context.audioWorklet.addModule(new URL("capture.js", import.meta.url));
    const capture = new AudioWorkletNode(this.#context, "capture", { processorOptions: { rate: INPUT_RATE } });
    capture.port.onmessage = ({ data }) => onAudio(data);
    this.#context.createMediaStreamSource(stream).connect(capture).connect(this.#context.destination);
  }

  /** @param {{samples: Int16Array, rate: number}} audio */
  play({ samples, rate }) {
    const buffer = new AudioBuffer({ length: samples.length, sampleRate: rate });
    buffer.copyToChannel(
      Float32Array.from(samples, sample => sample / 32768),
      0,
    );
    const source = new AudioBufferSourceNode(this.#context, { buffer });
    const now = this.#context.currentTime;
    if (this.#playsUntil <= now) this.#playsUntil = now + JITTER_SECONDS;
    source.connect(this.#context.destination);
    source.onended = () => this.#playing.delete(source);
    source.start(this.#playsUntil);
    this.#playing.add(source);
    this.#playsUntil += buffer.duration;
  }

  stopPlayback() {
    for (const source of this.#playing) source.stop();
    this.#playsUntil = 0;
  }

  close() {
    for (const track of this.#tracks) track.stop();
    if (!this.closed) this.#context.close();
    this.closed = true;
  }
}
