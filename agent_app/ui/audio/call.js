// A voice call: connects the devices to the voice socket, and reconnects. It knows nothing of the page.

import { Devices } from "./devices.js";
import { audioFrame, messageFrame, readFrame } from "./frames.js";

const MAX_RETRY_SECONDS = 15;
const REFUSALS = ["NotAllowedError", "SecurityError"];

/** @typedef {object} CallView
 * @property {(name: string, progress?: {model?: string, percent?: number}) => void} state
 * @property {(who: "user" | "bot", text: string) => void} caption
 * @property {() => void} nothingHeard
 * @property {(text: string) => void} error
 * @property {(reason?: string) => void} ended */

export class Call {
  #devices = new Devices();
  #ready = false;
  #talking = false;
  #retrySeconds = 1;
  #url;
  #view;
  #retry = 0;
  /** @type {WebSocket | undefined} */
  #socket;

  /** @param {URL} url @param {CallView} view */
  constructor(url, view) {
    this.#url = url;
    this.#view = view;
  }

  async start() {
    const handsFree = this.#url.searchParams.get("mode") !== "push-to-talk";
    /** @param {ArrayBuffer} pcm */
    const onAudio = pcm => {
      if (handsFree || this.#talking) this.#send(audioFrame(pcm));
    };
    this.#view.state("connecting");
    try {
      await this.#devices.record(onAudio, () => this.stop("no-microphone"));
    } catch (error) {
      this.stop(error instanceof Error && REFUSALS.includes(error.name) ? "refused" : "no-microphone");
    }
    if (!this.#devices.closed) this.#connect();
  }

  /** Release the microphone and hang up. @param {string} [reason] */
  stop(reason) {
    if (this.#devices.closed) return;
    this.#ready = false;
    clearTimeout(this.#retry);
    this.#devices.close();
    this.#socket?.close();
    this.#view.ended(reason);
  }

  /** Push-to-talk: "start", "end" or "cancel" an utterance. @param {string} step */
  talk(step) {
    if (!this.#ready || this.#talking === (step === "start")) return;
    this.#talking = step === "start";
    this.#send(messageFrame("client-message", { t: `talk-${step}` }));
  }

  interrupt() {
    this.talk("cancel");
    this.#send(messageFrame("client-message", { t: "interrupt" }));
  }

  /** @param {BufferSource} frame */
  #send(frame) {
    if (this.#ready) this.#socket?.send(frame);
  }

  #connect() {
    const socket = new WebSocket(this.#url);
    this.#socket = socket;
    socket.binaryType = "arraybuffer";
    socket.onopen = () => socket.send(messageFrame("client-ready"));
    socket.onmessage = ({ data }) => this.#receive(readFrame(data));
    socket.onclose = () => {
      if (this.#devices.closed) return;
      this.#ready = this.#talking = false;
      this.#devices.stopPlayback();
      this.#view.state("reconnecting");
      this.#retry = setTimeout(() => this.#connect(), this.#retrySeconds * 1000);
      this.#retrySeconds = Math.min(MAX_RETRY_SECONDS, this.#retrySeconds * 2);
    };
  }

  /** @param {ReturnType<typeof readFrame>} frame */
  #receive({ type, data }) {
    switch (type === "server-message" ? data.kind : type) {
      case "audio":
        return this.#devices.play(data);
      case "bot-interrupted":
        return this.#devices.stopPlayback();
      case "voice-progress":
        return this.#view.state(data.stage, data);
      case "voice-state":
        return this.#view.state(data.state);
      case "voice-nothing-heard":
        return this.#view.nothingHeard();
      case "user-transcription":
        return this.#view.caption("user", data.text);
      case "bot-output":
        return this.#view.caption("bot", data.text);
      case "bot-ready":
        this.#ready = true;
        this.#retrySeconds = 1;
        break;
      case "error":
        this.#view.error(data.error);
        if (data.fatal) this.stop();
    }
  }
}
