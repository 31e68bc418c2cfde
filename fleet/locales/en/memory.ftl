memory-saved = I will remember that.
memory-replaced = { memory-saved } It replaces: “{ $text }”
memory-recalled =
    { $count ->
        [0] I remember nothing of that.
        [1] I know:
       *[other] This is what I know of it:
    }
memory-place = You told me: “{ $text }”
memory-no-place = You have not told me where { $machine } stands. Say, for example, “remember that { $machine } stands in the cellar”.
memory-forgotten = Forgotten: { $text }
memory-no-match = That is not one thing I remember.
memory-which =
    { memory-no-match } Say “forget” and the number of what you mean:
    { $memories }
