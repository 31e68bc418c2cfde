// Audio worklet: converts the microphone to 16-bit PCM in 20 ms chunks.
// It downsamples by averaging, because not every browser can record at a chosen sample rate.

registerProcessor(
  "capture",
  class extends AudioWorkletProcessor {
    /** @param {{processorOptions: {rate: number}}} options */
    constructor({ processorOptions: { rate } }) {
      super();
      this.rate = rate;
      this.chunk = new Int16Array(rate / 50);
      this.filled = 0;
      this.phase = 0;
      this.sum = 0;
      this.count = 0;
    }

    /** @param {number[][][]} inputs */
    process([[samples = []]]) {
      for (const sample of samples) {
        this.sum += sample;
        const mean = this.sum / ++this.count;
        for (this.phase += this.rate; this.phase >= sampleRate; this.phase -= sampleRate) this.emit(mean);
      }
      return true;
    }

    /** @param {number} sample */
    emit(sample) {
      this.sum = this.count = 0;
      this.chunk[this.filled] = Math.max(-1, Math.min(1, sample)) * 32767;
      this.filled = (this.filled + 1) % this.chunk.length;
      if (!this.filled) this.port.postMessage(this.chunk.buffer);
    }
  },
);
