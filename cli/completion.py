"""Shell completion: the shell calls `muster` with VARIABLE set, and typer answers."""

import os
from contextlib import suppress
from pathlib import Path
from typing import Annotated, Any, Literal

import typer

VARIABLE = "_MUSTER_COMPLETE"

# typer's own scripts do not find a clone's `muster`, which is not on the PATH.
_SCRIPTS = {
    "bash": r"""_muster_completion() {
    mapfile -t COMPREPLY < <(env _TYPER_COMPLETE_ARGS="${COMP_LINE:0:COMP_POINT}" \
        _MUSTER_COMPLETE=complete_lines "${1/#\~\//$HOME/}" 2>/dev/null |
        sed 's/\t.*//; s/^--[^=]*=//; /^$/d')
}
complete -o default -F _muster_completion muster""",
    "zsh": r"""#compdef muster
_muster_completion() {
  local -a offers=(${(f)"$(env _TYPER_COMPLETE_ARGS="${words[1,CURRENT-1]} $PREFIX" \
    _MUSTER_COMPLETE=complete_lines ${(Q)words[1]/#\~\//$HOME/} 2>/dev/null)"})
  offers=(${${offers//:/\\:}/$'\t'/:})
  _describe muster offers || { compset -P '--*='; _files }
}
(( $+functions[compdef] )) || { autoload -Uz compinit && compinit }
compdef _muster_completion muster""",
    "fish": """function __muster_has_offers
    set -l program (string replace -r '^~/' $HOME/ -- (commandline -opc)[1])
    set -g __muster_offers (env _TYPER_COMPLETE_ARGS=(commandline -cp | string collect) \\
        _MUSTER_COMPLETE=complete_lines $program 2>/dev/null)
    test -n "$__muster_offers"
end
complete -c muster --no-files --condition __muster_has_offers --arguments '$__muster_offers'
""",
}


def completion(
    shell: Annotated[Literal["bash", "zsh", "fish"], typer.Argument(help="Your shell.")],
) -> None:
    """Print the script that completes commands, options and machines' names.

    Add `eval "$(muster completion bash)"` to ~/.bashrc, or the same with zsh to ~/.zshrc.
    For fish: `muster completion fish > ~/.config/fish/conf.d/muster.fish`.
    In a clone, write the full path of `muster` in these lines.
    """
    typer.echo(_SCRIPTS[shell])


def start_completing() -> None:
    """Let typer answer the shell."""
    from typer._click.shell_completion import add_completion_class
    from typer._completion_classes import FishComplete

    class Lines(FishComplete):
        """Each offer as the whole word, a tab and its help, which typer would wrap."""

        def complete(self) -> str:
            finished, begun = self.get_completion_args()
            option = begun[: begun.find("=") + 1] if begun.startswith("--") else ""
            return "\n".join(
                f"{option}{each.value}\t{' '.join((each.help or '').split())}".rstrip()
                for each in self.get_completions(finished, begun)
            )

    add_completion_class(Lines, "lines")


def complete_machines(ctx: Any, incomplete: str) -> list[Any]:
    """Complete the last of several names that commas separate."""
    from typer._click.shell_completion import CompletionItem

    if site := ctx.find_root().params.get("site"):
        os.environ["MUSTER_SITE"] = str(site)
    before, comma, begun = incomplete.rpartition(",")
    return [CompletionItem(before + comma + name) for name in _names() if name.startswith(begun)]


def _names() -> list[str]:
    """Pressing Tab neither prints an error nor creates a home."""
    from fleet.machines.registry import machines
    from runtime.opening import registry, settings

    with suppress(Exception):
        loaded = settings()
        if loaded.database_url or Path(loaded.registry_url.partition(":///")[2]).is_file():
            with registry(loaded) as opened, opened.read() as session:
                return [each.name for each in machines.listing(session)]
    return []
