
# Muster: replace dpkg-divert by mv. The original functions run dpkg seven times for each command in the
# new system. A plain mv is enough, since the diverted program belongs to dpkg, which is not upgraded.
divert () { mv "/target$1" "/target$1.REAL"; }
undivert () { mv "/target$1.REAL" "/target$1"; }
