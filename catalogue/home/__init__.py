"""Operations on Muster itself: settings, keys, updates and the control node."""
