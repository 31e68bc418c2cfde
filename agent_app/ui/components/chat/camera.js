// A photo for the vision tool: from a phone's camera app, or from a webcam.

import { attach, showError } from "../../api/chat.js";
import { h, useLayoutEffect, useRef, useState } from "../../lib/dom.js";
import { t } from "../../lib/texts.js";
import { fileInput, iconButton, pickFile } from "../controls.js";
import { errorNote } from "../layout.js";
import { dialog } from "../overlays.js";

const MAX_PIXELS = 1920;

/** Upload a scaled-down JPEG, which also drops the photo's location data. @param {ImageBitmapSource} source */
async function upload(source) {
  const image = await createImageBitmap(source);
  const scale = Math.min(1, MAX_PIXELS / Math.max(image.width, image.height));
  const canvas = new OffscreenCanvas(image.width * scale, image.height * scale);
  canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height);
  const type = "image/jpeg";
  await attach(new File([await canvas.convertToBlob({ type })], `photo-${Date.now()}.jpg`, { type }));
}

function Viewfinder() {
  const video = useRef(/** @type {HTMLVideoElement | null} */ (null));
  const [error, setError] = useState("");
  useLayoutEffect(() => {
    const opening = navigator.mediaDevices.getUserMedia({ video: { width: MAX_PIXELS } }).catch(() => null);
    opening.then(stream => {
      if (!stream) setError(t("no-camera"));
      else if (video.current) video.current.srcObject = stream;
    });
    return async () => {
      for (const track of (await opening)?.getTracks() ?? []) track.stop();
    };
  }, []);
  return errorNote(error) ?? h("video", { ref: video, autoplay: true, muted: true, playsInline: true });
}

function open() {
  if (!navigator.mediaDevices || matchMedia("(pointer: coarse)").matches) return pickFile("photo");
  dialog.set({
    title: t("photo"),
    body: h(Viewfinder, null),
    submit: t("photo-use"),
    onSubmit() {
      const video = document.querySelector("video");
      return video && upload(video);
    },
  });
}

export const Camera = () => [
  iconButton("camera", t("photo"), open),
  fileInput("photo", file => upload(file).catch(showError), { accept: "image/*", capture: "environment" }),
];
