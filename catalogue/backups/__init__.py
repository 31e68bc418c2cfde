"""Operations and facts about backups."""
