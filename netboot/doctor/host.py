"""Diagnostic rules for problems on this host that affect every PC. Pure."""

from netboot.doctor.observations import Case, Finding, blocks, warns


def api_down(case: Case) -> Finding | None:
    if case.host.api_ready:
        return None
    return blocks(
        "api-down",
        "The API does not respond, so every PC boots its local disk.",
        "",
        "Start it: `./muster up`, or `systemctl status muster-api` on a control node.",
    )


def assets_unusable(case: Case) -> Finding | None:
    problems = case.host.asset_problems
    if not problems:
        return None
    return blocks(
        "assets-unusable",
        "Boot files or the frozen mirror are missing or corrupt.",
        "; ".join(problems[:3]),
        "Rebuild them: `./muster assets build`. Or return to the version before: "
        "`./muster assets rollback`.",
    )


def upstream_unreachable(case: Case) -> Finding | None:
    if case.host.upstream_problem is None:
        return None
    return warns(
        "upstream-unreachable",
        "The Debian mirror for packages is not usable.",
        case.host.upstream_problem,
        "Fix this host's apt sources, or set MUSTER_DEBIAN_MIRROR.",
    )


def certificate_unusable(case: Case) -> Finding | None:
    if case.host.certificate_problem is None:
        return None
    return blocks(
        "certificate-unusable",
        "Machines that call home reject this host's certificate.",
        case.host.certificate_problem,
        "Check this host's clock, then run the playbook on the control node to renew the "
        "certificate.",
    )


def second_dhcp_server(case: Case) -> Finding | None:
    others = case.host.dhcp_servers
    if not others:
        return None
    if case.host.is_proxy:
        # One of them is the router, which gives out the addresses.
        return _several_routers(others) if len(others) > 1 else None
    return warns(
        "second-dhcp-server",
        f"Another DHCP server is on the network: {', '.join(others)}.",
        "",
        "Disable it on this network, or run dnsmasq as a proxy beside it (pxe_server_mode: proxy).",
    )


def _several_routers(servers: tuple[str, ...]) -> Finding:
    return warns(
        "second-dhcp-server",
        f"Several DHCP servers give out addresses: {', '.join(servers)}.",
        "",
        "Keep your router's, and disable the others on this network.",
    )


def logs_unreadable(case: Case) -> Finding | None:
    problems = case.host.log_problems
    if not problems:
        return None
    return warns(
        "logs-unreadable",
        "Some logs are unreadable, so the first steps of a PC's boot are unknown.",
        "; ".join(problems),
        "Run this on the control node as root, or correct the paths in the settings.",
    )
