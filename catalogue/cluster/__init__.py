"""Operations on the cluster, its members, jobs and volumes."""
