import { div, h, span } from "../lib/dom.js";
import { bytes, dotted, number } from "../lib/format.js";
import { t } from "../lib/texts.js";
import { badge, facts } from "./layout.js";

/** @param {Api["Hardware"]} hardware */
export const hardwareFacts = hardware =>
  facts([
    [t("model"), dotted(hardware.vendor, hardware.product)],
    [t("processor"), dotted(hardware.cpu_model, hardware.cores && t("core-count", { count: hardware.cores }))],
    [t("memory"), bytes(hardware.memory_bytes, 1024)],
    [t("firmware"), dotted(hardware.firmware?.toUpperCase(), hardware.bios_version, hardware.bios_date)],
    [t("serial"), hardware.serial],
    [
      t("network"),
      hardware.nics.length > 0 &&
        hardware.nics.map(nic => div("", dotted(nic.name, nic.mac, number(nic.speed_mbit, "Mbit/s")))),
    ],
    [t("graphics"), hardware.gpus.map(gpu => dotted(gpu.driver, gpu.pci_id, bytes(gpu.memory_bytes, 1024))).join(", ")],
  ]);

/** @param {Api["Disk"]} disk */
export const diskTitle = disk => [
  div(
    "grow",
    h("strong", null, dotted(disk.model ?? disk.name, bytes(disk.size_bytes))),
    div(
      "",
      h(
        "small",
        null,
        dotted(
          disk.name,
          disk.rotational != null && (disk.rotational ? "HDD" : "SSD"),
          disk.serial ?? disk.by_id[0],
          disk.unfit,
        ),
      ),
    ),
  ),
  disk.health && disk.health !== "unknown" && badge(disk.health),
];

/** The partitions, roughly to scale. Space outside them is never called empty: it may hold data.
 * @param {Api["Disk"]} disk */
export function diskPicture({ partitions, size_bytes: size, filesystem }) {
  const rest = (size ?? 0) - partitions.reduce((sum, each) => sum + (each.size_bytes ?? 0), 0);
  /** @param {string} title @param {Maybe<number>} length @param {string} [classes] */
  const part = (title, length, classes) =>
    h(
      "span",
      { class: classes, style: { flexGrow: 1 + (100 * (length ?? 0)) / (size || 1) } },
      span("strong", title),
      bytes(length),
    );
  return div(
    "partitions",
    partitions.map(each => part(dotted(each.label, each.filesystem) || t("unknown-content"), each.size_bytes)),
    rest > (size ?? 0) / 100 && part(filesystem ?? t("no-partition"), rest, filesystem ? "" : "free"),
  );
}
