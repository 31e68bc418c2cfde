operation-drain-machine = { $back ->
        [1] End the drain of { $machine }, so that it gets jobs again
       *[other] Drain { $machine }: stop all jobs and applications there
    }
operation-retire-machine = Remove { $machine } from the cluster

member-will-drain = { $down_count ->
        [0] { "" }
        [one] { $down } will be down until you end the drain, because its data is on { $machine }. To keep it running, move it to another machine first.{ " " }
       *[other] { $down } will be down until you end the drain, because their data is on { $machine }. To keep them running, move them to another machine first.{ " " }
    }{ $count ->
        [0] { "" }
       *[other] These jobs move if another machine can take them: { $jobs }.{ " " }
    }{ $machine } gets no jobs until you end the drain.
member-will-undrain = { $machine } gets jobs again. Running jobs stay where they are.

result-drained = { $machine } is drained: it runs no jobs now.
result-drained-jobs-wait = { result-drained } Down and waiting until you end the drain: { $detail }.
result-undrained = { $machine } gets jobs again.
result-retired = { $machine } is retired. Its disk is as it was.

member-unknown = { $member ->
        [1] The cluster has no member “{ $machine }”.
       *[0] There is no machine “{ $machine }”.
    }
member-unknown-remedy = Choose one of: { $names }.
member-has-moved-volume = { $machine } may still offer the old copy of a volume that has moved.
member-has-moved-volume-remedy = Reconfigure it first: muster cluster create
