operation-drain-machine = { $back ->
        [1] End the drain of { $machine }, so that it gets jobs again
       *[other] Drain { $machine }: move its jobs to other machines
    }
operation-retire-machine = Remove { $machine } from the cluster

member-will-drain = { $count ->
        [0] { $machine } runs no jobs now.
       *[other] These jobs leave { $machine }: { $jobs }.
    } It gets no jobs until you end the drain.
member-will-undrain = { $machine } gets jobs again. Running jobs stay where they are.

result-drained = { $machine } is drained: it runs no jobs now.
result-drained-jobs-wait = { result-drained } These jobs have no other machine and wait: { $detail }.
result-undrained = { $machine } gets jobs again.
result-retired = { $machine } is retired. Its disk is as it was.

member-unknown = { $member ->
        [1] The cluster has no member “{ $machine }”.
       *[0] There is no machine “{ $machine }”.
    }
member-unknown-remedy = Choose one of: { $names }.
member-has-moved-volume = { $machine } may still offer the old copy of a volume that has moved.
member-has-moved-volume-remedy = Reconfigure it first: muster cluster create
