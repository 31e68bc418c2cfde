operation-clean-machines = Delete apt's cache, old kernels and the old journal on { $machines }
clean-plan = frees { $total }: apt's cache { $cache }, journal { $journal }, old kernels { $kernels }{ $names ->
    [none] {""}
   *[other] {" "}({ $names })
}
clean-plan-nothing = has nothing to delete
result-cleaned = Freed { $detail } on { $machine }.
result-nothing-to-clean = Nothing changed: { $machine } has no cached packages, old kernels or old journal files.
