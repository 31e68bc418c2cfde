---
__hashicorp_path: "{{ '/usr/local/lib/muster-' if hashicorp_file else '/usr/bin/' }}{{ hashicorp_program }}"

# Versions, each empty if there is none: of the binary, of the package before this run, and of the cluster.
__hashicorp_found: "{{ hashicorp_version.stdout | regex_search('[0-9]+[.][0-9]+[.][0-9]+') or '' }}"
__hashicorp_installed: "{{ hashicorp_package.stdout | regex_search('(?<=^installed )[0-9.]+') or '' }}"
__hashicorp_recorded: >-
  {{ lookup('ansible.builtin.file', hashicorp_version_file) if hashicorp_version_file is file else '' }}

__hashicorp_target: "{{ hashicorp_wanted_version or __hashicorp_installed or __hashicorp_recorded }}"
__hashicorp_needs_package: "{{ __hashicorp_installed == '' or __hashicorp_installed != __hashicorp_target }}"
