#!/bin/sh
# Installed by Muster's role common; changes here are lost.
# Boots the newest kernel once, unless it is the good one, which is GRUB_TOP_LEVEL and entry 0.
set -e
newest=$(linux-version list | linux-version sort --reverse | head -n 1)
[ -n "$GRUB_TOP_LEVEL" ] && [ "$GRUB_TOP_LEVEL" != "/boot/vmlinuz-$newest" ] || exit 0

entries=$(GRUB_TOP_LEVEL="/boot/vmlinuz-$newest" GRUB_CMDLINE_LINUX="$GRUB_CMDLINE_LINUX \$muster_options" \
    "${0%/*}/10_linux" 2> /dev/null)
echo "menuentry 'Try Linux $newest' --id muster-trial {"
printf '%s\n' "$entries" | sed '1,/^menuentry /d; /^}/q'

# panic= also replaces the initramfs shell with a reboot. So it is only set once the trial is
# recorded, which GRUB cannot do on LVM or RAID. boot_once is the owner's grub-reboot.
cat << EOF
if [ "\$boot_once" != true -a "\$muster_tried" != "$newest" ]; then
  set default=muster-trial
  set fallback=0
  set muster_tried="$newest"
  if save_env muster_tried; then
    set muster_options="panic=30 muster.trial"
  fi
fi
EOF
