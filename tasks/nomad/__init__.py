"""Operations on Nomad jobs."""
